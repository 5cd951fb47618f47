package booking_test

import (
	"testing"

	"okienko/office/booking"
	"okienko/office/queue"
)

func erase(names ...string) (c booking.ErasePersonalData) {
	for _, name := range names {
		c.Bookings = append(c.Bookings, id(name))
	}
	return c
}

func TestErasureLeavesTheVisitsAndOtherPeople(t *testing.T) {
	s := newScene(t).withMail()
	for name, when := range map[string]string{"past": "23 09:00", "coming": "27 09:00", "stranger": "27 10:00"} {
		c := byStaff(name, "id-card", when)
		c.Needs = []queue.Need{queue.SignLanguage}
		s.must(c)
	}
	s.until("24 08:00")
	before := s.get("coming")

	s.want("events", len(s.must(erase("past", "coming", "unknown"))), 2)
	s.want("events of a repeat", len(s.must(erase("past", "coming"))), 0)

	after := s.get("coming")
	s.want("the visit", []any{after.Phase, after.At, after.Code}, []any{booking.Booked, before.At, before.Code})
	s.want("the needs", []any{after.Needs, s.get("stranger").Needs}, "[[] [sign_language]]")
	s.want("the keys", s.Bookings.Keys(), []string{contact("stranger").Key})
	for _, m := range s.Bookings.Outbox {
		s.want("the booking of a mail", m.Booking, id("stranger"))
	}
}

func TestErasureKeepsAnUnconfirmedBookingFromLapsing(t *testing.T) {
	s := newScene(t).withMail().bookByMail("a", "25 09:00")
	s.must(erase("a"))
	s.until("23 12:00")
	s.want("after the hour to confirm", []any{s.get("a").Phase, s.send()}, []any{booking.Booked, ""})
}

func TestErasurePassesAProposalOn(t *testing.T) {
	s := newScene(t).withMail()
	s.book("gone", "24 09:00")
	for _, waiting := range []booking.BookByStaff{byStaff("a", "id-card", "27 09:00"), byStaff("b", "id-card", "27 09:30")} {
		s.must(waiting)
		s.must(booking.WaitForEarlier{Booking: waiting.Booking, Wanted: true})
	}
	s.must(booking.Move{Booking: id("gone"), At: at("30 09:00")})

	s.must(erase("a"))
	_, isForA := s.Bookings.Proposal(id("a"))
	_, isForB := s.Bookings.Proposal(id("b"))
	s.want("proposals to a and b", []bool{isForA, isForB}, "[false true]")
}
