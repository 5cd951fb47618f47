package booking_test

import (
	"testing"

	"okienko/office/booking"
	"okienko/office/feature"
)

func TestStaffConfirmABookingByAmendingIt(t *testing.T) {
	corrected := contact("corrected")
	for name, c := range map[string]struct {
		change func(*booking.Amend)
		sent   string
	}{
		"nothing changes":        {func(*booking.Amend) {}, "booked"},
		"another address":        {func(c *booking.Amend) { c.Contact, c.NewMail = &corrected, true }, "booked"},
		"another time":           {func(c *booking.Amend) { c.At = at("26 10:00") }, "booked"},
		"the address is removed": {func(c *booking.Amend) { c.Contact = &booking.Sealed{} }, ""},
	} {
		for when, before := range map[string]func(*scene){"link sent": func(s *scene) { s.send() }, "link waiting": func(*scene) {}} {
			t.Run(name+", "+when, func(t *testing.T) {
				s := newScene(t).withMail().bookByMail("anna", "25 09:00")
				before(s)
				amend := booking.AmendOf(s.get("anna"))
				c.change(&amend)
				s.must(amend)
				s.want("sent", s.send(), c.sent)

				s.until("23 08:01")
				s.must(booking.ReportPages{Since: at("23 06:00")})
				b := s.get("anna")
				s.want("after the hour", []any{b.Phase, b.At, len(b.Code)}, []any{booking.Booked, amend.At, booking.CodeDigits})
			})
		}
	}
}

func TestARefusedAmendmentConfirmsNothing(t *testing.T) {
	s := newScene(t).withMail().bookByMail("anna", "25 09:00")
	s.book("jan", "25 10:00")
	amend := booking.AmendOf(s.get("anna"))
	amend.At = at("25 10:00")
	s.refused(booking.PlaceTaken, amend)
	s.want("booking", []any{s.get("anna").Phase, s.send()}, "[unconfirmed confirm]")
}

func TestStaffCannotConfirmAHoldNorAtAnOlderLevel(t *testing.T) {
	s := newScene(t).withMail()
	s.must(hold("jan", "25 10:00"))
	s.refused(booking.UnknownBooking, booking.AmendOf(s.get("jan")))

	s.level = feature.StaffConfirmBookings - 1
	s.bookByMail("anna", "25 09:00")
	s.refused(booking.UnknownBooking, booking.AmendOf(s.get("anna")))
}
