package now

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/queue"
)

// withinPage shows a department's queue, desks and services.
func (m Model) withinPage() page.Page {
	v := m.here()
	return page.Page{
		Under: m.headcount(v), Focus: waitingID,
		Header: []screen.Item{m.button(helpID, secondKey), m.button(shutID, firstKey)}, Keys: []screen.Item{back()},
		Top: v.notes(), Left: []page.Block{m.ticketTable(v, "")}, Right: []page.Block{m.deskTable(""), m.serviceTable(v, "")},
	}
}

// headcount says how many wait, and how many of them have priority or an appointment.
func (m Model) headcount(v view) phrase.Text {
	classes := map[queue.Class]int{}
	for _, t := range v.waiting {
		classes[t.Class]++
	}
	said := phrase.Plural("now.waiting_lead", len(v.waiting))
	if n := classes[queue.Preferential]; n > 0 {
		said = m.joined(said, phrase.T("now.favoured", "Number", itoa(n)))
	}
	if n := classes[queue.Booked]; n > 0 {
		said = m.joined(said, phrase.T("now.booked", "Number", itoa(n)))
	}
	return said
}

// here returns the status of the department that is open.
func (m Model) here() view {
	d, _ := m.office.Queue.Plan.Department(m.department)
	return m.viewOf(d)
}

func (m Model) ticketTable(v view, selected queue.TicketID) page.Block {
	b := page.Block{Kind: page.Table, ID: waitingID, Empty: phrase.T("now.nobody_waits"), Columns: []page.Column{column("ticket"), numbers("waited"), column("note")}}
	for _, t := range v.waiting {
		wait := m.now.Since(t.Reference)
		b.Rows = append(b.Rows, page.Row{
			ID: string(t.ID), Number: t.Number(), Text: phrase.Words(m.serviceName(t.Service)), On: t.ID == selected,
			Cells: []page.Cell{waited(wait, toneOf(wait, m.office.Queue.WaitsTooLong(*t, m.now))), {Text: m.standing(*t)}},
		})
	}
	return b
}

// standing returns a ticket's special status, if any.
func (m Model) standing(t queue.Ticket) phrase.Text {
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
	case t.Class == queue.Booked:
		return phrase.T("desk.mark_booked")
	case t.AbsentAt != 0:
		return phrase.T("desk.mark_absent")
	case m.office.Queue.WaitsTooLong(t, m.now): // last, because in a crowd it is true of all
		return phrase.T("now.ticket_late")
	}
	return phrase.Text{}
}

func (m Model) deskTable(selected plan.DeskID) page.Block {
	b := page.Block{Kind: page.Table, ID: desksID, Empty: phrase.T("now.no_desks"), Columns: []page.Column{column("desk"), column("does")}}
	for _, place := range m.office.Queue.Plan.Desks {
		if place.Department == m.department {
			b.Rows = append(b.Rows, m.deskRow(place, selected))
		}
	}
	b.Whole = selected == "" && len(b.Rows) <= 8 // more would push the services out of sight
	return b
}

func (m Model) deskRow(place plan.Desk, selected plan.DeskID) page.Row {
	d, _ := m.office.Queue.Desk(place.ID)
	return page.Row{ID: string(place.ID), Number: itoa(place.Number), Text: phrase.Words(d.Clerk), On: place.ID == selected, Cells: []page.Cell{{Text: m.work(d)}}}
}

// work says what goes on at a desk.
func (m Model) work(d queue.Desk) phrase.Text {
	s := &m.office.Queue
	switch t, busy := s.InHand(d.ID); {
	case !d.Taken():
		return phrase.T("now.at.nobody")
	case !d.There():
		return phrase.T("now.at.silent", "Time", m.clock(d.Silent))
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

func (m Model) serviceTable(v view, selected plan.ServiceID) page.Block {
	b := page.Block{Kind: page.Table, ID: servicesID, Columns: []page.Column{column("service"), column("wait")}}
	for _, s := range m.office.Queue.Plan.Services {
		if s.Department != v.ID {
			continue
		}
		says, warn := m.issues(s.ID)
		cell := page.Cell{Text: m.expected(v, s.ID), Order: int64(m.seen.middles[s.ID])}
		if warn {
			cell.Text, cell.Tone = says, page.Bad
		} else if cell.Text.Empty() {
			cell.Text, cell.Tone = says, page.Dim
		}
		b.Rows = append(b.Rows, page.Row{ID: string(s.ID), Letter: s.Series, Text: m.names(s.Name), On: s.ID == selected, Cells: []page.Cell{cell}})
	}
	return b
}

// issues describes whether a service is issuing tickets, and reports whether that calls for a
// warning.
func (m Model) issues(id plan.ServiceID) (phrase.Text, bool) {
	if stop, stopped := m.office.Queue.Stopped(id, m.now); stopped {
		if stop.Until > 0 {
			return phrase.T("now.stopped_until", "Time", m.clock(stop.Until)), true
		}
		return phrase.T("now.stopped_for_today"), true
	}
	offer := m.seen.offers[id]
	return offerText(offer), offer.Refusal != nil && slices.Contains([]queue.Code{queue.NoDesk, queue.TooLate, queue.QuotaUsed}, offer.Refusal.Code)
}

// offerText says that tickets are being issued, or why they are not.
func offerText(o forecast.Offer) phrase.Text {
	if o.Refusal == nil {
		return phrase.T("now.issued")
	}
	switch o.Refusal.Code {
	case queue.NoDesk:
		return phrase.T("now.no_desk")
	case queue.QuotaUsed:
		return phrase.T("kiosk.off_quota_used")
	case queue.TooLate:
		return phrase.T("kiosk.off_too_late")
	}
	return phrase.T("kiosk.off_now")
}
