package booking

import (
	"slices"

	"okienko/office/queue"
)

// NextTimer returns when the next timer is due, if there is one.
func (s *State) NextTimer(q *queue.State) (queue.Moment, bool) {
	if len(s.Bookings) == 0 {
		return 0, false
	}
	next := max(s.Bookings[0].At.Add(KeepFor), q.ErasingResumes())
	if s.expires != 0 {
		next = min(next, s.expires)
	}
	return next, true
}

// FireTimers ends the phases whose time is up, each at its due time, and erases old bookings.
func (s *State) FireTimers(q *queue.State, now queue.Moment) {
	for s.expires != 0 && s.expires <= now {
		s.expire(q, s.find(func(b *Booking) bool { return b.Until == s.expires }))
		s.Index()
	}
	if next, some := s.NextTimer(q); some && next <= now {
		s.eraseBefore(now.Add(-KeepFor))
	}
}

func (s *State) expire(q *queue.State, b *Booking) {
	switch now := b.Until; b.Phase {
	case Cancelled:
		b.Until = 0
		s.propose(q, b.At, waiter{}, now)
	case Proposed:
		s.endProposal(q, b.For, now)
	default:
		s.erase(b.ID)
	}
}

func (s *State) eraseBefore(last queue.Moment) {
	old := make(map[ID]bool)
	s.Bookings = slices.DeleteFunc(s.Bookings, func(b Booking) bool {
		old[b.ID] = b.At <= last
		return old[b.ID]
	})
	s.dropMail(func(m Mail) bool { return old[m.Booking] })
	s.Index()
}
