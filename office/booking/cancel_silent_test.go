package booking_test

import (
	"testing"

	"okienko/office"
	"okienko/office/booking"
	"okienko/office/feature"
)

func cancelSilently(name string) booking.Cancel {
	return booking.Cancel{Booking: id(name), ByStaff: booking.ByStaff, NoMessage: true}
}

func TestACancellationWithoutAMessageLeavesNothingToSendAndNoContact(t *testing.T) {
	for name, before := range map[string]func(*scene){
		"the confirmation has gone out":  func(s *scene) { s.send() },
		"the confirmation still waits":   func(*scene) {},
		"the confirmation is being sent": func(s *scene) { s.must(booking.ClaimMail{Mail: s.Bookings.Outbox[0].No}) },
		"the office has moved the visit": func(s *scene) {
			c := booking.AmendOf(s.get("anna"))
			c.At, c.ByOffice = at("26 09:00"), true
			s.must(c)
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScene(t).withMail()
			s.must(byStaff("anna", "id-card", "25 09:00"))
			before(s)

			s.must(cancelSilently("anna"))
			s.want("phase", s.get("anna").Phase, booking.Cancelled)
			s.want("outbox", s.Bookings.Outbox, "[]")
			s.want("keys", s.Bookings.Keys(), "[]")
			s.want("to ring", len(s.Bookings.ToRing(s.now))+len(s.Bookings.Troubled(s.now)), 0)
		})
	}
}

func TestOnlyAResidentWhoTalksToStaffCanDoWithoutTheMessage(t *testing.T) {
	s := newScene(t).withMail()
	s.must(byStaff("anna", "id-card", "25 09:00"))
	s.send()

	byOffice := cancelSilently("anna")
	byOffice.ByOffice = true
	for _, c := range []booking.Cancel{byOffice, {Booking: id("anna"), NoMessage: true}} {
		s.want("refused", s.do(c).Refusal != nil, true)
	}
	s.want("level", office.Needs(cancelSilently("anna")), feature.CancellingWithoutMail)

	mail, sms := s.Bookings.CancellationMessages(s.get("anna"), s.now)
	s.want("announced", []bool{mail, sms}, "[true false]")
	s.must(booking.Cancel{Booking: id("anna"), ByStaff: booking.ByStaff})
	s.want("sent", s.send(), "cancelled")
}
