package overview

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/queue"
)

// openDepartment opens a department's page, or warns that the department no longer exists.
func (m Model) openDepartment(id plan.DepartmentID) Model {
	m.department = id
	m.nav.Open(atDepartment)
	return m.leaveStalePage()
}

// departmentPage shows a department's queue, desks and services.
func (pb *pageBuilder) departmentPage() {
	status := pb.shownStatus()
	tickets := pb.ticketTable(status, "")
	pb.Page = page.Page{
		Subtitle: pb.headcount(status),
		Focus:    tickets.ID,
		Header:   append([]screen.Item{pb.helpButton(secondKey)}, pb.ticketsButtons(firstKey)...),
		Keys:     []screen.Item{pb.backButton()},
		Top:      append(status.notes(), pb.entryNotes(pb.isAboutDepartment)...),
		Left:     []page.Block{tickets},
		Right:    []page.Block{pb.deskTable(""), pb.serviceTable(status, "")},
	}
}

func (pb *pageBuilder) helpButton(key string) screen.Item {
	return pb.actionButton("help", startHelp, key)
}

// headcount says how many wait, and how many of them have priority or an appointment.
func (m Model) headcount(status departmentStatus) phrase.Text {
	classes := map[queue.Class]int{}
	for _, t := range status.waiting {
		classes[t.Class]++
	}

	text := phrase.Plural("now.waiting_lead", len(status.waiting))
	if n := classes[queue.Preferential]; n > 0 {
		text = m.joined(text, phrase.T("now.favoured", "Number", itoa(n)))
	}
	if n := classes[queue.Booked]; n > 0 {
		text = m.joined(text, phrase.T("now.booked", "Number", itoa(n)))
	}
	return text
}

// shownStatus returns the status of the department that is open.
func (m Model) shownStatus() departmentStatus {
	d, _ := m.office.Queue.Plan.Department(m.department)
	return m.statusOf(d)
}

// ticketTable returns the table of a department's waiting tickets. Picking a row opens the ticket's
// page.
func (pb *pageBuilder) ticketTable(status departmentStatus, selected queue.TicketID) page.Block {
	b := page.Block{
		Kind:    page.Table,
		ID:      "waiting",
		Empty:   phrase.T("now.nobody_waits"),
		Columns: []page.Column{column("ticket"), numberColumn("waited"), column("note")},
	}
	for _, t := range status.waiting {
		wait := pb.now.Since(t.Reference) // Reference is the moment from which a ticket's wait counts
		b.Rows = append(b.Rows, page.Row{
			ID:     string(t.ID),
			Number: t.Number(),
			Text:   phrase.Literal(pb.serviceName(t.Service)),
			On:     t.ID == selected,
			Cells:  []page.Cell{waitCell(wait, toneOf(wait, pb.office.Queue.WaitsTooLong(*t, pb.now))), {Text: pb.ticketNote(*t)}},
		})
	}

	pb.onPick(b.ID, func(id queue.TicketID) {
		pb.ticket = id
		pb.nav.Open(atTicket)
	})
	return b
}

// ticketNote returns a ticket's special status, if any.
func (m Model) ticketNote(t queue.Ticket) phrase.Text {
	desk, _ := m.office.Queue.Plan.Desk(t.ForDesk)
	switch {
	case t.Held():
		return phrase.T("now.ticket_held")
	case t.BackFirst || t.SentFirst:
		return phrase.T("now.ticket_first")
	case t.ForDesk != "":
		return phrase.T("now.ticket_for_desk", "Desk", itoa(desk.Number))
	case t.ForPerson != "":
		return phrase.T("now.ticket_for_person", "Person", m.personName(t.ForPerson))
	case t.Class == queue.Preferential:
		return phrase.T("desk.mark_preferential")
	case t.IsEarly(m.now):
		return phrase.T("desk.mark_booked_at", "Time", m.clock(t.Booked))
	case t.Class == queue.Booked:
		return phrase.T("desk.mark_booked")
	case t.AbsentAt != 0:
		return phrase.T("desk.mark_absent")
	case m.office.Queue.WaitsTooLong(t, m.now): // last, because in a crowd it is true of all
		return phrase.T("now.ticket_late")
	}
	return phrase.Text{}
}

// deskTable returns the table of the current department's desks. Picking a row opens the desk's
// page.
func (pb *pageBuilder) deskTable(selected plan.DeskID) page.Block {
	b := page.Block{
		Kind:    page.Table,
		ID:      "desks",
		Empty:   phrase.T("now.no_desks"),
		Columns: []page.Column{column("desk"), column("does")},
	}
	for _, desk := range pb.office.Queue.Plan.Desks {
		if desk.Department == pb.department {
			b.Rows = append(b.Rows, pb.deskRow(desk, selected))
		}
	}

	const maxUnscrolledDesks = 8 // More desks would push the services out of sight.
	b.FullHeight = selected == "" && len(b.Rows) <= maxUnscrolledDesks
	pb.onPick(b.ID, pb.openDesk)
	return b
}

func (pb *pageBuilder) openDesk(id plan.DeskID) {
	pb.desk = id
	pb.nav.Open(atDesk)
}

func (m Model) deskRow(config plan.Desk, selected plan.DeskID) page.Row {
	d, _ := m.office.Queue.Desk(config.ID)
	return page.Row{
		ID:     string(config.ID),
		Number: itoa(config.Number),
		Text:   phrase.Literal(d.Clerk),
		On:     config.ID == selected,
		Cells:  []page.Cell{{Text: m.deskActivity(d)}},
	}
}

// deskActivity says what goes on at a desk. Several similar states are told apart:
//
//   - A desk is Taken if a clerk is signed in, and There if that clerk can also be reached.
//   - Silent is the time of the last heartbeat of a desk's window that has stopped answering.
//   - Away means that the window runs, but nobody reacts there.
//   - m.isAway is about the calendar: the desk has a planned absence now.
//   - Out is the note that the last clerk left on signing out, such as a time of return.
func (m Model) deskActivity(d queue.Desk) phrase.Text {
	s := &m.office.Queue
	t, busy := s.InHand(d.ID)
	switch {
	case !d.There() && m.isAway(d.ID):
		return phrase.T("now.at.absent")
	case max(d.Out.Until, d.Break.Until) > m.now && d.Silent == 0:
		return phrase.T("now.at.back_at", "Time", m.clock(max(d.Out.Until, d.Break.Until)))
	case d.Out.NotToday:
		return phrase.T("now.at.not_today")
	case !d.Taken():
		return phrase.T("now.at.nobody")
	case d.Silent != 0:
		return phrase.T("now.at.silent", "Time", m.clock(d.Silent))
	case d.Away:
		return phrase.T("now.at.away")
	case busy && !s.Unanswered(t, m.now):
		return phrase.T("now.at.serving", "Number", t.Number(), "Time", m.clock(m.now.Add(-s.VisitTime(t, m.now))))
	case busy:
		return phrase.T("now.at.called", "Number", t.Number(), "Time", m.clock(t.CalledAt))
	case d.OnBreak() && d.Break.What == queue.BackOffice:
		return phrase.T("now.at.back_office", "Time", m.clock(d.Break.Since))
	case d.OnBreak():
		return phrase.T("now.at.break", "Time", m.clock(d.Break.Since))
	}
	return phrase.T("now.at.free")
}

// serviceTable returns the table of a department's services. Picking a row opens the service's
// page.
func (pb *pageBuilder) serviceTable(status departmentStatus, selected plan.ServiceID) page.Block {
	b := page.Block{Kind: page.Table, ID: "services", Columns: []page.Column{column("service"), column("wait")}}
	for _, service := range pb.office.Queue.Plan.Services {
		if service.Department == status.ID {
			b.Rows = append(b.Rows, page.Row{
				ID:     string(service.ID),
				Letter: service.Series,
				Text:   pb.localized(service.Name),
				On:     service.ID == selected,
				Cells:  []page.Cell{pb.serviceCell(status, service.ID)},
			})
		}
	}

	pb.onPick(b.ID, func(id plan.ServiceID) {
		pb.service = id
		pb.nav.Open(atService)
	})
	return b
}

// serviceCell shows the expected wait for a service, or else whether it issues tickets.
func (m Model) serviceCell(status departmentStatus, id plan.ServiceID) page.Cell {
	cell := page.Cell{Text: m.expectedWait(status, id), Order: int64(m.waits.medians[id])}
	if text, isWarning := m.issuingText(id); isWarning {
		cell.Text = text
		cell.Tone = page.Bad
	} else if cell.Text.Empty() {
		cell.Text = text
		cell.Tone = page.Dim
	}
	return cell
}

// issuingText describes whether a service is issuing tickets, and reports whether that calls for a
// warning.
func (m Model) issuingText(id plan.ServiceID) (phrase.Text, bool) {
	if m.planned.Rests(id) {
		return phrase.T("offered.resting"), false
	}
	if stop, stopped := m.office.Queue.Stopped(id, m.now); stopped {
		if stop.NoEnd {
			return phrase.T("now.stopped_no_end"), true
		}
		if stop.Until > 0 {
			return phrase.T("now.stopped_until", "Time", m.clock(stop.Until)), true
		}
		return phrase.T("now.stopped_for_today"), true
	}

	if m.closedByAbsence(id) {
		return m.reopeningText(id), false
	}

	offer := m.waits.offers[id]
	if text := m.plannedText(id); offer.Refusal != nil && !text.Empty() {
		return text, false
	}

	warningCodes := []queue.Code{queue.NoDesk, queue.TooLate, queue.QuotaUsed}
	isWarning := offer.Refusal != nil && slices.Contains(warningCodes, offer.Refusal.Code)
	return offerText(offer), isWarning
}

// offerText says that tickets are being issued, or why they are not.
func offerText(o forecast.Offer) phrase.Text {
	if o.Refusal == nil {
		return phrase.T("now.issued")
	}
	switch o.Refusal.Code {
	case queue.NoDesk:
		return phrase.T("now.no_desk")
	case queue.QuotaUsed, queue.TicketsEnded:
		return phrase.T("kiosk.off_quota_used")
	case queue.TooLate:
		return phrase.T("kiosk.off_too_late")
	}
	return phrase.T("kiosk.off_now")
}
