package queue

import (
	"slices"

	"okienko/office/feature"
	"okienko/office/order"
	"okienko/office/plan"
)

// An interruption is a stop for which staff have said that they do not know how long it will last,
// as when a national register has failed. Those who wait keep their places, but nobody can serve
// them. So until the service is resumed, CallNext skips their tickets, and they delay nobody who
// waits for another service. A clerk can still call them by hand, which does not end the
// interruption.

// IsInterrupted reports whether a service is stopped for an unknown time. It is false once the last
// of the service's clerks has left for the day, since residents are then told that instead.
func (s *State) IsInterrupted(id plan.ServiceID) bool {
	if len(s.Stops) == 0 || !s.AtLevel(feature.Interruptions) {
		return false
	}
	stop, _ := s.DelayingStop(id, s.Now)
	return stop.NoEnd
}

// uninterruptedCandidates is like [State.Candidates], without the tickets of interrupted services.
func (s *State) uninterruptedCandidates() []order.Candidate {
	return slices.DeleteFunc(s.Candidates(), func(c order.Candidate) bool {
		return s.IsInterrupted(s.Tickets[c.Ticket].Service)
	})
}

// InterruptedAt returns the waiting tickets that a desk can call only by hand, because their service
// is interrupted. They are in the order in which the desk would call them.
func (s *State) InterruptedAt(id plan.DeskID, at Moment) []Ticket {
	if !slices.ContainsFunc(s.Stops, func(stop Stop) bool { return s.IsInterrupted(stop.Service) }) {
		return nil
	}

	interrupted := slices.DeleteFunc(s.Candidates(), func(c order.Candidate) bool {
		return !s.IsInterrupted(s.Tickets[c.Ticket].Service)
	})
	return s.inOrder(interrupted, id, at)
}
