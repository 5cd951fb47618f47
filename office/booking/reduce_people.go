package booking

import (
	"okienko/office/feature"
	"okienko/office/queue"
)

// ReducePeople is the command with which a family says online that fewer people will come. The
// booking keeps its time and code, and the time that it no longer needs becomes free. A repeat
// changes nothing.
type ReducePeople struct {
	Booking ID  `json:"booking"`
	People  int `json:"people"` // how many will come: at least one
}

// Kind names the command in the log.
func (ReducePeople) Kind() string { return "reduce_people" }

// FeatureLevel returns the level that brought the command.
func (ReducePeople) FeatureLevel() int { return feature.SmallerFamilies }

func (c ReducePeople) apply(s *State, q *queue.State, now queue.Moment) ([]queue.Event, *queue.Refusal) {
	old, refusal := s.upcomingBooking(q, s.booking(c.Booking), now)
	switch {
	case refusal != nil:
		return nil, refusal
	case old.Phase != Booked: // its address is unconfirmed, and must get no further mail
		return nil, refuse(UnknownBooking)
	case c.People < 1 || c.People > old.Places():
		return nil, wrongField("people")
	case c.People == old.Places():
		return changedEvents(old), nil
	}

	b := old
	b.People = queue.StoredPeople(c.People)
	b.Minutes = old.minutesFor(q, s.Zone, c.People)
	b.Edits++
	if !b.Withdrawn { // the holder of a withdrawn booking is told when ReviewDay restores it
		b.Changes++
		b.Trouble = b.troubleAfter(Online)
		s.notifyHolder(&b, b.statusMail(), Online, now)
	}
	*s.booking(b.ID) = b

	// An earlier time that was proposed to b is too long now. The time that b has given up is
	// proposed to the whole waiting list, from its start (the zero position).
	s.endProposal(q, b.ID, now)
	s.proposePlacesOf(q, old, waitlistPosition{}, now)
	return changedEvents(b), nil
}

// minutesFor returns the length of b's visit for fewer people.
func (b Booking) minutesFor(q *queue.State, zone Zone, people int) int {
	switch {
	case b.IsLengthened(&q.Plan, zone): // staff gave it more time, perhaps for a person who still comes
		return b.Minutes
	case b.Extra: // staff may have given it less time than usual
		return min(b.Minutes, UsualMinutes(q, b.Service, b.Also, people, zone.Date(b.At)))
	}
	return b.Minutes * people / b.Places()
}
