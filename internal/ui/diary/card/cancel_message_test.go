package card_test

import (
	"slices"
	"testing"

	"okienko/internal/ui/diary/card"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/feature"
)

var withAddress = booking.Contact{Mail: "anna@example.pl"}

func newHostWithMail(t *testing.T, level int) *host {
	h := newHostAt(t, level)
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
		level   int
		contact booking.Contact
		input   []any
		says    string
		isSent  bool
	}{
		"as usual":                     {office.Level, withAddress, nil, mail, true},
		"she asks for none":            {office.Level, withAddress, []any{tick}, nothing, false},
		"the tick is taken back":       {office.Level, withAddress, []any{tick, tick}, mail, true},
		"the question is asked anew":   {office.Level, withAddress, []any{tick, card.Escape, card.Cancel}, mail, true},
		"the office cancels after all": {office.Level, withAddress, []any{tick, byOffice}, "with an apology", true},
		"she gave no address":          {office.Level, nowak, nil, nothing, false},
		"the office is not upgraded":   {feature.CancellingWithoutMail - 1, withAddress, []any{tick}, mail, true},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHostWithMail(t, c.level)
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
