package contacts_test

import (
	"testing"
	"testing/synctest"

	"okienko/office"
	"okienko/office/booking"
	"okienko/office/feature"
)

func TestAnAddressThatReplacesALostOneGetsANewLink(t *testing.T) {
	for name, c := range map[string]struct {
		level int
		given booking.Contact
		want  bool
	}{
		"an address":     {feature.CorrectedAddressEndsLink, booking.Contact{Mail: "ala@example.org"}, true},
		"only a number":  {feature.CorrectedAddressEndsLink, booking.Contact{Phone: "601234567"}, false},
		"an older level": {feature.CorrectedAddressEndsLink - 1, booking.Contact{Mail: "ala@example.org"}, false},
	} {
		synctest.Test(t, func(t *testing.T) {
			h := start(t, withBooking(t, ""), "m1")
			h.setConsent(true, c.level)
			h.Read(func(s *office.State) {
				b := &s.Bookings.Bookings[0]
				b.Contact = booking.Sealed{Key: booking.Digest("lost"), Box: []byte{1}, HasMail: true}
				b.Lost = true
			})

			b, refusal := h.reseal(t, c.given)
			if got := b.Contact.Link != ""; got != c.want || refusal != "" {
				t.Errorf("%s: got a new link %v and the refusal %q, want %v and none", name, got, refusal, c.want)
			}
		})
	}
}
