package office_test

import (
	"testing"
	"time"

	"okienko/office"
	"okienko/office/booking"
	"okienko/office/officetest"
	"okienko/office/people"
	"okienko/office/queue"
)

// annaOnHerLastDay returns an office, one hour ahead of UTC, in which Anna has called a resident at
// 20:00 on her last day. midnight is the end of that day.
func annaOnHerLastDay(t *testing.T) (s *office.State, midnight queue.Moment) {
	script := officetest.NewScript()
	if _, err := script.Run(`people work here
		a secret a is shared for pins
		boss: zofia gets the PIN 735281
		boss: zofia signs in with 735281
		boss: anna gets the PIN 246801
		boss: anna's last day is 2026-11-23
		kiosk issues id-card
		at 19:00
		pc1: anna signs in with 246801
		pc1: desk 1 taken by Anna
		pc1: desk 1 calls next`); err != nil {
		t.Fatal(err)
	}

	s = script.State
	zone := time.FixedZone("CET", 60*60)
	s.Bookings.Zone = booking.ZoneOf(zone, s.Queue.Now)
	return s, queue.At(time.Date(2026, time.November, 24, 0, 0, 0, 0, zone))
}

// sendAtPC1 applies a command from Anna's window.
func sendAtPC1(s *office.State, c office.Command, at queue.Moment) office.Answer {
	return s.Apply(office.Envelope{At: at, Origin: "pc1", Client: "pc1", Seq: uint64(at), Level: office.Level, Command: c}).Answer
}

func TestASignInEndsAtTheMidnightAfterTheLastDay(t *testing.T) {
	s, midnight := annaOnHerLastDay(t)

	sendAtPC1(s, queue.PassTime{}, midnight-1)
	if s.People.Who("pc1", "pc1", midnight-1) != "anna" || !s.Queue.Desks[0].Taken() {
		t.Fatal("Anna has lost her sign-in or her desk before midnight")
	}
	if next, _ := s.NextTimer(); next != midnight {
		t.Errorf("the next timer is at %v, want midnight", next.Time())
	}

	answer := sendAtPC1(s, queue.FinishServing{Desk: s.Queue.Desks[0].ID}, midnight)
	if answer.Refusal == nil || answer.Refusal.Code != office.NotSignedIn || s.Queue.Desks[0].Taken() {
		t.Errorf("got %+v and the desk %+v, want a refusal and a free desk", answer, s.Queue.Desks[0])
	}
	if next, found := s.NextTimer(); found && next <= midnight {
		t.Errorf("a timer is still due at %v", next.Time())
	}
}

func TestAWrongClockEndsNobodysAccessForGood(t *testing.T) {
	s, midnight := annaOnHerLastDay(t)
	now := s.Queue.Now
	signIn := func(at queue.Moment) *queue.Refusal {
		pin, _ := s.People.PIN("anna")
		return sendAtPC1(s, officetest.SignIn(pin, "anna", "pc1", "pc1", "246801"), at).Refusal
	}

	if r := signIn(midnight.Add(90 * 24 * time.Hour)); r == nil || r.Code != people.HasLeft {
		t.Errorf("under the wrong date, got %v, want the refusal that she has left", r)
	}
	if r := signIn(now.Add(time.Minute)); r != nil || s.People.Who("pc1", "pc1", s.Queue.Now) != "anna" {
		t.Errorf("after the correction, got %v, want her signed in", r)
	}
}
