package queue

import "slices"

// Excerpt returns a copy of s that stays valid while s changes. A busy day has thousands of tickets,
// so the copy has only the tickets that decide the order of calls, and the tickets with the given
// indexes. It also lacks earlier days and the audit trail.
func (s *State) Excerpt(further []int) *State {
	excerpt := &State{
		Now:        s.Now,
		Plan:       s.Plan,
		Day:        s.Day,
		Level:      s.Level,
		LastCall:   s.LastCall,
		InARow:     slices.Clone(s.InARow),
		Printers:   slices.Clone(s.Printers),
		Mute:       slices.Clone(s.Mute),
		Desks:      slices.Clone(s.Desks),
		Calls:      slices.Clone(s.Calls),
		Stops:      slices.Clone(s.Stops),
		Overflows:  slices.Clone(s.Overflows),
		Expected:   slices.Clone(s.Expected),
		Messages:   slices.Clone(s.Messages),
		HelpCalls:  slices.Clone(s.HelpCalls),
		Requests:   slices.Clone(s.Requests),
		Attended:   slices.Clone(s.Attended),
		Evacuation: s.Evacuation,

		indexes: s.indexes, // both are replaced and never changed
		today:   s.resolved(),
	}
	excerpt.Day.Hours = slices.Clone(s.Day.Hours)

	// Past visits show how long a visit may run before it counts as forgotten.
	for _, l := range s.Learned.Services {
		excerpt.Learned.Services = append(excerpt.Learned.Services, LearnedService{Service: l.Service, Visits: slices.Clone(l.Visits)})
	}

	// A desk's last move, which Undo would take back, is behind a pointer that the shallow copy
	// above shares.
	for i, d := range excerpt.Desks {
		if d.Last != nil {
			last := *d.Last
			excerpt.Desks[i].Last = &last
		}
	}

	// Copy the needed tickets, in the state's order and each only once.
	needed := slices.Concat(s.live, s.calledDespiteStops(), further)
	slices.Sort(needed)
	needed = slices.Compact(needed)

	excerpt.Tickets = make([]Ticket, len(needed))
	for n, i := range needed {
		excerpt.Tickets[n] = s.Tickets[i]
	}

	excerpt.indexTickets()
	excerpt.indexPrinters()
	return excerpt
}

// calledDespiteStops returns the indexes of the tickets that were called during a stop of their
// service, if that service is no longer held up. A stop, such as for an outage, holds a service up
// until a call shows that its work goes on. Without these tickets, [State.IsHeldUp] would find no
// such call in the excerpt.
func (s *State) calledDespiteStops() (called []int) {
	if len(s.Stops) == 0 {
		return nil
	}

	for _, service := range s.Plan.Services {
		stop, delays := s.DelayingStop(service.ID, s.Now)
		if !delays || s.IsHeldUp(service.ID, s.Now) {
			continue
		}
		for i := range s.Tickets {
			if t := &s.Tickets[i]; t.Service == service.ID && t.CalledAt > stop.Since {
				called = append(called, i)
			}
		}
	}
	return called
}
