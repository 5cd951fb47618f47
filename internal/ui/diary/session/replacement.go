package session

import (
	"okienko/internal/text/phrase"
	"okienko/office/booking"
)

// ReplacementText returns a sentence saying that a cancelled appointment was booked again, with the
// new time if the viewer may know it. It is empty if there is no replacement.
func (s Session) ReplacementText(old booking.Booking) phrase.Text {
	switch b, exists := s.Bookings.Replacement(old, s.Now); {
	case !exists:
		return phrase.Text{}
	case s.MayChange(b):
		return phrase.T("bookingcard.replaced_by", "When", s.FormatDateTime(b.At))
	}
	return phrase.T("bookingcard.replaced")
}
