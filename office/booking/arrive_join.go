package booking

import "okienko/office/queue"

// A holder sometimes takes an ordinary ticket instead of checking in. Staff can then correct the
// ticket so that it "joins" the booking, which counts as arrived from then on. The correction is a
// command of package queue; this file keeps the bookings in step with it.

// OfTicket returns the booking that a ticket has checked in or joined, or false if there is none.
func (s *State) OfTicket(id queue.TicketID) (Booking, bool) {
	return valueOf(s.find(func(b *Booking) bool { return b.Phase == Arrived && b.Ticket == id }))
}

// IsJoinable reports whether b is one of today's bookings that t could join.
func (s *State) IsJoinable(q *queue.State, t queue.Ticket, b Booking) bool {
	return b.Phase == Booked && s.Zone.Date(b.At) == s.Zone.Date(q.Now) && q.MayJoin(t, b.Service)
}

// Joinable returns today's bookings that t could join, sorted by time. The bookings for t's own
// service come first.
func (s *State) Joinable(q *queue.State, t queue.Ticket) []Booking {
	var same, others []Booking
	for _, b := range s.On(s.Zone.Date(q.Now)) {
		switch {
		case !s.IsJoinable(q, t, b):
		case b.Service == t.Service:
			same = append(same, b)
		default:
			others = append(others, b)
		}
	}
	return append(same, others...)
}

// Correct applies a correction to its ticket, and to the bookings that the ticket thereby joins or
// leaves.
func (s *State) Correct(c queue.CorrectTicket, q *queue.State, now queue.Moment) ([]queue.Event, *queue.Refusal) {
	correction := queue.BookedCorrection{CorrectTicket: c}
	ticket, _ := q.Ticket(c.Ticket)

	if c.Joins() && *c.Appointment != ticket.Joined.Booking {
		b, refusal := s.bookingToJoin(q, ID(*c.Appointment), now)
		if refusal != nil {
			return nil, refusal
		}
		correction.Booking = queue.BookingFacts{
			Appointment: queue.Appointment{
				Service: b.Service,
				Booked:  b.At,
				People:  b.People,
				Scope:   b.scope(),
			},
			Needs:    b.Needs,
			Priority: b.Priority,
		}
	}

	return s.applyAndSyncBookings(correction, ticket, q, now)
}

// UndoCorrection applies the Undo of a correction, unless the booking that the ticket would get back has changed.
func (s *State) UndoCorrection(c queue.Undo, q *queue.State, now queue.Moment) ([]queue.Event, *queue.Refusal) {
	last, _ := q.Undoable(c.Desk, now)
	ticket, _ := q.Ticket(last.Before.ID)

	if before := last.Before; before.IsJoined() && before.Joined.Booking != ticket.Joined.Booking {
		b, refusal := s.bookingToJoin(q, ID(before.Joined.Booking), now)
		if refusal != nil {
			return nil, refusal
		}
		if b.At != before.Booked {
			return nil, refuse(queue.NothingToUndo)
		}
	}

	return s.applyAndSyncBookings(c, ticket, q, now)
}

// bookingToJoin returns the booking with the given ID, or a refusal unless it is for today and
// still unused.
func (s *State) bookingToJoin(q *queue.State, id ID, now queue.Moment) (Booking, *queue.Refusal) {
	b, refusal := s.upcomingBooking(q, s.booking(id), now)
	if refusal == nil && s.Zone.Date(b.At) != s.Zone.Date(now) {
		return s.CheckIn(q, b.Code, now) // its refusal names the day
	}
	return b, refusal
}

// applyAndSyncBookings applies a command about a ticket, and then updates the bookings that the
// ticket has left or joined. before is the ticket as it was before the command.
func (s *State) applyAndSyncBookings(c queue.Command, before queue.Ticket, q *queue.State, now queue.Moment) ([]queue.Event, *queue.Refusal) {
	_, events, refusal := q.Apply(c, now)
	ticket, _ := q.Ticket(before.ID)
	if ticket.Joined.Booking == before.Joined.Booking { // also if the command was refused
		return events, refusal
	}

	q.CloseTo(ticket.ID) // the former booking's link no longer opens the ticket
	if b := s.booking(ID(before.Joined.Booking)); b != nil {
		b.Phase = Booked
		b.Ticket = ""
		events = append(events, changedEvents(*b)...)
	}

	// The joined booking keeps its needs for the day, since the join may be undone.
	if b, known := s.Booking(ID(ticket.Joined.Booking)); known {
		events = append(events, s.markArrived(q, b, ticket.ID, now)...)
	}

	// Changing a ticket takes it out of queue.State.Routine. An empty command lets the queue sort
	// it in again.
	q.Apply(queue.PassTime{}, now)
	s.dropOutdatedCopies()
	s.Index()
	return events, nil
}
