package booking_test

import (
	"testing"

	"okienko/office/booking"
	"okienko/office/queue"
)

func reduce(name string, people int) booking.ReducePeople {
	return booking.ReducePeople{Booking: id(name), People: people}
}

func TestASmallerFamilyKeepsItsTimeAndFreesTheRest(t *testing.T) {
	s := newScene(t).withMail()
	s.must(family("a", "26 09:00", 4))
	s.send()
	before := s.get("a")

	for _, mail := range []string{"booked", ""} { // a repeat sends nothing
		s.must(reduce("a", 3))
		s.want("the mail", s.send(), mail)
	}
	after := s.get("a")
	s.want("the visit", []any{after.At, after.Code, after.People, after.Minutes}, []any{before.At, before.Code, 3, 90})
	s.want("free", s.free(booking.Online, "26 09:00"), "10:30")

	s.refused(queue.WrongRequest, reduce("a", 4))
	s.refused(queue.WrongRequest, reduce("a", 0))
	s.must(booking.Cancel{Booking: id("a")})
	s.refused(booking.WasCancelled, reduce("a", 2))
}

func TestASmallerFamilyKeepsALengthThatStaffChose(t *testing.T) {
	for chosen, want := range map[int]int{120: 120, 40: 30, 20: 20} { // two people usually take 60 minutes
		s := newScene(t)
		c := family("a", "26 09:00", 2)
		c.Minutes = chosen
		c.Accepted = booking.OutsideOffer
		s.must(c)
		s.must(reduce("a", 1))
		s.want("minutes", s.get("a").Minutes, want)
	}
}

func TestThePlaceThatAFamilyGivesUpGoesToTheWaitingList(t *testing.T) {
	s := newScene(t).withMail()
	s.must(family("family", "24 09:00", 4))
	s.must(byStaff("a", "id-card", "27 09:00"))
	s.must(booking.WaitForEarlier{Booking: id("a"), Wanted: true})

	s.must(reduce("family", 3))
	proposal, _ := s.Bookings.Proposal(id("a"))
	s.want("proposed", proposal.At, at("24 10:30"))
}
