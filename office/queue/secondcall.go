package queue

import "okienko/office/plan"

// AwaitsSecondCall reports whether a ticket waits after a call in vain, and nothing has been heard of its holder since.
// A call at a time when nobody had to be there does not count.
func (t *Ticket) AwaitsSecondCall() bool {
	calledInVain := t.AbsentAt != 0 && t.Calls > 0
	askedForTimeSince := t.Postponed >= t.AbsentAt
	return t.Phase == Waiting && calledInVain && !askedForTimeSince
}

// reportGone ends a ticket as a second call in vain would, at a free desk that could make that call.
func (s *State) reportGone(desk plan.DeskID, id TicketID, at Moment) ([]Event, *Refusal) {
	d, t, r := s.deskAndTicket(desk, id)
	switch {
	case r != nil:
		return nil, r
	case d == nil:
		return nil, refuse(WrongRequest, "field", "desk")
	case d.Ticket != "":
		return nil, s.busyRefusal(d)
	case !t.AwaitsSecondCall(), at < s.offeredAgain(t):
		return nil, t.wrongPhase()
	}
	shift, c := s.Shift(desk), s.Candidate(t)
	if !shift.Allows(&c) || !shift.MayCall(s.Candidates(), &c, int64(at)) {
		return nil, refuse(WrongRequest, "field", "ticket")
	}
	if r := s.move("absent", d, t, Missed, s.historyEntry(d, at, TicketMissed{})); r != nil {
		return nil, r
	}
	return []Event{TicketMissed{Ticket: t.ID, Number: t.Number(), Desk: desk}}, nil
}
