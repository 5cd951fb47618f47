package audit

import (
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/account"
	"okienko/office/calendar"
	"okienko/office/queue"
)

const dayTicketsID = "day_tickets"

// dayTickets lists a day's tickets. Each row leads to its account.
func (pb *pageBuilder) dayTickets(list account.List, w section.Env) {
	rows := builder.Map(list.Tickets, func(ticket account.Listed) page.Row {
		service := list.Services[ticket.Service]
		cells := []page.Cell{
			pb.timeCell(ticket.Issued),
			pb.timeCell(ticket.Called),
			{Text: phrase.Literal(service.Department.In(pb.lang))},
			{Text: phrase.Literal(service.Name.In(pb.lang))},
		}
		return page.Row{ID: ticket.Number + "/" + itoa(ticket.Nth), Text: phrase.Literal(ticket.Number), Cells: cells}
	})

	pb.SmallPrint(phrase.T("skipped.how"))
	pb.UseColumn(&pb.Page.Left)
	table := pb.Table(dayTicketsID, rows, func(i int) {
		pb.complaint.ticket = list.Tickets[i].Number
		pb.explain(list.Tickets[i].Nth, w)
	}, "skipped.part_ticket", "skipped.fact.issued", "skipped.head_called", "skipped.head_department", "skipped.fact.service")
	table.Filter = true
	table.Empty = phrase.T("trace.nothing")
}

// timeCell returns a cell with a time. It adds the date if that is not the day asked about, as for
// a ticket that waited overnight.
func (m Model) timeCell(at queue.Moment) page.Cell {
	if at == 0 {
		return page.Cell{}
	}

	text := phrase.Clock(at.Time().In(m.zone))
	if calendar.DateOf(at.Time(), m.zone).String() != m.complaint.query.Date {
		text = m.longMoment(at)
	}
	return page.Cell{Text: phrase.Literal(text), Order: int64(at)}
}
