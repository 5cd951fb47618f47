package overview

import (
	"reflect"
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/queue"
)

// A ticket, a service and a desk each have a page with the same layout: the department's table of them
// on the left, and the selected one's details and actions on the right.

// addDetails builds a page with a table on the left, and the details and actions of its selected
// row on the right. Details without a value are left out.
func (pb *pageBuilder) addDetails(table page.Block, name phrase.Text, details []page.Row, actions ...screen.Item) {
	table.Items = actions
	pb.Page = page.Page{Focus: table.ID, Keys: []screen.Item{pb.backButton()}, Buttons: actions}
	pb.Add(table)

	pb.UseRightColumn()
	pb.Heading(name)
	pb.Add(page.Block{
		Kind: page.LabelValues,
		ID:   "facts",
		Rows: slices.DeleteFunc(details, func(r page.Row) bool { return r.End.Empty() }),
	})

	// A disabled button has its reason in Detail. Neighbours with the same reason show it once.
	var reasons []phrase.Text
	for _, action := range actions {
		reasons = append(reasons, action.Detail...)
	}
	for _, reason := range slices.CompactFunc(reasons, func(a, b phrase.Text) bool { return reflect.DeepEqual(a, b) }) {
		pb.SmallPrint(reason)
	}
}

func detailRow(label string, value phrase.Text) page.Row {
	return page.Row{Text: phrase.T(label), End: value}
}

// ticketPage shows the department's queue beside the selected ticket.
func (pb *pageBuilder) ticketPage() {
	t, _ := pb.office.Queue.Ticket(pb.ticket)
	status := pb.shownStatus()
	since := t.Reference
	if t.IsEarly(pb.now) { // the appointment is still ahead, so the time of arrival is shown
		since = t.Issued
	}

	details := []page.Row{
		detailRow("now.head.service", phrase.Literal(pb.serviceName(t.Service))),
		detailRow("now.fact_since", phrase.Literal(pb.clock(since))),
		detailRow("now.fact_ahead", phrase.Plural("common.people", pb.office.Queue.Ahead(t.ID, pb.now))),
		detailRow("now.head.note", pb.ticketNote(t)),
	}
	if t.Class == queue.Preferential || t.Class == queue.Booked {
		details = append(details, detailRow("now.fact_class", phrase.T("class."+string(t.Class))))
	}
	if w, known := pb.waits.tickets[t.ID]; known && status.state != nobodyCalls {
		details = append(details, detailRow("now.fact_still", phrase.Wait(w.From, w.To)))
	}

	pb.addDetails(pb.ticketTable(status, pb.ticket), phrase.Literal(t.Number()), details,
		pb.actionButton("cancel", cancelTicket, thirdKey),
		pb.actionButton("front", moveToFront, secondKey),
		primary(pb.actionButton("send", transferTicket, firstKey)),
	)
	pb.Add(page.Block{Kind: page.Actions, Items: []screen.Item{pb.complaintButton(t.Number())}})
}

// servicePage shows the department's services beside the selected service.
func (pb *pageBuilder) servicePage() {
	status := pb.shownStatus()
	issuing, isWarning := pb.issuingText(pb.service)
	details := []page.Row{
		{Text: phrase.T("now.fact_issued"), End: issuing, Warn: isWarning},
		detailRow("now.do.hours", pb.hoursText(pb.service)),
		detailRow("now.head.waiting", phrase.Plural("common.people", countWaiting(&pb.office.Queue, pb.service))),
		detailRow("now.head.wait", pb.expectedWait(status, pb.service)),
	}

	if stop, stopped := pb.office.Queue.Stopped(pb.service, pb.now); stopped {
		details = append(details,
			detailRow("now.fact_stopped", phrase.Literal(pb.clock(stop.Since))),
			detailRow("now.fact_reason", pb.localized(stop.Reason)))
		if desk, known := pb.office.Queue.Plan.Desk(stop.Desk); known {
			details = append(details, detailRow("pause.fact_by", phrase.T("hall.desk", "Number", itoa(desk.Number))))
		}
		if stop.Pause && len(pb.office.Queue.Plan.OffersOf(pb.service)) > 0 {
			details = append(details, detailRow("pause.fact_appointments", pb.keptAppointments()))
		}
	}

	action := pb.actionButton("stop", pb.ticketsAction(), firstKey)
	pb.addDetails(pb.serviceTable(status, pb.service), phrase.Literal(pb.serviceName(pb.service)), details, action)
}

// keptAppointments says what becomes of the appointments of a paused service.
func (pb *pageBuilder) keptAppointments() phrase.Text {
	if pb.office.Queue.Stages(pb.now).OfService(pb.service).Lapse == queue.DeskVacated {
		return phrase.T("pause.fact_unserved")
	}
	return phrase.T("pause.fact_stand")
}

// deskPage shows the department's desks beside the selected desk.
func (pb *pageBuilder) deskPage() {
	config, _ := pb.office.Queue.Plan.Desk(pb.desk)
	d, _ := pb.office.Queue.Desk(pb.desk)
	details := []page.Row{
		detailRow("now.fact_room", phrase.Literal(pb.planned.DeskLocation(config).Room)),
		detailRow("now.head.does", pb.deskActivity(d)),
	}

	var actions []screen.Item
	if d.Taken() {
		details = append(details,
			detailRow("now.fact_clerk", phrase.Literal(d.Clerk)),
			detailRow("now.fact_works_since", phrase.Literal(pb.clock(d.Since))))
		actions = append(actions, pb.actionButton("leave", freeDesk, thirdKey))
	}
	pb.addDetails(pb.deskTable(pb.desk), phrase.T("hall.desk", "Number", itoa(config.Number)), details, actions...)
}
