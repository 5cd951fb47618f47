package booking_test

import (
	"fmt"
	"testing"
	"time"

	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
)

// withComingAppointments has one for today and three with reminders. Each holder needs an interpreter.
func withComingAppointments(t tester, changes ...func(*plan.Plan)) *scene {
	s := newScene(t, changes...).withMail()
	for i, when := range []string{"23 10:30", "25 09:00", "27 09:00", "2026-12-15 10:00"} {
		c := byStaff(string(rune('a'+i)), "id-card", when)
		c.Needs = []queue.Need{queue.SignLanguage}
		s.must(c)
	}
	s.send()
	s.workOn("23 09:45")
	return s
}

// openOn begins a day as the members do: all clocks agree, and mail that is too late is dropped.
func (s *scene) openOn(when string) (isOpen bool) {
	s.until(when)
	s.do(queue.CloseDay{})
	for _, m := range s.Bookings.DueMail(s.now) {
		if s.Bookings.Outdated(m, s.now) {
			s.must(booking.ClaimMail{Mail: m.No})
			s.must(booking.EndMail{Mail: m.No, Trouble: booking.MailDropped})
		}
	}

	_, isOpen = queue.PlannedDay(&s.Queue.Plan, date(s.now), warsaw)
	if isOpen {
		s.open()
	}
	return isOpen
}

// workOn also lets a clerk call somebody.
func (s *scene) workOn(days ...string) {
	for _, when := range days {
		desk := s.Queue.Plan.Desks[0].ID
		isOpen := s.openOn(when)
		if isOpen {
			s.must(queue.TakeDesk{Desk: desk, Clerk: "Anna"})
			s.must(queue.IssueTicket{Ticket: officetest.ID(len(s.log)), Service: "id-card", Class: queue.Ordinary, Source: queue.FromKiosk, Lang: "pl", Place: "kiosk"})
			s.must(queue.CallNext{Desk: desk})
		}
	}
}

func (s *scene) appointmentsAndMail() string {
	return fmt.Sprint(s.Bookings.Bookings, s.Bookings.Outbox)
}

func TestACorrectedDateBringsBackWhatLayAhead(t *testing.T) {
	for name, wrong := range map[string][]string{
		"a day":                   {"24 09:45"},
		"six days":                {"29 09:45"},
		"two weeks":               {"2026-12-07 09:45"},
		"corrected in two steps":  {"2026-12-28 09:45", "2026-12-07 09:45"},
		"two jumps":               {"2026-12-07 09:45", "2027-01-07 09:45"},
		"the longer jump first":   {"2026-12-28 09:45", "2026-12-30 09:45"},
		"the hour, then the date": {"23 11:45", "2026-12-07 11:45"},
		"two jumps, two steps":    {"2026-12-07 09:45", "2027-01-07 09:45", "2026-12-07 09:45"},
	} {
		s := withComingAppointments(t)
		before := s.appointmentsAndMail()
		s.workOn(wrong...)
		s.want(name+": something is hidden", s.appointmentsAndMail() != before, true)
		s.want(name+": keys", len(s.Bookings.Keys()), 4)
		s.until("23 09:46")
		s.want(name, s.appointmentsAndMail(), before)
		s.want(name+": jumps", len(s.Bookings.ClockJumps), 0)
	}
}

func TestAWrongDateMayLastForDays(t *testing.T) {
	s := withComingAppointments(t)
	s.workOn("2026-12-28 09:45", "2026-12-29 12:45")
	s.want("appointments that staff can see", len(s.Bookings.Bookings), 0)
	s.until("24 12:45")
	s.want("coming requests and reminders", []int{len(s.Bookings.WithoutInterpreter(s.now)), len(s.Bookings.Outbox)}, "[3 3]")
}

func TestHiddenAppointmentsAreErasedAfterThreeDaysOfWork(t *testing.T) {
	s := withComingAppointments(t)
	s.workOn("2027-01-07 09:00", "2027-01-08 09:00", "2027-01-09 09:00", "2027-01-10 09:00", "2027-01-11 09:00")
	s.want("keys on the third working day", len(s.Bookings.Keys()), 4)
	s.until("2027-01-12 07:00")
	s.want("keys and jumps after it", []int{len(s.Bookings.Keys()), len(s.Bookings.ClockJumps)}, "[0 0]")
}

func TestHiddenAppointmentsAreErasedAlsoWhereNobodyCalls(t *testing.T) {
	s := withComingAppointments(t)
	s.until("2027-01-07 09:00")
	for range booking.ClockJumpDays {
		s.want("keys", len(s.Bookings.Keys()), 4)
		s.now = s.now.Add(24 * time.Hour)
		s.must(queue.PassTime{})
	}
	s.want("keys in the end", len(s.Bookings.Keys()), 0)
}

func TestOrdinaryDaysOffHideNothing(t *testing.T) {
	closure := func(p *plan.Plan) {
		for i := range 26 {
			p.Hours.Closures = append(p.Hours.Closures, calendar.Closure{Date: date(at("2026-12-16 09:00")).AddDays(i)})
		}
	}
	for name, c := range map[string]struct {
		off, on string
		kept    int
	}{
		"a night":                      {"2026-12-14 15:55", "2026-12-15 07:50", 1},
		"a quiet day and a late start": {"2026-12-14 11:00", "2026-12-15 09:30", 1},
		"a weekend":                    {"2026-12-11 13:00", "2026-12-14 08:20", 1},
		"a look on Sunday":             {"2026-12-11 13:00", "2026-12-13 18:00", 1},
		"a planned closure":            {"2026-12-15 15:55", "2027-01-11 07:50", 0},
	} {
		s := newScene(t, closure)
		s.until("2026-12-11 07:00")
		s.now = min(at(c.off), at("2026-12-15 07:00"))
		s.must(byStaff("a", "id-card", "2026-12-15 10:00"))
		s.switchOn(c.off)
		s.switchOn(c.on)
		s.want("jumps and keys after "+name, []int{len(s.Bookings.ClockJumps), len(s.Bookings.Keys())}, []int{0, c.kept})
	}
}

func TestACheckInErasesTheHiddenCopy(t *testing.T) {
	s := withComingAppointments(t)
	s.workOn("25 09:02")
	s.want("copies", len(s.Bookings.ClockJumps[0].Bookings), 2)
	s.must(booking.Arrive{Code: s.get("b").Code, Ticket: officetest.ID(len(s.log)), Lang: "pl", Place: "kiosk"})
	s.want("copies afterwards", len(s.Bookings.ClockJumps[0].Bookings), 1)
}

func TestAnUpgradeDuringAWrongDateErasesNothing(t *testing.T) {
	s := newScene(t)
	s.level = feature.ErasingAfterDaysOff
	s.must(byStaff("a", "id-card", "24 09:00"))
	s.switchOn("2026-12-07 07:00")
	s.level = feature.ClockJumpsHideBookings
	s.switchOn("2026-12-07 07:01")
	s.want("appointments", len(s.Bookings.Bookings), 1)
}
