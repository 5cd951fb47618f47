package queue

import "slices"

// The rules have no clock, so a timer is just a moment stored in the state, such as the end of a
// stop. Apply fires the timers that are due before each command. If no other command comes by then,
// the leader sends [PassTime].

// PassTime only fires the timers that are due.
type PassTime struct{}

// Kind names the command in the log.
func (PassTime) Kind() string { return "pass_time" }

func (PassTime) apply(*State, Moment) ([]Event, *Refusal) { return nil, nil }

// advanceTo sets the state's time, and applies the openings and the part-day absences that have
// begun meanwhile.
func (s *State) advanceTo(at Moment) {
	since := s.Now
	s.Now = at
	s.today = s.resolved()
	if s.Day.Open && since < at {
		s.startEarlyWaits(since, at)
		s.markBegunAbsences(since, at)
	}
}

// fireTimers fires all timers that are due, and returns their events. The timers of tickets fire in
// order of issue.
func (s *State) fireTimers(at Moment) []Event {
	s.expireHeartbeats(at)

	var events []Event
	for _, i := range slices.Clone(s.parked) { // coming back changes the list
		t := &s.Tickets[i]
		if t.ParkedUntil == 0 || t.ParkedUntil > at {
			continue
		}
		// An undone call may have outlasted the timer; keep the history in time order.
		when := max(t.ParkedUntil, t.Moves[len(t.Moves)-1].At)
		if e, r := s.unpark(t, Move{At: when, What: ParkedReturned{}.Kind()}); r == nil {
			events = append(events, e)
		}
	}

	for _, i := range s.live {
		s.promoteIfDue(&s.Tickets[i], at)
		s.Tickets[i].expireKept(at)
	}

	events = append(events, s.endStops(at)...)
	events = append(events, s.endOverflows(at)...)
	return append(events, s.endMessages(at)...)
}

// NextTimer returns when the next timer is due, or false if there is none. The cluster's leader
// sends [PassTime] then.
func (s *State) NextTimer() (Moment, bool) {
	var next Moment
	consider := func(m Moment) {
		if m != 0 {
			next = earliest(next, m)
		}
	}

	for _, i := range s.parked {
		consider(s.Tickets[i].ParkedUntil)
	}
	for _, i := range s.live {
		consider(s.Tickets[i].Joined.Due)
		consider(s.Tickets[i].KeptUntil)
	}

	for _, stop := range s.Stops {
		consider(stop.Until)
	}
	for _, o := range s.Overflows {
		consider(o.Until)
	}
	for _, m := range s.Messages {
		consider(m.Until)
	}

	for i := range s.Desks {
		consider(s.Desks[i].heartbeatDeadline())
		consider(s.Desks[i].Watch.deadline())
		if back := s.Desks[i].Out.Until; back > s.Now {
			consider(back)
		}
	}

	consider(s.nextChange())
	return next, next != 0
}
