package booking_test

import (
	"testing"

	"okienko/office/booking"
	"okienko/office/figures"
	"okienko/office/forecast"
	"okienko/office/history"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
)

func (s *scene) arrive(name string) booking.Arrive {
	return booking.Arrive{Code: s.get(name).Code, Ticket: officetest.ID(len(s.log)), Lang: "pl", Place: "kiosk"}
}

func TestArriving(t *testing.T) {
	for _, c := range []struct {
		when      string
		class     queue.Class
		reference string
	}{
		{"23 09:30", queue.Booked, "23 10:00"},
		{"23 10:10", queue.Booked, "23 10:00"},
		{"23 10:11", queue.Ordinary, "23 10:11"},
		{"23 16:05", queue.Ordinary, "23 16:05"}, // the kiosk issues no more
	} {
		s := newScene(t)
		s.book("a", "23 10:00")
		s.open()
		s.until(c.when)
		s.must(s.arrive("a"))
		ticket, _ := s.Queue.Ticket(s.get("a").Ticket)
		s.want(c.when, []any{ticket.Class, ticket.Reference, ticket.Source}, []any{c.class, at(c.reference), queue.FromBooking})
		s.want("second scan", s.refused(booking.ArrivedAlready, s.arrive("a"))["number"], "A001")
	}
}

func TestWhoIsTooEarlyIsToldWhenToCome(t *testing.T) {
	s := newScene(t)
	s.book("today", "23 10:00")
	s.book("tomorrow", "24 09:00")
	s.until("23 09:29")
	s.want("today", s.refused(booking.TooEarly, s.arrive("today"))["from"], "09:30")
	s.want("tomorrow", s.refused(booking.OtherDay, s.arrive("tomorrow"))["date"], "2026-11-24")
	s.until("23 09:30")
	s.refused(queue.DayIsClosed, s.arrive("today"))
	s.want("kept", s.get("today").Phase, booking.Booked)
}

func TestFiguresCountWhoCameAndWhoDidNot(t *testing.T) {
	s := newScene(t)
	s.book("on time", "23 09:00")
	s.book("late", "23 09:30")
	s.open()
	s.book("absent", "23 10:00")
	s.book("cancelled", "23 10:30")
	s.must(booking.Cancel{Booking: id("cancelled")})
	s.until("23 08:55")
	s.must(s.arrive("on time"))
	s.until("23 11:00")
	s.must(s.arrive("late"))
	turnout := func() []int {
		var sum figures.Summary
		if err := sum.Decode(figures.Summarize(history.Of(s.Queue.Today()), warsaw, s.now).Encode()); err != nil {
			t.Fatal(err)
		}
		fold := figures.NewFold(figures.Question{From: sum.Date, To: sum.Date, By: figures.ByService})
		fold.Add(&sum)
		c := fold.Report().Rows[0].Counts
		return []int{c.OnTime, c.Late, c.NoShows}
	}
	s.want("while open", turnout(), "[1 1 0]")
	s.must(queue.CloseDay{})
	s.want("closed", turnout(), "[1 1 1]")
	s.open() // it was closed by mistake
	s.must(s.arrive("absent"))
	s.must(queue.CloseDay{})
	s.want("opened again", turnout(), "[1 2 0]")
}

func TestTheForecastKnowsWhoIsComing(t *testing.T) {
	ends := func(booked ...string) queue.Moment {
		s := newScene(t, offer(func(o *plan.Offer) { o.Minutes, o.WalkIn = 10, plan.None }))
		for _, when := range booked {
			s.book(when, when)
		}
		s.open()
		s.until("23 09:29")
		s.must(queue.TakeDesk{Desk: "d1", Clerk: "Anna"})
		for i := range 3 {
			s.must(queue.IssueTicket{Ticket: officetest.ID(i + 1), Service: "id-card", Class: queue.Ordinary, Source: queue.FromKiosk})
		}
		f := forecast.Of(&s.Queue, s.now)
		v, _ := f.Service("id-card")
		return v.Ordinary.Ends
	}
	alone := ends()
	if more := ends("23 09:30", "23 09:40").Since(alone).Minutes(); more < 10 || more > 35 {
		t.Errorf("two coming visits of ten minutes delay a walk-in by %.0f minutes", more)
	}
	if ends("23 09:00") != alone {
		t.Error("somebody who has missed their time is still expected")
	}
}
