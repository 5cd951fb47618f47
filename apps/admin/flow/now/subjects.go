package now

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/queue"
)

// beside shows a table with the facts and actions of its selected row, and why any of those are disabled.
func beside(table page.Block, name phrase.Text, facts []page.Row, actions ...screen.Item) page.Page {
	table.Items = actions
	facts = slices.DeleteFunc(facts, func(r page.Row) bool { return r.End.Empty() })
	p := page.Page{
		Focus: table.ID, Keys: []screen.Item{back()}, Buttons: actions,
		Left: []page.Block{table}, Right: []page.Block{{Kind: page.Lead, Text: name}, {Kind: page.Facts, ID: "facts", Rows: facts}},
	}
	for _, it := range actions {
		if it.Detail != nil && it.Detail[0].Key != p.Right[len(p.Right)-1].Text.Key {
			p.Right = append(p.Right, page.Block{Kind: page.Quiet, Text: it.Detail[0]})
		}
	}
	return p
}

func fact(label string, value phrase.Text) page.Row {
	return page.Row{Text: phrase.T(label), End: value}
}

func (m Model) ticketPage() page.Page {
	t, _ := m.office.Queue.Ticket(m.ticket)
	v := m.here()
	facts := []page.Row{
		fact("now.head.service", phrase.Words(m.serviceName(t.Service))),
		fact("now.fact_since", phrase.Words(m.clock(t.Reference))),
		fact("now.fact_ahead", phrase.Plural("common.people", m.office.Queue.Ahead(t.ID, m.now))),
		fact("now.head.note", m.standing(t)),
	}
	if t.Class == queue.Preferential || t.Class == queue.Booked {
		facts = append(facts, fact("now.fact_class", phrase.T("class."+string(t.Class))))
	}
	if w, known := m.seen.tickets[t.ID]; known && v.state != nobody {
		facts = append(facts, fact("now.fact_still", phrase.Wait(w.From, w.To)))
	}
	move := m.button(sendID, firstKey)
	move.Primary = !move.Off
	return beside(m.ticketTable(v, m.ticket), phrase.Words(t.Number()), facts, m.button(cancelID, thirdKey), m.button(frontID, secondKey), move)
}

func (m Model) servicePage() page.Page {
	v := m.here()
	says, warn := m.issues(m.service)
	facts := []page.Row{
		{Text: phrase.T("now.fact_issued"), End: says, Warn: warn},
		fact("now.head.waiting", phrase.Plural("common.people", m.waitsThere(m.service))),
		fact("now.head.wait", m.expected(v, m.service)),
	}
	if stop, stopped := m.office.Queue.Stopped(m.service, m.now); stopped {
		facts = append(facts, fact("now.fact_stopped", phrase.Words(m.clock(stop.Since))), fact("now.fact_reason", m.names(stop.Reason)))
	}
	return beside(m.serviceTable(v, m.service), phrase.Words(m.serviceName(m.service)), facts, m.button(stopID, firstKey))
}

func (m Model) deskPage() page.Page {
	place, _ := m.office.Queue.Plan.Desk(m.desk)
	d, _ := m.office.Queue.Desk(m.desk)
	facts := []page.Row{fact("now.fact_room", phrase.Words(place.Room)), fact("now.head.does", m.work(d))}
	var actions []screen.Item
	if d.Taken() {
		facts = append(facts, fact("now.fact_clerk", phrase.Words(d.Clerk)), fact("now.fact_works_since", phrase.Words(m.clock(d.Since))))
		actions = append(actions, m.button(leaveID, thirdKey))
	}
	return beside(m.deskTable(m.desk), phrase.T("hall.desk", "Number", itoa(place.Number)), facts, actions...)
}
