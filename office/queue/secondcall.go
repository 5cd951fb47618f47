package queue

import "okienko/office/plan"

// AwaitsSecondCall reports whether a ticket is waiting again because its resident was called and did not come, and has not
// asked for more time since.
func (t *Ticket) AwaitsSecondCall() bool {
	// AbsentAt is when the clerk reported that nobody came, or zero. That report resets Calls to zero if nobody had to be
	// there, as in a break, so such a call does not count.
	calledInVain := t.AbsentAt != 0 && t.Calls > 0
	askedForTimeSince := t.Postponed >= t.AbsentAt // Postponed is when the resident asked for more time
	return t.Phase == Waiting && calledInVain && !askedForTimeSince
}

// reportGone ends a ticket as missed without its second call, when a clerk reports that the resident has left. Her desk
// must be free, and allowed to make that call now.
func (s *State) reportGone(desk plan.DeskID, id TicketID, at Moment) ([]Event, *Refusal) {
	d, t, r := s.deskAndTicket(desk, id)
	switch {
	case r != nil:
		return nil, r
	case d == nil:
		return nil, refuse(WrongRequest, "field", "desk")
	case d.Ticket != "":
		return nil, s.busyRefusal(d)
	case !t.AwaitsSecondCall(), at < s.offeredAgain(t): // the second call is due only after a pause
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
