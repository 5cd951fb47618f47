package queue

import (
	"slices"

	"okienko/office/feature"
	"okienko/office/order"
	"okienko/office/plan"
)

// A stop suspends the issuing of tickets for a service. Some stops also mean that the work itself
// stands still, as when a national register has failed. Normally, other departments start to help
// (call the service's tickets too) once its waits are long. In an outage they could not serve those
// residents either, so that automatic help is paused. Staff who know better can still order help,
// choose it, or call a ticket by hand. A stop without a known end does more; see service_interruption.go.

// DelayingStop returns the stop that may delay those who wait for a service, or false if there is
// none. A stop that only ends new tickets, or that follows from a clerk's absence, delays nobody.
func (s *State) DelayingStop(id plan.ServiceID, at Moment) (Stop, bool) {
	stop, stopped := s.WithoutTickets(id, at)

	// Leaves and ByDesks both mean that tickets have stopped only because clerks have left.
	if !stopped || stop.Leaves || stop.ByDesks || !stop.MayDelay(at) {
		return Stop{}, false
	}
	return stop, true
}

// IsHeldUp reports whether a service has a DelayingStop, and no call has shown since that its work goes on.
// No call shows that of an interrupted service.
func (s *State) IsHeldUp(id plan.ServiceID, at Moment) bool {
	stop, delays := s.DelayingStop(id, at)
	if !delays {
		return false
	}
	if s.IsInterrupted(id) {
		return true
	}

	for i := range slices.Backward(s.Tickets) {
		t := &s.Tickets[i]
		isCalledSince := t.CalledAt > stop.Since && t.Service == id
		if isCalledSince && (!s.AtLevel(feature.DelayPausesHelp) || t.wasCalledInTurnAfter(stop.Since)) {
			return false
		}
	}
	return true
}

// wasCalledInTurnAfter reports whether the ticket's latest call was made after a moment, by
// CallNext at one of its service's own desks. A helper may not know of the outage, and a call by
// hand may only serve to explain it.
func (t *Ticket) wasCalledInTurnAfter(since Moment) bool {
	for i := range slices.Backward(t.Moves) {
		if call := &t.Moves[i]; call.Why != nil { // only a call has a Why
			return call.At > since && call.Why.Helping == "" && call.Why.Rail != order.ByHand
		}
	}
	return false
}

// IsHelpPaused reports whether a stop keeps other departments from calling a service because of long waits.
func (s *State) IsHelpPaused(id plan.ServiceID) bool {
	return len(s.Stops) > 0 && s.AtLevel(feature.DelayPausesHelp) && s.IsHeldUp(id, s.Now)
}

// pauseHelp removes the services that are held up ([State.IsHeldUp]) from automatic help, by setting
// their weights to zero. Help that staff have ordered or chosen is Opened, and stays as it is.
func (s *State) pauseHelp(help *order.Help) {
	if help.Opened || len(s.Stops) == 0 {
		return
	}
	for i, weight := range help.Weights {
		if weight > 0 && s.IsHelpPaused(s.Plan.Services[i].ID) {
			help.Weights[i] = 0
		}
	}
}

// CanPickManually is like Serves, but includes help that a stop has paused. The desk's clerk may
// pick such tickets herself.
func (s *State) CanPickManually(id plan.DeskID, service plan.ServiceID, at Moment) bool {
	return s.servesIn(s.unpausedShift, id, service, at)
}
