package booking

import (
	"slices"

	"okienko/office/queue"
)

// Replacement returns the appointment that stands in place of one that the office has cancelled, also after several
// cancellations in a row.
func (s *State) Replacement(old Booking, now queue.Moment) (Booking, bool) {
	if old.Phase != Cancelled || !old.ByOffice {
		return Booking{}, false
	}
	cancelled := []ID{old.ID}
	for n := 0; n < len(cancelled); n++ { // the list grows with each replacement that was cancelled too
		for i := range s.Bookings {
			b := &s.Bookings[i]
			if b.Replaces != cancelled[n] || slices.Contains(cancelled, b.ID) {
				continue
			}
			switch {
			case b.Phase == Cancelled:
				cancelled = append(cancelled, b.ID)
			case !b.Withdrawn && !s.Past(*b, now):
				return *b, true
			}
		}
	}
	return Booking{}, false
}
