package booking_test

import (
	"testing"

	"okienko/office/booking"
	"okienko/office/feature"
)

func TestAnAddressIsUnverifiedUntilSomebodyVouchesForIt(t *testing.T) {
	waive := func(s *scene) { s.bookByMail("a", "25 09:00").until("23 07:05") }
	for name, c := range map[string]struct {
		play func(*scene)
		want bool
	}{
		"the link could not be sent": {waive, true},
		"it was confirmed": {func(s *scene) {
			s.bookByMail("a", "25 09:00").must(booking.Confirm{Booking: id("a"), Secret: "a"})
		}, false},
		"it was confirmed after the waiver": {func(s *scene) {
			waive(s)
			s.must(booking.Confirm{Booking: id("a"), Secret: "a"})
		}, false},
		"the office cancelled it before the confirmation": {func(s *scene) {
			s.bookByMail("a", "25 09:00").must(booking.Cancel{Booking: id("a"), ByStaff: true, ByOffice: true})
		}, true},
		"staff corrected the address": {func(s *scene) {
			waive(s)
			amend := s.resealed("a", contact("right"))
			amend.NewMail = true
			s.must(amend)
		}, false},
		"staff added a remark": {func(s *scene) {
			waive(s)
			s.must(s.resealed("a", contact("same")))
		}, true},
		"staff booked it": {func(s *scene) { s.must(byStaff("a", "id-card", "25 09:00")) }, false},
		"the level is older": {func(s *scene) {
			s.level = feature.CorrectedAddressEndsLink - 1
			waive(s)
		}, false},
	} {
		s := newScene(t).withMail()
		c.play(s)
		s.want(name, []any{s.get("a").Code != "", s.get("a").Unverified}, []any{true, c.want})

		restored := newScene(t).withMail()
		restored.must(s.returned())
		s.want(name+", after a restore", restored.get("a").Unverified, c.want)
	}
}
