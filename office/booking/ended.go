package booking

import (
	"okienko/office/feature"
	"okienko/office/queue"
)

// A holder who comes early may be served before the booked time. Once the ticket has ended, that
// time can be booked again. The booking records this itself (Booking.Ended), because windows search
// for free times without having all tickets.

// FollowTickets updates Booking.Ended for today's bookings. It must be called after each command.
func (s *State) FollowTickets(q *queue.State, now queue.Moment) {
	if len(s.Bookings) == 0 || !q.AtLevel(feature.EndedVisitsFreeTime) {
		return
	}

	today := s.On(s.Zone.Date(now))
	for i := range today {
		b := &today[i]
		if b.Phase != Arrived {
			b.Ended = false // staff may have taken its ticket away
			continue
		}

		// A holder who has missed a call may come back at the booked time.
		ticket, known := q.Ticket(b.Ticket)
		switch hasEnded := !ticket.Phase.Live() && ticket.Phase != queue.Missed; {
		case !known: // its business day is over
		case hasEnded:
			b.Ended = true
		case b.Ended && s.isStillFree(q, *b): // a clerk has undone the end
			b.Ended = false
		}
	}
}

// isStillFree reports whether a visit that had ended can have its time back without taking the desk
// of an appointment that was booked since.
func (s *State) isStillFree(q *queue.State, b Booking) bool {
	sched := s.schedule(&q.Plan, s.Zone.Date(b.At), Search{ByStaff: ByStaff}.isBlockedBy)
	return hasDeskBeside(notWithdrawn(sched.visits), sched.visit(b))
}
