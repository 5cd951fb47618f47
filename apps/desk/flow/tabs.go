package flow

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/queue"
)

// list returns the open list's tab.
func (m Model) list() Action {
	if m.open == "" {
		return ListWaiting
	}
	return m.open
}

// tabsShown returns the tabs with their ticket counts.
func (m Model) tabsShown() []screen.Item {
	var all []screen.Item
	for _, a := range Tabs() {
		all = append(all, screen.Item{
			ID: string(a), Role: screen.Toggle, Label: phrase.T("desk.tab." + string(a)),
			Value: decimal(len(m.listed(a))), On: a == m.list(),
		})
	}
	return all
}

// listShown returns the rows of the open list.
func (m Model) listShown() List {
	l := List{Empty: phrase.T("desk.empty." + string(m.list()))}
	tickets := m.listed(m.list())
	if m.list() == ListMissed || m.list() == ListDone {
		slices.SortStableFunc(tickets, func(a, b *queue.Ticket) int { return int(b.EndedAt - a.EndedAt) })
	}
	for _, t := range tickets {
		l.Rows = append(l.Rows, m.row(*t))
	}
	return l
}

// listed returns the tickets of a list: waiting ones in the order of calling, others in order of
// issue.
func (m Model) listed(a Action) []*queue.Ticket {
	switch a {
	case ListWaiting:
		return m.waiting()
	case ListCalled:
		return m.inPhase(queue.Called, queue.Serving)
	case ListAside:
		return m.inPhase(queue.Parked)
	case ListMissed:
		return m.inPhase(queue.Missed, queue.Cancelled, queue.Left)
	}
	return m.tickets(func(t *queue.Ticket) bool { return t.Phase == queue.Finished && m.seat.served(t) })
}

// waiting returns the desk's queue, which starts with the ticket that Next would call.
func (m Model) waiting() (list []*queue.Ticket) {
	line := m.inOrder()
	for i := range line {
		list = append(list, &line[i])
	}
	return list
}

// inPhase returns the tickets in the given phases, for the services that this desk serves or
// currently helps with.
func (m Model) inPhase(phases ...queue.Phase) []*queue.Ticket {
	here := make(map[plan.ServiceID]bool)
	return m.tickets(func(t *queue.Ticket) bool {
		if !slices.Contains(phases, t.Phase) {
			return false
		}
		served, asked := here[t.Service]
		if !asked {
			served = m.serves(t.Service)
			here[t.Service] = served
		}
		return served
	})
}

func (m Model) tickets(fits func(*queue.Ticket) bool) (list []*queue.Ticket) {
	for i := range m.office.Tickets {
		if t := &m.office.Tickets[i]; fits(t) {
			list = append(list, t)
		}
	}
	return list
}

// served reports whether this desk or clerk was the last to handle a ticket.
func (s seat) served(t *queue.Ticket) bool { return s.is(t.Desk, t.Clerk) }

// is reports whether this is the given desk or clerk.
func (s seat) is(desk plan.DeskID, clerk string) bool {
	return s.desk != "" && (desk == s.desk || clerk == s.clerk)
}
