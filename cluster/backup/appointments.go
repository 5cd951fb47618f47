package backup

import (
	"okienko/office"
	"okienko/office/booking"
)

// Appointments counts the appointments in a backup's state that were still to come when it was made.
func (h Header) Appointments(s *office.State) (n int) {
	for _, one := range s.Bookings.Bookings {
		if one.Phase == booking.Booked && one.At >= h.Made {
			n++
		}
	}
	return n
}
