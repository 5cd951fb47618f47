package card_test

import (
	"slices"
	"testing"

	"okienko/internal/ui/diary/card"
	"okienko/office/booking"
)

var withAddress = booking.Contact{Mail: "anna@example.pl"}

func newHostWithMail(t *testing.T) *host {
	h := newHost(t)
	h.must(booking.SetMailServer{Server: booking.MailServer{Address: "mail.example:587", From: "urzad@example.pl"}})
	return h
}

func (h *host) isQueued(kind booking.MailKind) bool {
	return slices.ContainsFunc(h.office.Bookings.Outbox, func(m booking.Mail) bool { return m.Kind == kind })
}

func TestCancellingSaysWhetherAMailGoesOut(t *testing.T) {
	const mail, nothing = "We will e-mail this person", "We will send no message"
	tick := click(card.SilentID)
	for name, c := range map[string]struct {
		contact booking.Contact
		input   []any
		says    string
		isSent  bool
	}{
		"as usual":                     {withAddress, nil, mail, true},
		"she asks for none":            {withAddress, []any{tick}, nothing, false},
		"the tick is taken back":       {withAddress, []any{tick, tick}, mail, true},
		"the question is asked anew":   {withAddress, []any{tick, card.Escape, card.Cancel}, mail, true},
		"the office cancels after all": {withAddress, []any{tick, byOffice}, "with an apology", true},
		"she gave no address":          {nowak, nil, nothing, false},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHostWithMail(t)
			h.openBooked(c.contact)
			h.do(card.Cancel)
			h.do(c.input...)
			h.shows(c.says)

			h.do(enter)
			want(h, "phase", h.saved().Phase, booking.Cancelled)
			want(h, "a mail is queued", h.isQueued(booking.CancelledMail), c.isSent)
		})
	}
}
