package booking_test

import (
	"testing"

	"okienko/office/booking"
)

func TestAReplacedLinkStaysReplacedAfterARestore(t *testing.T) {
	newer, s := forked(t, "a")
	c := booking.AmendOf(newer.get("a"))
	c.Contact = &booking.Sealed{Key: booking.Digest("key"), Box: []byte("box"), Link: booking.Token("next").ID()}
	newer.must(c)
	s.must(newer.returned())
	s.want("closed to the first, the next", []any{s.view("a").IsClosedTo("a"), s.view("a").IsClosedTo("next")}, "[true false]")
}

func TestOnlyADroppedRecipientCountsAsReaddressing(t *testing.T) {
	box := func(hasMail, mobile bool) booking.Sealed {
		return booking.Sealed{Key: booking.Digest("key"), Box: []byte("box"), HasMail: hasMail, Mobile: mobile}
	}
	both, mail, mobile, landline := box(true, true), box(true, false), box(false, true), box(false, false)
	for name, c := range map[string]struct {
		from, to          booking.Sealed
		newMail, newPhone bool
		want              int
	}{
		"another address":  {both, both, true, false, 1},
		"another number":   {both, both, false, true, 1},
		"address removed":  {both, mobile, false, false, 1},
		"number removed":   {both, mail, false, false, 1},
		"a remark":         {both, both, false, false, 0},
		"address added":    {mobile, both, true, false, 0},
		"number added":     {mail, both, false, true, 0},
		"another landline": {landline, landline, false, true, 0},
		"a first contact":  {booking.Sealed{}, both, true, true, 0},
	} {
		newer, restored := forked(t, "a")
		newer.must(newer.resealed("a", c.from))
		before, amend := newer.get("a"), newer.resealed("a", c.to)
		amend.NewMail, amend.NewPhone = c.newMail, c.newPhone
		newer.must(amend)
		restored.must(newer.returned())
		for _, s := range []*scene{newer, restored} {
			s.want(name, []any{s.view("a").Readdressed - before.Readdressed, s.get("a").Code}, []any{c.want, before.Code})
		}
	}
}
