package booking_test

import (
	"testing"

	"okienko/office/booking"
)

func twoMails(t *testing.T) (s *scene, first, second uint64) {
	s = newScene(t).withMail()
	s.must(byStaff("a", "id-card", "23 10:00"))
	s.must(byStaff("b", "id-card", "23 10:30"))
	return s, s.Bookings.Outbox[0].No, s.Bookings.Outbox[1].No
}

func TestOneMachineSendsAtATimeAndNothingTwice(t *testing.T) {
	s, first, second := twoMails(t)
	s.must(booking.ClaimMail{Mail: first})
	s.from = "m2"
	s.refused(booking.MailClaimed, booking.ClaimMail{Mail: second})
	s.refused(booking.MailClaimed, booking.EndMail{Mail: first})
	s.until("23 07:02") // m1 has died, perhaps after sending
	s.refused(booking.UnknownMail, booking.ClaimMail{Mail: first})
	s.want("sent", s.send(), "booked")
	s.want("troubles", []booking.Trouble{s.get("a").Trouble, s.get("b").Trouble}, "[doubtful ]")
	s.want("left", len(s.Bookings.Outbox), 0)
}

func TestMailIsTriedAgainEverMoreSeldom(t *testing.T) {
	s, first, _ := twoMails(t)
	var pauses []float64
	for {
		s.must(booking.ClaimMail{Mail: first})
		s.must(booking.EndMail{Mail: first, Again: true})
		s.refused(booking.UnknownMail, booking.ClaimMail{Mail: first})
		if s.Bookings.Outbox[0].No != first {
			break
		}
		pauses = append(pauses, s.Bookings.Outbox[0].Due.Since(s.now).Minutes())
		s.now = s.Bookings.Outbox[0].Due
	}
	s.want("pauses", pauses, "[1 2 4 8 16 32 64 128 256 512]")
	s.want("booking", []any{s.get("a").Phase, s.get("a").Trouble}, "[booked refused]")
}

func TestMailOvertakenByAChangeIsNotTriedAgain(t *testing.T) {
	s, first, _ := twoMails(t)
	s.must(booking.ClaimMail{Mail: first})
	s.must(booking.Cancel{Booking: id("a")})
	s.must(booking.EndMail{Mail: first, Again: true})
	s.until("23 07:30")
	s.want("sent", s.send(), "booked cancelled")
}
