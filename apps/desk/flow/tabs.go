package flow

import (
	"slices"

	"okienko/internal/phrase"
	"okienko/internal/screen"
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
	for _, t := range m.listed(m.list()) {
		l.Rows = append(l.Rows, m.row(t))
	}
	return l
}

// listed returns the tickets of a list, in order.
func (m Model) listed(a Action) []queue.Ticket {
	switch a {
	case ListWaiting:
		return m.waiting()
	case ListCalled:
		return m.inPhase(queue.Called, queue.Serving)
	case ListAside:
		return m.inPhase(queue.Parked)
	case ListMissed:
		return newestFirst(m.inPhase(queue.Missed, queue.Cancelled, queue.Left))
	}
	return newestFirst(m.done())
}

// waiting returns the desk's queue, starting with the ticket that Next would call. The queue's
// rules can put that one ahead of the highest score.
func (m Model) waiting() []queue.Ticket {
	list := m.office.InOrder(m.seat.desk, m.now)
	next, ok := m.office.Next(m.seat.desk, m.now)
	if !ok {
		return list
	}
	for i, t := range list {
		if t.ID == next.ID {
			copy(list[1:i+1], list[:i])
			list[0] = next
		}
	}
	return list
}

// inPhase returns the tickets in the given phases, in order of issue, for the services that this
// desk serves or currently helps with.
func (m Model) inPhase(phases ...queue.Phase) []queue.Ticket {
	here := make(map[plan.ServiceID]bool)
	for _, s := range m.office.Plan.Services {
		here[s.ID] = m.serves(s.ID)
	}
	var list []queue.Ticket
	for _, t := range m.office.Tickets {
		if slices.Contains(phases, t.Phase) && here[t.Service] {
			list = append(list, t)
		}
	}
	return list
}

// done returns the visits that this desk or this clerk has finished today.
func (m Model) done() []queue.Ticket {
	var list []queue.Ticket
	for _, t := range m.office.Tickets {
		if t.Phase == queue.Finished && m.seat.served(t) {
			list = append(list, t)
		}
	}
	return list
}

// served reports whether this desk or clerk was the last to handle a ticket.
func (s seat) served(t queue.Ticket) bool {
	return s.desk != "" && (t.Desk == s.desk || t.Clerk == s.clerk)
}

func newestFirst(list []queue.Ticket) []queue.Ticket {
	slices.SortStableFunc(list, func(a, b queue.Ticket) int { return int(b.EndedAt - a.EndedAt) })
	return list
}
