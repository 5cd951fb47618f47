package booking_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/plantest"
	"okienko/test/kit/suite"
)

func TestAppointmentsFollowRandomEntries(t *testing.T) {
	suite.Slow(t)
	var withdrawn, timed int
	for seed := range 50 {
		s := newScene(t, withRooms, alsoOffering("tax"), offer(func(o *plan.Offer) { o.Places = 2 }))
		random := rand.New(rand.NewPCG(uint64(seed), 0))
		for step := range 12 {
			what := fmt.Sprintf("seed %d, step %d", seed, step)
			for range 6 {
				s.bookAnyFreeTime(what, random)
			}
			if step == 2 && seed%4 == 0 { // chance seldom leaves appointments undecided
				s.do(queue.SaveEntry{Entry: entry{ID: "ill", What: plan.Away, Who: bothDesks, When: sinceDay(25), WithdrawUntil: november(25)}})
			}

			s.changeAnyEntry(what, random)
			s.checkPlaces(what)
			for day := range s.Queue.Plan.HoursFrom(november(25), 9) {
				alone := s.Queue.Plan.On(day.Date)
				s.want(what+": in a row", []any{day.Service("tax"), day.Appointments("id-card")}, []any{alone.Service("tax"), alone.Appointments("id-card")})
			}

			s.now = s.now.Add(9 * time.Hour)
			s.must(queue.PassTime{})
			s.checkPlaces(what + ", later")
			withdrawn += len(s.Bookings.Displaced(&s.Queue.Plan, s.now))
			if s.Bookings.ReviewAt != 0 {
				timed++
			}
		}
	}
	if withdrawn == 0 || timed == 0 {
		t.Errorf("got %d withdrawn and %d steps with undecided appointments, want some of each", withdrawn, timed)
	}
}

func (s *scene) bookAnyFreeTime(what string, random *rand.Rand) {
	offer := s.Queue.Plan.Appointments[random.IntN(2)]
	day := s.Queue.Plan.On(november(26).AddDays(random.IntN(7)))
	service := offer.Services[0]
	resolved := day.Service(service)
	s.want(what, day.PlannedHours(service), plan.PlannedHours{Open: resolved.Planned, Tickets: resolved.Planned.Within(resolved.TicketLimit)})

	free := s.Bookings.Free(&s.Queue, booking.Search{Service: service}, day.Date, s.now)
	for _, at := range free {
		s.want(what+": a free time has a desk", s.hasPlace(day, booking.Booking{Service: service, At: at, Minutes: offer.Minutes}), true)
	}

	if len(free) > 0 {
		before := s.Bookings.Displaced(&s.Queue.Plan, s.now)
		s.must(booking.BookByStaff{Booking: id(fmt.Sprint(len(s.log))), Service: service, At: free[random.IntN(len(free))]})
		s.want(what+": without a place after a booking", s.withdrawnIDs(), idsOf(before))
	}
}

func (s *scene) changeAnyEntry(what string, random *rand.Rand) {
	p := &s.Queue.Plan
	e := rapid.Custom(func(t *rapid.T) entry { return plantest.AnyEntry(t, p, november(26)) }).Example(random.IntN(1 << 30))
	c := queue.Command(queue.SaveEntry{Entry: e})
	next := p.WithEntry(e)
	if n := len(p.Calendar); n > 0 && random.IntN(3) == 0 {
		e = p.Calendar[random.IntN(n)]
		c, next = queue.RemoveEntry{Entry: e.ID, Version: e.Version}, p.WithoutEntry(e.ID)
	}

	preview := s.Bookings.Displaced(next, s.now)
	answer := s.do(c)
	if answer.Refusal == nil {
		s.want(what+": the preview", idsOf(preview), s.withdrawnIDs())
	}
}

func idsOf(list []booking.Booking) (ids []booking.ID) {
	for _, b := range list {
		ids = append(ids, b.ID)
	}
	return ids
}

func (s *scene) withdrawnIDs() []booking.ID {
	return idsOf(slices.DeleteFunc(slices.Clone(s.Bookings.Bookings), func(b booking.Booking) bool { return !b.Withdrawn || b.At < s.now }))
}

// checkPlaces judges by the resolved day alone: whoever is withdrawn has no place, and everybody else has one, or may yet.
func (s *scene) checkPlaces(what string) {
	for _, b := range s.Bookings.Bookings {
		day := s.Queue.Plan.On(date(b.At))
		isUndecided := !b.Withdrawn && !day.IsCertain() && date(s.now).DaysUntil(day.Date) >= booking.DecideDays
		if b.At < s.now || s.hasPlace(day, b) != b.Withdrawn {
			continue
		}

		mayGetDesk := isUndecided && len(s.desksFor(day, b))+len(s.desksFor(day.Certain(), b)) > 0
		if !mayGetDesk {
			s.t.Fatalf("%s: got %+v, want withdrawn: %t, under %+v", what, b, !b.Withdrawn, s.Queue.Plan.Calendar)
		}
	}
}

// hasPlace reports whether, all through a booking, one more person is served with it than without it.
func (s *scene) hasPlace(day plan.Day, b booking.Booking) bool {
	own := s.desksFor(day, b)
	for at := b.At; at < b.Ends(); at = at.Add(15 * time.Minute) {
		var others [][]int
		for _, other := range s.Bookings.On(day.Date) {
			if other.ID != b.ID && !other.Withdrawn && other.At <= at && at < other.Ends() {
				others = append(others, s.desksFor(day, other))
			}
		}
		if mostServed(append(others, own), nil) == mostServed(others, nil) {
			return false
		}
	}
	return true
}

func (s *scene) desksFor(day plan.Day, b booking.Booking) (desks []int) {
	at, hours := s.Bookings.Zone.Hours(b), day.Appointments(b.Service)
	if b.OutsideOffers {
		hours = hours.Union(day.Bookable(plan.Offer{WhenOpen: true}, b.Service))
	}
	for i, desk := range s.Queue.Plan.Desks {
		if day.DeskHours(&desk, func(d *plan.Desk) bool { return d.Offers(b.Service) }).Within(hours).Holds(at.From, at.To) {
			desks = append(desks, i)
		}
	}
	return desks
}

// mostServed tries every way to give people a desk each.
func mostServed(people [][]int, taken []int) int {
	if len(people) == 0 {
		return 0
	}
	most := mostServed(people[1:], taken)
	for _, desk := range people[0] {
		if !slices.Contains(taken, desk) {
			most = max(most, 1+mostServed(people[1:], append(taken, desk)))
		}
	}
	return most
}
