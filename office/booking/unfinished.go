package booking

import "slices"

// A resident who leaves the online form and starts again has a hold that she no longer wants. The
// web program names such holds in her next search and in her next Hold, so that they are not in her
// own way.

// Holds lists a few holds. Unused elements are empty. It is an array, so that a [Search] can be
// compared.
type Holds [4]ID

// Has reports whether id is in the list.
func (h Holds) Has(id ID) bool { return id != "" && slices.Contains(h[:], id) }

// dropHolds erases the listed holds. One that has been booked meanwhile stays.
func (s *State) dropHolds(holds Holds) {
	s.Bookings = slices.DeleteFunc(s.Bookings, func(b Booking) bool { return b.Phase == Held && holds.Has(b.ID) })
}
