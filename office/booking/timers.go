package booking

import (
	"slices"

	"okienko/office/feature"
	"okienko/office/queue"
)

// The rules have no clock. Package office asks NextTimer when time next matters, and calls
// FireTimers once the log's time has reached that moment. Timers end the temporary phases of
// bookings (Booking.Until) and abandoned claims on mail, start reviews, and erase old bookings.

// NextTimer returns when the next timer is due, if there is one.
func (s *State) NextTimer(q *queue.State) (queue.Moment, bool) {
	if len(s.Bookings) == 0 {
		return 0, false
	}

	next := s.Bookings[0].At.Add(KeepFor) // when the oldest booking is erased
	// Where no hidden copy could undo it (see ClockJump), erasing waits until the clock is beyond doubt.
	if !q.ClockJumpsOnlyHide() {
		next = q.WhenCertain(next)
	}

	if end := s.nextEnd(q); end != 0 {
		next = min(next, end)
	}
	if s.ReviewAt != 0 {
		next = min(next, s.ReviewAt)
	}
	if s.HaltsAt != 0 {
		next = min(next, s.HaltsAt)
	}
	return next, true
}

// nextEnd returns when the next temporary phase of a booking or the next claim on a mail ends, or
// zero if there is neither.
func (s *State) nextEnd(q *queue.State) queue.Moment {
	claimEndsFirst := s.claimEnds != 0 && (s.nextExpiry == 0 || s.claimEnds < s.nextExpiry)
	if claimEndsFirst && q.AtLevel(feature.MailOutcomes) {
		return s.claimEnds
	}
	return s.nextExpiry
}

// FireTimers ends the phases and claims whose time is up, each at its due time, runs a review that is due, and
// erases old bookings.
func (s *State) FireTimers(q *queue.State, now queue.Moment) {
	for end := s.nextEnd(q); end != 0 && end <= now; end = s.nextEnd(q) {
		if end == s.nextExpiry {
			s.expire(q, s.find(func(b *Booking) bool { return b.Until == end }))
		} else {
			i := slices.IndexFunc(s.Outbox, func(m Mail) bool { return m.isAbandoned(end) })
			s.endDoubtfulClaim(&s.Outbox[i], end)
		}
		s.Index() // finds the next end
	}

	if s.ReviewAt != 0 && s.ReviewAt <= now {
		s.review(q, now)
	}

	// All other timers have fired, so a timer that is still due must be the one for erasing.
	if next, found := s.NextTimer(q); found && next <= now {
		s.eraseUpTo(erasingTime(q, now).Add(-KeepFor))
	}
}

// expire ends the temporary phase of a booking whose Until has come.
func (s *State) expire(q *queue.State, b *Booking) {
	now := b.Until
	switch {
	case b.Phase == Cancelled: // the public may have its time again
		b.Until = 0
		s.proposePlacesOf(q, *b, waitlistPosition{}, now)
	case b.Phase == Proposed:
		s.endProposal(q, b.For, now)
	case b.completesOnTimeout():
		s.waiveConfirmation(b, q, now)
	default:
		s.erase(b.ID)
	}
}

// eraseUpTo erases the bookings and vacancies whose time is not after last, and the messages about
// them.
func (s *State) eraseUpTo(last queue.Moment) {
	isErased := make(map[ID]bool)
	s.Bookings = slices.DeleteFunc(s.Bookings, func(b Booking) bool {
		isErased[b.ID] = b.At <= last
		return isErased[b.ID]
	})
	s.dropMail(func(m Mail) bool { return isErased[m.Booking] })

	for i := range s.Bookings {
		if b := &s.Bookings[i]; isErased[b.Replaces] {
			b.Replaces = ""
		}
	}

	s.eraseVacancies(last)
	s.Index()
}
