package overview

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A department's page has three tables: its waiting tickets, its desks and its services. Picking a row
// opens a page with that table and the row's details (see details.go), so each table takes the ID of
// its selected row, which is empty on the department's own page.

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
	for _, t := range frontFirst(status.waiting) {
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

// frontFirst returns the tickets with those at the top that were put at the front of their queue. A
// ticket that has returned, as from another desk, is called even before one that was sent there.
func frontFirst(tickets []*queue.Ticket) []*queue.Ticket {
	var returned, sent, rest []*queue.Ticket
	for _, t := range tickets {
		if t.BackFirst {
			returned = append(returned, t)
		} else if t.SentFirst {
			sent = append(sent, t)
		} else {
			rest = append(rest, t)
		}
	}
	return slices.Concat(returned, sent, rest)
}

// ticketNote returns a ticket's special status, if any. Of several, it names the first below.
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
