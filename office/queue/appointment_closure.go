package queue

import "okienko/office/feature"

// Staff may book or keep an appointment at a time when its service is closed. Desks call its ticket
// like any other, so its holder must not be told that the service is closed.

// ServeDespiteClosure records that a ticket is for such an appointment.
func (s *State) ServeDespiteClosure(id TicketID) {
	if t := s.ticket(id); t != nil && s.AtLevel(feature.KeptBookings) {
		t.DespiteClosure = true
		s.eachUndoCopy(id, func(t *Ticket) { t.DespiteClosure = true })
	}
}

// IgnoresClosure reports whether the ticket waits for the appointment of [State.ServeDespiteClosure].
// After a transfer or a night, it waits like any other.
func (t *Ticket) IgnoresClosure() bool {
	return t.DespiteClosure && t.Booked != 0 && len(t.Legs) == 0 && t.Nights == 0
}
