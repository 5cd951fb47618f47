package booking_test

import (
	"testing"

	"okienko/office/booking"
	"okienko/office/feature"
)

func TestAHoldReplacesOnlyHoldsAndOnlyIfItSucceeds(t *testing.T) {
	s := newScene(t)
	s.must(hold("left", "25 09:00"))
	s.book("booked", "25 09:30")
	replacing := func(when string) booking.Hold {
		c := hold("new", when)
		c.Replaces = booking.Holds{id("left"), id("booked")}
		return c
	}

	s.refused(booking.PlaceTaken, replacing("25 09:30"))
	s.want("after a refusal", s.get("left").Phase, booking.Held)
	s.must(replacing("25 09:00"))
	s.want("phases", []booking.Phase{s.get("left").Phase, s.get("booked").Phase, s.get("new").Phase}, "[ booked held]")
}

func TestAVisitWithinTwoHoursNeedsNoConfirmation(t *testing.T) {
	s := newScene(t).withMail().bookByMail("soon", "23 09:00")
	s.want("in two hours", []any{s.get("soon").Phase, s.get("soon").Unverified, s.send()}, "[booked true booked]")
	s.bookByMail("later", "23 09:30")
	s.want("later", []any{s.get("later").Phase, s.send()}, "[unconfirmed confirm]")

	older := newScene(t).withMail()
	older.level = feature.SoonVisitsNeedNoConfirmation - 1
	older.want("at an older level", older.bookByMail("soon", "23 09:00").get("soon").Phase, booking.Unconfirmed)
}
