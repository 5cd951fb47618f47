package booking_test

import (
	"slices"
	"testing"

	"okienko/office/booking"
	"okienko/office/feature"
	"okienko/office/forecast"
	"okienko/office/history"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/stats"
)

func (s *scene) arrive(name string) booking.Arrive {
	return booking.Arrive{Code: s.get(name).Code, Ticket: officetest.ID(len(s.log)), Lang: "pl", Place: "kiosk"}
}

// turnout returns how many appointments the figures count as on time, late and not kept.
func (s *scene) turnout() []int {
	var sum stats.Summary
	if err := sum.Decode(stats.Summarize(history.Of(s.Queue.Today()), warsaw, s.now).Encode()); err != nil {
		s.t.Fatalf("%v", err)
	}
	fold := stats.NewFold(stats.Query{From: sum.Date, To: sum.Date, By: stats.ByService})
	fold.Add(&sum)
	c := fold.Report().Rows[0].Counts
	return []int{c.OnTime, c.Late, c.NoShows}
}

func TestArriving(t *testing.T) {
	for _, c := range []struct {
		when      string
		class     queue.Class
		reference string
	}{
		{"23 07:30", queue.Booked, "23 10:00"},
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

func TestClaimingPriorityCostsNothing(t *testing.T) {
	for _, c := range []struct {
		when               string
		weightBooked       int
		class              queue.Class
		reference, turnout string
	}{
		{"23 09:40", 150, queue.Preferential, "23 09:40", "[1 0 0]"},
		{"23 10:10", 150, queue.Preferential, "23 10:00", "[1 0 0]"},
		{"23 10:11", 150, queue.Preferential, "23 10:11", "[0 1 0]"},
		{"23 08:00", 300, queue.Preferential, "23 08:00", "[1 0 0]"},
		{"23 10:10", 300, queue.Booked, "23 10:00", "[1 0 0]"},
		{"23 10:11", 300, queue.Preferential, "23 10:11", "[0 1 0]"},
	} {
		s := newScene(t, func(p *plan.Plan) { p.Rules.WeightBooked = c.weightBooked })
		s.book("a", "23 10:00")
		s.open()
		s.until(c.when)
		arrive := s.arrive("a")
		arrive.Priority = true
		s.must(arrive)
		ticket, _ := s.Queue.Ticket(arrive.Ticket)
		s.want(c.when, []any{ticket.Class, ticket.Reference, s.turnout()}, []any{c.class, at(c.reference), c.turnout})
	}
}

func TestAnOfflineTicketIsLinkedToItsAppointment(t *testing.T) {
	s := newScene(t)
	for _, when := range []string{"23 09:00", "23 09:30", "23 10:00", "23 10:30"} {
		s.book(when, when)
	}
	s.open()
	s.must(queue.LeaseNumbers{Machine: s.from})
	series, _ := s.Queue.Plan.Service("id-card")
	blocks := s.Queue.BlocksOf(s.from)
	block := blocks[slices.IndexFunc(blocks, func(b queue.Block) bool { return b.Series == series.Series })]
	s.until("23 10:40")
	report := func(name, issued string) booking.Arrive {
		link := s.arrive(name)
		link.Offline, link.Machine = true, s.from
		s.refused(queue.WrongRequest, link) // it never issues a ticket
		s.must(queue.IssueOffline{
			Machine: s.from, Date: s.Queue.Day.Date, Ticket: link.Ticket, Series: block.Series, No: s.Queue.FreeNumbers(block)[0],
			Service: "id-card", Class: queue.Ordinary, Issued: at(issued),
		})
		return link
	}
	for _, c := range [][3]string{{"23 09:00", "23 09:20", "23 09:20"}, {"23 09:30", "23 09:35", "23 09:30"}} {
		link := report(c[0], c[1])
		s.must(link)
		s.refused(booking.ArrivedAlready, link)
		ticket, _ := s.Queue.Ticket(s.get(c[0]).Ticket)
		s.want(c[0], []any{ticket.ID, ticket.Class, ticket.Reference}, []any{link.Ticket, queue.Ordinary, at(c[2])})
		link.Code = s.get("23 10:00").Code
		s.do(link) // a second appointment for one ticket
	}
	early := report("23 10:30", "23 09:50")
	s.level = feature.EarlyCheckIn - 1
	s.refused(booking.TooEarly, early)
	s.level = feature.EarlyCheckIn
	s.must(early)
	s.must(queue.CloseDay{})
	s.want("figures", s.turnout(), "[2 1 1]")
}

func TestAnEarlyCallWithoutContactCostsNoAppointment(t *testing.T) {
	for when, want := range map[string]queue.Phase{"23 08:30": queue.Waiting, "23 10:00": queue.Missed} {
		s := newScene(t)
		s.book("a", "23 10:00")
		s.open()
		s.must(queue.LeaseNumbers{Machine: s.from})
		arrive, block := s.arrive("a"), s.Queue.BlocksOf(s.from)[0]
		arrive.Machine = s.from
		s.must(arrive) // its answer is lost, so the kiosk prints a number of its own
		s.until(when)
		s.must(queue.IssueOffline{
			Machine: s.from, Date: s.Queue.Day.Date, Ticket: arrive.Ticket, Series: block.Series, No: block.From,
			Service: "id-card", Class: queue.Ordinary, Issued: at("23 07:00"), HeldBy: s.from,
		})
		s.must(queue.ReplayCalls{Machine: s.from, Calls: []queue.EmergencyCall{{Ticket: arrive.Ticket, Desk: "d1", At: s.now}}})
		ticket, _ := s.Queue.Ticket(arrive.Ticket)
		s.want(when, ticket.Phase, want)
	}
}

func TestWhoIsTooEarlyIsToldWhenToComeBelowTheLevel(t *testing.T) {
	s := newScene(t)
	s.level = feature.EarlyCheckIn - 1
	s.book("today", "23 10:00")
	s.book("tomorrow", "24 09:00")
	s.until("23 09:29")
	s.want("today", s.refused(booking.TooEarly, s.arrive("today"))["from"], "09:30")
	s.want("tomorrow", s.refused(booking.OtherDay, s.arrive("tomorrow"))["date"], "2026-11-24")
	s.until("23 09:30")
	s.refused(queue.DayIsClosed, s.arrive("today"))
	s.want("kept", s.get("today").Phase, booking.Booked)
}

func TestOnlyAChosenLimitKeepsSomebodyFromCheckingInEarly(t *testing.T) {
	for _, c := range []struct {
		level, minutes int
		from           string // empty if two hours early is allowed
	}{
		{feature.EarlyCheckInLimit, 0, ""}, {feature.EarlyCheckInLimit, 30, ""}, {feature.EarlyCheckInLimit, 120, ""},
		{feature.EarlyCheckInLimit, 15, "10:15"}, {feature.EarlyCheckInLimit, 60, "09:30"}, {feature.EarlyCheckInLimit, plan.None, "10:30"},
		{feature.EarlyCheckIn, 15, ""},
	} {
		s := newScene(t, func(p *plan.Plan) { p.Rules.EarlyMinutes = c.minutes })
		s.level = c.level
		s.book("a", "23 10:30")
		s.open()

		s.until("23 08:30")
		if c.from != "" {
			s.want("check-in opens", s.refused(booking.TooEarly, s.arrive("a"))["from"], c.from)
			s.until("23 " + c.from)
		}

		s.must(s.arrive("a"))
		ticket, _ := s.Queue.Ticket(s.get("a").Ticket)
		s.want("class", ticket.Class, queue.Booked)
	}
}

func TestThirtyMinutesAreALimitIfTheOfficeSaysSo(t *testing.T) {
	s := newScene(t, func(p *plan.Plan) { p.Rules.EarlyMinutes, p.Rules.LimitEarly = 30, true })
	s.level = 18
	s.book("a", "23 10:30")
	s.open()
	s.until("23 09:59")
	s.want("check-in opens", s.refused(booking.TooEarly, s.arrive("a"))["from"], "10:00")
	s.until("23 10:00")
	s.must(s.arrive("a"))
}

func TestATicketForAFarHourIsOrdinaryBelowTheLevel(t *testing.T) {
	s := newScene(t)
	s.level = feature.EarlyCheckIn - 1
	s.open()
	s.until("23 09:29")
	c := queue.IssueTicket{Ticket: officetest.ID(1), Service: "id-card", Class: queue.Booked, Booked: at("23 10:00"), Source: queue.FromKiosk}
	s.must(c)
	ticket, _ := s.Queue.Ticket(c.Ticket)
	s.want("ticket", []any{ticket.Class, ticket.Reference, ticket.CameEarly}, []any{queue.Ordinary, s.now, false})
	s.must(queue.StopService{Service: "id-card"})
	c.Ticket = officetest.ID(2)
	s.refused(queue.ServiceIsStopped, c)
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
	s.want("while open", s.turnout(), "[1 1 0]")
	s.must(queue.CloseDay{})
	s.want("closed", s.turnout(), "[1 1 1]")
	s.open() // it was closed by mistake
	s.must(s.arrive("absent"))
	s.must(queue.CloseDay{})
	s.want("opened again", s.turnout(), "[1 2 0]")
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
		t.Errorf("two coming visits of ten minutes delay a walk-in by %.0f minutes; want at least 10 and at most 35", more)
	}
	if ends("23 09:00") != alone {
		t.Error("somebody who has missed their time is still expected")
	}
}
