package card_test

import (
	"testing"

	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/queue"
)

// colleagues returns a colleague's change of the open appointment.
func (h *host) colleagues(change func(*booking.Amend, *booking.Contact)) booking.Amend {
	c, contact := booking.AmendOf(h.saved()), h.contact()
	change(&c, &contact)
	if contact != h.contact() {
		c.Contact = new(h.seal(contact))
	}
	c.Accepted, _ = h.office.Bookings.Check(&h.office.Queue, c.Request(), at("23.11 7:00"))
	return c
}

func writesARemark(_ *booking.Amend, c *booking.Contact) { c.Remark = "hers" }

func TestAColleaguesValueIsShownBeforeItIsReplaced(t *testing.T) {
	for theirs, c := range map[string]struct {
		mine   []any
		change func(*booking.Amend, *booking.Contact)
	}{
		"Remark “hers”":  {[]any{typed(card.RemarkID, "mine")}, writesARemark},
		"Remark (empty)": {[]any{typed(card.RemarkID, "mine")}, func(_ *booking.Amend, c *booking.Contact) { c.Remark = "" }},
		"Telephone “600 000 015”, E-mail “b@poczta.example”, Surname “Lis”": {
			[]any{typed(card.PhoneID, "600 000 016"), typed(card.MailID, "c@poczta.example"), typed(card.NameID, "Bąk")},
			func(_ *booking.Amend, c *booking.Contact) {
				c.Phone, c.Mail, c.Name = "600 000 015", "b@poczta.example", "Lis"
			},
		},
		"24 November, 12:00”": {[]any{card.Move, "24.11 13:00"}, func(a *booking.Amend, _ *booking.Contact) { a.At = at("24.11 12:00") }},
		"Minutes “45”":        {[]any{unfold, typed(card.LengthID, "60")}, func(a *booking.Amend, _ *booking.Contact) { a.Minutes = 45 }},
		"“3 people”": {
			[]any{card.HowMany},
			func(a *booking.Amend, _ *booking.Contact) { a.People, a.Minutes = 3, 90 },
		},
		"“Українська”": {[]any{card.Language}, func(a *booking.Amend, _ *booking.Contact) { a.Lang = "uk" }},
		"“large print”": {
			[]any{unfold, page.Picked{ID: card.NeedsID, Row: string(queue.HearingLoop)}},
			func(a *booking.Amend, _ *booking.Contact) { a.Needs = []queue.Need{queue.LargePrint} },
		},
	} {
		t.Run(theirs, func(t *testing.T) {
			h := newHost(t)
			h.openBooked(nowak)
			h.do(c.mine...)
			h.must(h.colleagues(c.change))
			h.shows("Somebody else has just saved", theirs)
			version := h.saved().Version()
			h.do(enter)
			h.shows("Nothing is saved yet", theirs)
			want(h, "the version after one Enter", h.saved().Version(), version)
			h.do(enter)
			want(h, "saved by the second Enter", h.saved().Version() != version, true)
			h.hides("Somebody else")
		})
	}
}

func TestAColleaguesValueStaysWhileSheTypes(t *testing.T) {
	h := newHost(t)
	h.openBooked(nowak)
	h.do(typed(card.RemarkID, "mine"))
	h.must(h.colleagues(writesARemark))
	h.do(" and")
	h.shows("Remark “hers”", "mine and")
	h.do(enter)
	h.must(h.colleagues(func(_ *booking.Amend, c *booking.Contact) { c.Remark = "her second" }))
	h.shows("Remark “her second”")
	h.do(enter)
	want(h, "the remark", h.contact().Remark, "her second")
	h.do(card.Escape)
	want(h, "the field after Esc", h.block(card.RemarkID).Value, "her second")
	h.hides("Somebody else")
}

func TestARefusedSaveKeepsHerTextAndShowsTheColleagues(t *testing.T) {
	h := newHost(t)
	h.openBooked(nowak)
	h.do(typed(card.RemarkID, "mine"))
	h.apply(h.colleagues(writesARemark)) // the window has not heard of it yet
	h.do(enter)
	h.shows("Remark “hers”", "mine")
	want(h, "the remark", h.contact().Remark, "hers")
}

func TestChangesThatDoNotClashAreSavedAtOnce(t *testing.T) {
	for name, mine := range map[string]any{"another field": typed(card.NameID, "Lis"), "the same words": typed(card.RemarkID, "hers")} {
		h := newHost(t)
		h.openBooked(nowak)
		h.do(mine, typed(card.PhoneID, "600 000 015"))
		h.must(h.colleagues(writesARemark))
		h.hides("Somebody else")
		h.do(enter)
		want(h, name, h.contact().Phone+" "+h.contact().Remark, "600 000 015 hers")
	}
}

func TestAValueThatSheHasSeenIsNoConflict(t *testing.T) {
	h := newHost(t)
	h.openBooked(nowak)
	h.do(typed(card.NameID, "Lis"))
	h.must(h.colleagues(writesARemark))
	h.do(typed(card.RemarkID, "hers and mine"), enter)
	want(h, "the remark", h.contact().Remark, "hers and mine")
}

func TestATypedSurnameOutlastsACancellation(t *testing.T) {
	h := newHost(t)
	h.openBooked(nowak)
	h.do(typed(card.NameID, "Nowakowska"))
	h.must(booking.Cancel{Booking: h.card.Booking(), ByStaff: booking.ByStaff})
	h.shows("Nowakowska")
	h.hides("Somebody else")
}
