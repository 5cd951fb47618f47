package card_test

import (
	"testing"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/card"
	"okienko/office/booking"
)

// withUnconfirmed opens the card of a booking from the web whose address is mistyped.
func withUnconfirmed(t *testing.T) *host {
	h := newHostWithMail(t)
	id := booking.Token("web").ID()
	h.must(booking.Hold{Booking: id, Service: "tax", At: at("24.11 10:00")})
	h.must(booking.Book{Booking: id, Lang: "pl", Contact: h.seal(booking.Contact{Mail: "ana@example.pl"})})
	h.open(id)
	want(h, "phase", h.saved().Phase, booking.Unconfirmed)
	return h
}

func TestAClerkCorrectsAndConfirmsABookingFromTheWeb(t *testing.T) {
	for address, input := range map[string][]any{
		"ana@example.pl":  {click(card.ConfirmID)},
		"anna@example.pl": {typed(card.MailID, "anna@example.pl"), enter},
		"ania@example.pl": {typed(card.MailID, "ania@example.pl"), card.Move, "friday 14", click(card.ConfirmID)},
	} {
		h := withUnconfirmed(t)
		h.shows("The time is kept until 8:00")
		h.do(input...)
		want(h, "phase", h.saved().Phase, booking.Booked)
		want(h, "address", h.contact().Mail, address)
		h.shows("Booked. Read this out", phrase.Code(h.saved().Code))
	}
}

func TestABookingIsNotConfirmedByAccident(t *testing.T) {
	for name, input := range map[string][]any{
		"Enter in an unchanged field": {card.Focused{ID: card.MailID}, enter},
		"discarded changes":           {typed(card.MailID, "anna@example.pl"), card.Escape},
		"a malformed address":         {typed(card.MailID, "anna@"), click(card.ConfirmID)},
		"printing":                    {card.Print},
	} {
		h := withUnconfirmed(t)
		h.do(input...)
		want(h, name, h.saved().Phase, booking.Unconfirmed)
		want(h, "slips", h.slips, 0)
	}
}
