package queue

// checkIn returns the class and reference time of a new ticket. A booking that is on time waits
// from its booked time. One that is not becomes an ordinary ticket, waiting from its arrival.
func (s *State) checkIn(c IssueTicket, at Moment) (Class, Moment) {
	switch {
	case c.Class != Booked || c.Booked == 0:
		return c.Class, at
	case s.OnTime(c.Booked, at):
		return Booked, c.Booked
	}
	return Ordinary, at
}

// OnTime reports whether an arrival at the given moment is on time for a booking of that day.
func (s *State) OnTime(booked, at Moment) bool {
	return !s.TooEarly(booked, at) && at.Since(booked) <= s.Plan.Rules.Late()
}

// TooEarly reports whether a booking of that day cannot check in yet. By default it always can: its wait
// counts from the booked time, so coming early takes nothing from the others.
func (s *State) TooEarly(booked, at Moment) bool {
	isLimited := !s.AtLevel(FamilyLevel) || s.AtLevel(ChoiceLevel) && s.Plan.Rules.LimitsEarly()
	return isLimited && booked.Since(at) > s.Plan.Rules.Early()
}

// KeepHour records a booked time on a ticket that is not of class Booked. If the ticket was issued on time, its wait
// counts from its issue or from the booked time, whichever is earlier.
func (s *State) KeepHour(id TicketID, booked Moment) {
	setBooked := func(t *Ticket) {
		if t.Booked = booked; len(t.Legs) == 0 && s.OnTime(booked, t.Issued) {
			t.Reference = min(t.Reference, booked)
		}
		s.noteEarlyArrival(t)
	}
	if t := s.ticket(id); t != nil {
		setBooked(t)
		s.eachUndoCopy(id, setBooked)
	}
}
