package booking_test

import (
	"testing"

	"okienko/office/booking"
)

// bookByMail books on-line with a mail address.
func (s *scene) bookByMail(name, when string) *scene {
	s.t.Helper()
	s.must(hold(name, when))
	s.must(booking.Book{Booking: id(name), Contact: contact(name)})
	return s
}

func (s *scene) view(name string) booking.View {
	v, _ := s.Bookings.View(&s.Queue, id(name), s.now)
	return v
}

func TestTheHourToConfirmRunsFromSending(t *testing.T) {
	s := newScene(t).withMail().bookByMail("a", "25 09:00")
	s.until("23 07:01")
	s.want("sent", s.send(), "confirm")
	s.want("until", s.view("a").Until, at("23 08:01"))
	working := booking.ReportPages{Since: at("23 06:00")}
	s.until("23 08:00")
	s.must(working)
	s.want("before", []any{s.get("a").Phase, s.Bookings.Lapsed(s.now)}, "[unconfirmed false]")
	s.until("23 08:01")
	s.want("lapsed", s.Bookings.Lapsed(s.now), true)
	s.must(working)
	s.refused(booking.HoldExpired, booking.Confirm{Booking: id("a"), Secret: "a"})
	s.want("left", []int{len(s.Bookings.Bookings), len(s.Bookings.Outbox), len(s.Bookings.Keys())}, "[0 0 0]")
}

func TestAnOutageBooksWithoutConfirmation(t *testing.T) {
	for name, outage := range map[string]func(*scene){
		"all night": func(s *scene) { s.until("24 07:00") },
		"within the hour": func(s *scene) {
			s.until("23 07:55")
			s.must(booking.ReportPages{Since: s.now, Down: at("23 07:05")})
			s.want("told", s.Bookings.Outage, booking.Outage{From: at("23 07:05"), To: s.now})
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScene(t).withMail().bookByMail("a", "25 09:00")
			s.send()
			outage(s)
			s.want("booked", []any{s.get("a").Phase, len(s.get("a").Code), s.send()}, "[booked 6 booked]")
			s.must(booking.Confirm{Booking: id("a"), Secret: "a"})
		})
	}
}

func TestARestartIsNoOutageForTheManager(t *testing.T) {
	s := newScene(t)
	s.must(booking.ReportPages{Since: s.now, Down: at("23 06:59")})
	s.want("outage", s.Bookings.Outage, booking.Outage{})
}

func TestStuckMailBooksWithoutConfirmation(t *testing.T) {
	s := newScene(t).withMail()
	s.open()
	s.bookByMail("a", "23 10:30")
	s.until("23 07:02")
	s.want("the first", []any{s.get("a").Phase, s.view("a").MailLate, len(s.Queue.Expected)}, "[booked true 1]")
	s.bookByMail("b", "25 09:30")
	s.want("the next", []any{s.get("b").Phase, s.view("b").MailLate}, "[booked true]")
	s.want("sent", s.send(), "booked booked")
	s.bookByMail("c", "25 10:00")
	s.want("afterwards", []any{s.get("c").Phase, s.view("a").MailLate}, "[unconfirmed false]")
}

func TestADoubtfulLinkIsSentAgain(t *testing.T) {
	for name, doubt := range map[string]func(*scene){
		"the sender died":      func(s *scene) { s.until("23 07:02") },
		"the server is silent": func(s *scene) { s.must(booking.EndMail{Mail: 1, Trouble: booking.MailDoubtful}) },
	} {
		t.Run(name, func(t *testing.T) {
			s := newScene(t).withMail().bookByMail("a", "25 09:00")
			s.must(booking.ClaimMail{Mail: 1})
			doubt(s)
			s.want("again", []any{s.send(), s.get("a").Sent}, []any{"confirm", s.now})
		})
	}
}

func TestOnlyARefusedAddressUsesUpTheHour(t *testing.T) {
	for trouble, want := range map[booking.Trouble]booking.Phase{booking.MailRefused: booking.Unconfirmed, booking.MailDropped: booking.Booked} {
		s := newScene(t).withMail().bookByMail("a", "25 09:00")
		s.must(booking.ClaimMail{Mail: 1})
		s.must(booking.EndMail{Mail: 1, Trouble: trouble})
		s.until("23 07:05")
		s.want(string(trouble), s.get("a").Phase, want)
	}
}
