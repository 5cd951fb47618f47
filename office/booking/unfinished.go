package booking

import "slices"

// In logs of level 20, a Hold may name earlier holds that the web program took for the same
// resident's. No program sends such a list any more, but those logs must replay.

// Holds lists a few holds. Unused elements are empty. It is an array, so that a [Search] can be
// compared.
type Holds [4]ID

// Has reports whether id is in the list.
func (h Holds) Has(id ID) bool { return id != "" && slices.Contains(h[:], id) }

// dropHolds erases the listed holds. One that has been booked meanwhile stays.
func (s *State) dropHolds(holds Holds) {
	s.Bookings = slices.DeleteFunc(s.Bookings, func(b Booking) bool { return b.Phase == Held && holds.Has(b.ID) })
}
