package queue

import (
	"cmp"

	"okienko/office/plan"
)

// This file holds the part of [CorrectTicket] that redirects a ticket: it changes the ticket's
// service (c.Service), its recipient (c.For, the desk or person for whom it is reserved), or its
// position in the queue (c.Where). [CorrectTicket.Redirects] reports whether any of them is set.
// A correction may also link the ticket to a booking, or undo that link (c.Appointment).
// [CorrectTicket.Joins] reports the first case.
//
// The effect depends on the ticket. A ticket "in hand", which a desk has called or is serving,
// either stays at the desk under a corrected service or is sent on to wait again. A ticket that is
// Parked, Missed, Cancelled or Left is put back into the queue, and a waiting ticket is moved. A
// finished ticket cannot be redirected.
//
// Two flags put a waiting ticket first. SentFirst means that it was sent to the front. BackFirst
// means that it has returned, as from parking or another desk, and takes precedence over SentFirst.
// If BackFor names a clerk who is calling tickets, BackFirst applies only to her calls.

// Position returns the position that a ticket was given in its queue, or "" if it is not waiting. A
// ticket's reference time is the moment from which its wait counts. A ticket that was put last has
// a later reference time than its arrival would give it.
func (t Ticket) Position() Where {
	switch {
	case t.Phase != Waiting:
		return ""
	case t.SentFirst || t.BackFirst:
		return AtFront
	case t.Reference > t.arrivalReference():
		return AtEnd
	}
	return ByArrival
}

// arrivalReference returns the reference time that the ticket has at the position ByArrival. That
// is the time which it keeps from service to service, or the time that it had before a correction
// put it last (PutLastFrom), if that is set and earlier.
func (t *Ticket) arrivalReference() Moment {
	kept := t.nextLegReference()
	return min(kept, cmp.Or(t.PutLastFrom, kept))
}

// SendsOn reports whether c would make the ticket in hand leave the desk and wait again.
func (s *State) SendsOn(c CorrectTicket) bool {
	t, busy := s.InHand(c.Desk)
	if !busy || t.ID != c.Ticket {
		return false
	}

	c = c.changesTo(&t) // without the fields that only repeat what the ticket has
	if c.Where != "" || c.For != nil {
		return true
	}
	return c.Service != "" && !s.handles(c.Desk, c.Service)
}

// handles reports whether a desk has a service as its own, or helps with it now.
func (s *State) handles(desk plan.DeskID, service plan.ServiceID) bool {
	return s.serviceIndex(service) >= 0 && (s.Offers(desk, service) || s.CanPickManually(desk, service, s.Now))
}

// PutsBack reports whether c would return a parked or ended ticket to the queue.
func (c CorrectTicket) PutsBack(t Ticket) bool {
	switch t.Phase {
	case Parked:
		return c.Redirects()
	case Missed, Cancelled, Left:
		return c.Redirects() || c.Joins()
	}
	return false
}

// destination returns where c asks the ticket to wait.
func (c CorrectTicket) destination(t *Ticket) Sent {
	to := Sent{Service: cmp.Or(c.Service, t.Service), Where: cmp.Or(c.Where, t.Position(), ByArrival)}
	if c.For != nil {
		to.Desk, to.Person = c.For.Desk, c.For.Person
	}
	return to
}

// checkRedirection refuses a correction that would make a ticket wait where nobody calls it.
func (s *State) checkRedirection(c CorrectTicket, t *Ticket) *Refusal {
	switch to := c.destination(t); {
	case to.Where != AtFront && to.Where != ByArrival && to.Where != AtEnd:
		return refuse(WrongRequest, "field", "where")
	case s.SendsOn(c), !t.InHand() && (c.Service != "" || c.For != nil):
		// The ticket will wait at a new destination: either it leaves the desk, or it is at no desk
		// and gets another service or recipient.
		//
		// checkDestination refuses a transfer to where a ticket already waits. A correction may do
		// that, so an empty ticket is passed. The sending desk matters only for a ticket that is
		// to come back to it.
		return s.checkDestination(&Ticket{}, to, nil /* from */)
	case c.PutsBack(*t) && s.serviceIndex(t.Service) < 0:
		return refuse(UnknownService, "service", string(t.Service))
	}
	return nil
}

// redirect applies the service, recipient and position of a correction that has been checked. It
// returns where the ticket now waits, or nil if it has not moved. c must have passed through
// changesTo, so that c.Service and c.For are set only if they change something. entry is the
// template for the moves that are added to the ticket's history.
func (s *State) redirect(c CorrectTicket, desk *Desk, ticket *Ticket, entry Move) *Sent {
	to := c.destination(ticket)

	// Finish the cases that need no move within or between queues.
	switch {
	case ticket.InHand() && !s.SendsOn(c): // the visit goes on
		s.correctService(ticket, to.Service, entry)
		return nil
	case c.PutsBack(*ticket):
		s.putBack(ticket, to.Where, entry)
		// The ticket is waiting now. With the same service and recipient, that is all, and it keeps
		// its reservation. Otherwise it is moved below, like any waiting ticket.
		if c.Service == "" && c.For == nil {
			to.Desk = ticket.ForDesk
			to.Person = ticket.ForPerson
			return &to
		}
	case !c.Redirects():
		return nil
	}

	// The ticket is now waiting, or in hand and about to be sent on. A waiting ticket keeps its
	// reservation if only its position changes.
	if c.Service == "" && c.For == nil && !ticket.InHand() {
		to.Desk = ticket.ForDesk
		to.Person = ticket.ForPerson
	}

	// A ticket that joins or leaves an appointment before its first visit counts as issued for the
	// new service. Its service then equals to.Service, so no new leg starts below.
	if c.Appointment != nil && ticket.awaitsFirstVisit() {
		s.correctService(ticket, to.Service, entry)
	}

	// A leg is a ticket's stay with one service. Leaving a desk or changing the service starts a
	// new leg, like a transfer. Otherwise only the recipient and the position change.
	entry.To = &to
	startsNewLeg := ticket.InHand() || to.Service != ticket.Service
	if startsNewLeg {
		entry.What = TicketTransferred{}.Kind()
		entry.FromCall = ticket.Phase == Called // no start was marked, so the visit counts from the call
		s.setPhase(ticket, Waiting, entry)
		desk.release(ticket)
		ticket.send(to, entry.At)
		s.keepForBreak(ticket, entry.At)
		ticket.setPosition(to.Where, entry.At)
		return &to
	}

	entry.What = PlaceCorrected
	ticket.appendMove(entry)
	if to.Desk != ticket.ForDesk || to.Person != ticket.ForPerson {
		ticket.ForDesk = to.Desk
		ticket.ForPerson = to.Person
		s.keepForBreak(ticket, entry.At)
	}
	ticket.BackFor = ""
	if c.Where != "" {
		ticket.setPosition(c.Where, entry.At)
	}
	return &to
}

// awaitsFirstVisit reports whether a ticket waits in its first leg, and has never been served.
func (t *Ticket) awaitsFirstVisit() bool {
	return t.Phase == Waiting && len(t.Legs) == 0 && t.StartedAt == 0
}

// putBack makes a parked or ended ticket wait again for its service.
func (s *State) putBack(ticket *Ticket, where Where, entry Move) {
	entry.To = &Sent{Service: ticket.Service, Where: where}
	if ticket.Phase == Parked {
		entry.What = ParkedReturned{}.Kind()
		s.unpark(ticket, entry)
		if where == AtFront { // unpark has already put it first
			return
		}
	} else {
		entry.What = TicketWaitsAgain{}.Kind()
		s.setPhase(ticket, Waiting, entry)
	}

	ticket.Calls = 0
	ticket.AbsentAt = 0
	ticket.setPosition(where, entry.At)
}

// setPosition moves a waiting ticket within its queue. It first returns the ticket to its place by
// arrival, so the new position replaces any earlier one.
func (t *Ticket) setPosition(where Where, at Moment) {
	t.Reference = t.arrivalReference()
	t.SentFirst = where == AtFront
	t.BackFirst = false
	t.BackFor = ""
	switch where {
	case AtFront: // otherwise the pause after a no-show would delay it
		t.Calls = 0
		t.AbsentAt = 0
	case AtEnd:
		t.PutLastFrom = t.Reference
		t.Reference = max(t.Reference, at)
	}
}

// correctService makes the current leg count as another service.
func (s *State) correctService(t *Ticket, service plan.ServiceID, entry Move) {
	if service == t.Service {
		return
	}
	entry.Was = t.Service
	entry.To = &Sent{Service: service}
	t.addRemark(entry, ServiceCorrected)
	s.setService(t, service)
}

// setService changes the service of the current leg, and updates the counts for quotas.
func (s *State) setService(t *Ticket, service plan.ServiceID) {
	// On the first leg, firstService changes with t.Service. On a later one, the two counts cancel out.
	s.issuedCount[t.firstService()]--
	t.Service = service
	s.issuedCount[t.firstService()]++
}
