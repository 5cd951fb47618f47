package flow

import (
	"slices"

	"okienko/office/plan"
	"okienko/office/queue"
)

// call is a call with its desk's location, taken from the plan at the time.
type call struct {
	no        uint64
	ticket    queue.TicketID
	number    string
	desk      int
	room      string
	floor     plan.Names
	served    plan.Names // the department of the desk
	at        queue.Moment
	withdrawn bool
	stands    bool        // the resident is still awaited at that desk
	serving   bool        // and is there now
	after     queue.Phase // the ticket's phase if no longer expected at that desk; Waiting: to be called again
	waits     bool        // in a queue again, and at no other desk yet
	answered  bool        // this display has acknowledged it
	wording   wording
}

// keptCalls is how many calls the board can show: the newest one and, where
// there is room, eight before it.
const keptCalls = 9

// callsIn returns the hall's calls, oldest first, or none for the OverDesk layout.
func (m Model) callsIn(s *queue.State) []call {
	var list []call
	if m.config.Layout == OverDesk {
		return nil
	}
	for _, c := range s.Calls {
		desk, ok := s.Plan.Desk(c.Desk)
		if !ok || !desk.CallsInto(m.config.Hall) {
			continue
		}
		department, _ := s.Plan.Department(desk.Department)
		t, _ := s.Ticket(c.Ticket)
		list = append(list, call{
			served: shortOf(department),
			no:     c.No, ticket: c.Ticket, number: c.Number, at: c.At, withdrawn: c.Withdrawn,
			desk: desk.Number, room: desk.Room, floor: desk.Floor,
			answered: m.answered(c), wording: wordingOf(&s.Plan, desk, t),
		}.withTicketState(s, c))
	}
	return list
}

// withTicketState returns the call updated with its ticket's current state.
func (c call) withTicketState(s *queue.State, of queue.Call) call {
	t, ok := s.Ticket(of.Ticket)
	if !ok || of.Withdrawn {
		return c
	}
	here := t.Desk == of.Desk
	c.stands, c.serving = here && t.Phase == queue.Called, here && t.Phase == queue.Serving
	switch elsewhere := !here && (t.Phase == queue.Called || t.Phase == queue.Serving); {
	case t.Phase == queue.Waiting || elsewhere:
		c.after, c.waits = queue.Waiting, !elsewhere
	case t.Phase == queue.Missed || !here:
		c.after = t.Phase
	}
	return c
}

func (m Model) answered(c queue.Call) bool {
	return slices.ContainsFunc(c.Shown, func(s queue.Shown) bool { return s.Display == m.config.Display })
}

// takeCalls queues new calls and updates known ones. It reads the state rather than events, so
// missed events lose nothing.
func (m Model) takeCalls(s *queue.State) (Model, []Intent) {
	all := m.callsIn(s)
	switch {
	case !m.known || s.LastCall < m.seen:
		// On the first state, or if the history has changed, show earlier calls without announcing
		// them.
		m = m.startWith(all)
		m.seen = s.LastCall
		return m.acknowledgeExisting(s)
	case s.Day.Date != m.day.Date:
		m = m.startWith(nil) // numbers restart each day
	}
	m.shown = current(m.shown, all)
	m.waiting = slices.DeleteFunc(current(m.waiting, all), func(c call) bool { return c.withdrawn })
	for _, c := range all {
		if c.no > m.seen && !c.withdrawn {
			m.waiting = append(m.waiting, c)
		}
	}
	m.seen = s.LastCall
	return m, nil
}

// startWith forgets all calls and begins with these on the board.
func (m Model) startWith(all []call) Model {
	m.announcer, m.waiting = announcer{}, nil
	m.shown = show(nil, all)
	return m
}

// acknowledgeExisting acknowledges the calls found at startup as shown but not sounded.
func (m Model) acknowledgeExisting(s *queue.State) (Model, []Intent) {
	if !s.Day.Open {
		return m, nil
	}
	var intents []Intent
	for i := min(len(m.shown), together) - 1; i >= 0; i-- {
		if c := m.shown[i]; !c.answered && !c.withdrawn {
			intents = append(intents, m.acknowledge(c.no, false, false))
		}
	}
	return m, intents
}

// current returns a copy of calls, updated from all. Calls that the office has dropped are
// unchanged.
func current(calls, all []call) []call {
	list := slices.Clone(calls)
	for i, c := range list {
		if at := slices.IndexFunc(all, func(o call) bool { return o.no == c.no }); at >= 0 {
			now := all[at]
			list[i].withdrawn, list[i].stands, list[i].serving, list[i].after = now.withdrawn, now.stands, now.serving, now.after
			list[i].waits = now.waits
		}
	}
	return list
}

// show returns the board with calls added on top. A ticket appears once: a recall replaces its
// earlier call.
func show(board, calls []call) []call {
	list := slices.Clone(board)
	for _, c := range calls {
		list = slices.DeleteFunc(list, func(o call) bool { return o.ticket == c.ticket })
		list = slices.Insert(list, 0, c)
	}
	return list[:min(len(list), keptCalls)]
}
