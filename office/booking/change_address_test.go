package booking_test

import (
	"testing"
	"time"

	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
)

// changeAddress returns the command that gives a booking an address whose secret is next.
func (s *scene) changeAddress(name, next string) booking.ChangeAddress {
	sealed := contact(next)
	sealed.Link = id(next)
	return booking.ChangeAddress{Booking: id(name), Version: s.get(name).Version(), Contact: sealed}
}

func (s *scene) closeWednesdays() {
	p := town(func(p *plan.Plan) { p.Hours.Week[time.Wednesday] = calendar.Span{} })
	p.Revision = s.Queue.Plan.Revision + 1
	s.must(queue.AdoptPlan{Plan: p})
}

func TestANewAddressKeepsTheCodeAndMustBeConfirmedAgain(t *testing.T) {
	s := newScene(t).withMail().bookByMail("a", "25 09:00")
	code := s.get("a").Code
	s.must(booking.Confirm{Booking: id("a"), Secret: "a"})

	change := s.changeAddress("a", "right")
	s.must(change)
	s.refused(booking.ChangedMeanwhile, change)
	b := s.get("a")
	s.want("changed", []any{b.Phase, b.Code, b.Unverified, s.send()}, []any{booking.Booked, code, true, "booked"})

	s.refused(booking.WrongLink, booking.Confirm{Booking: id("a"), Secret: "a"})
	for _, want := range []string{"booked", ""} { // a repeat sends nothing
		s.must(booking.Confirm{Booking: id("a"), Secret: "right"})
		s.want("confirmed", s.send(), want)
	}
}

func TestWhatKeepsABookingFromLapsing(t *testing.T) {
	for name, c := range map[string]struct {
		play func(*scene)
		want booking.Phase
	}{
		"nothing":             {func(*scene) {}, ""},
		"another address":     {func(s *scene) { s.must(s.changeAddress("a", "right")) }, ""},
		"a move":              {func(s *scene) { s.must(booking.Move{Booking: id("a"), At: at("24 09:00")}) }, ""},
		"no address":          {func(s *scene) { s.must(booking.ChangeAddress{Booking: id("a")}) }, booking.Booked},
		"a move to very soon": {func(s *scene) { s.must(booking.Move{Booking: id("a"), At: at("23 10:00")}) }, booking.Booked},
		"a move by staff":     {func(s *scene) { s.must(booking.Move{Booking: id("a"), At: at("24 09:00"), ByStaff: true}) }, booking.Booked},
		"a check-in": {func(s *scene) {
			s.open()
			s.must(booking.Arrive{Code: s.get("a").Code, Ticket: officetest.ID(1), Lang: "pl", Place: "kiosk"})
		}, booking.Arrived},
	} {
		s := newScene(t, func(p *plan.Plan) { p.Rules.EarlyMinutes = 180 }).withMail()
		s.until("23 08:00")
		s.bookByMail("a", "23 10:30").send()
		c.play(s)
		s.send()

		s.until("23 09:00")
		s.must(booking.ReportPages{Since: at("23 06:00")})
		s.want(name, s.get("a").Phase, c.want)
	}
}

func TestAHolderStaysOnTheListToRingUntilSheConfirms(t *testing.T) {
	s := newScene(t).withMail().bookByMail("ala", "25 09:00")
	s.send()
	s.closeWednesdays()
	s.want("before the mail", len(s.Bookings.ToRing(s.now)), 1)
	s.want("after the mail", []any{s.send(), len(s.Bookings.ToRing(s.now)), len(s.Bookings.ToldOfWithdrawal(s.now))}, "[withdrawn 1 0]")

	s.must(booking.Confirm{Booking: id("ala"), Secret: "ala"})
	s.want("after confirming", []any{s.send(), len(s.Bookings.ToRing(s.now))}, "[withdrawn 0]")
}

func TestAnOlderLevelGivesNoCodeAndNoNewsBeforeTheConfirmation(t *testing.T) {
	s := newScene(t).withMail()
	s.level = feature.ConfirmedAddresses - 1
	s.bookByMail("a", "25 09:00").send()
	s.closeWednesdays()
	s.want("booking", []any{s.get("a").Phase, s.get("a").Code, s.send()}, "[unconfirmed  ]")
}

func TestARestoreCompletesABookingThatWasConfirmedAfterTheBackup(t *testing.T) {
	lost := newScene(t).withMail().bookByMail("a", "25 09:00")
	lost.must(booking.Confirm{Booking: id("a"), Secret: "a"})

	s := newScene(t).withMail().bookByMail("a", "25 09:00")
	s.must(lost.returned())
	s.want("booking", []any{s.get("a").Phase, s.get("a").Code}, []any{booking.Booked, lost.get("a").Code})
}
