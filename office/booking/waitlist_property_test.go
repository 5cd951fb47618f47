package booking_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"testing"

	"pgregory.net/rapid"

	"okienko/office/booking"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/test/kit/plantest"
	"okienko/test/kit/suite"
)

// The waiting list skips the teams and days that a change leaves alone, and remembers what it has
// found. It must still propose exactly what a search of the whole calendar would.
func TestNewPlacesAreThoseOfASearchOfTheWholeCalendar(t *testing.T) {
	suite.Slow(t)
	withProposals := 0
	for seed := range 40 {
		random := rand.New(rand.NewPCG(uint64(seed), 0))
		s := newScene(t, func(p *plan.Plan) { offerEverything(p, random) }).withMail()
		s.fillWaitingList(random)

		for step := range 12 {
			previous := s.Queue.Plan
			s.Queue.Plan = changedAtRandom(previous, random)
			got, want := officetest.Copy(s.State), officetest.Copy(s.State)
			got.Bookings.ProposeNewPlaces(&got.Queue, &previous)
			want.Bookings.ProposeNewPlacesNaively(&want.Queue, &previous)

			if !reflect.DeepEqual(got.Bookings, want.Bookings) {
				t.Fatalf("seed %d, step %d: got the bookings\n%+v\nwant\n%+v", seed, step, got.Bookings.Bookings, want.Bookings.Bookings)
			}
			if len(got.Bookings.Bookings) > len(s.Bookings.Bookings) {
				withProposals++
			}
		}
	}
	if withProposals < 40 {
		t.Errorf("only %d changes have led to proposals", withProposals)
	}
}

// offerEverything gives each department an offer. Taxes and the cash desk may share a desk.
func offerEverything(p *plan.Plan, random *rand.Rand) {
	p.Appointments = nil
	for i, services := range [][]plan.ServiceID{{"id-card", "passport"}, {"tax"}, {"pay"}} {
		p.Appointments = append(p.Appointments, plan.Offer{
			ID: plan.OfferID(fmt.Sprint("offer-", i)), Services: services, Hours: weekdays("09:00-11:00"), Minutes: 30, Horizon: 9, WalkIn: plan.None,
		})
	}
	if random.IntN(2) == 0 {
		p.Desks[2].Services = []plan.ServiceID{"tax"}
	}
}

// fillWaitingList books most times. The holders of the later days wait for earlier ones.
func (s *scene) fillWaitingList(random *rand.Rand) {
	for n := range 70 {
		search := booking.Search{Service: s.Queue.Plan.Services[random.IntN(4)].ID, People: random.IntN(3), ByStaff: booking.ByStaff}
		if search.Service == "id-card" && random.IntN(4) == 0 {
			search.Also = booking.AlsoOf("passport")
		}
		day := random.IntN(10)
		free := s.Bookings.Free(&s.Queue, search, november(23).AddDays(day), s.now)
		if len(free) == 0 {
			continue
		}

		name := fmt.Sprint("holder ", n)
		s.must(booking.BookByStaff{
			Booking: id(name), Service: search.Service, Also: search.Also, People: search.People,
			At: free[random.IntN(len(free))], Contact: contact(name),
		})
		if day > 3 {
			s.must(booking.WaitForEarlier{Booking: id(name), Wanted: true})
		}
	}
}

// changedAtRandom returns a plan with another entry, without one, or with another setting.
func changedAtRandom(p plan.Plan, random *rand.Rand) plan.Plan {
	p = edit.Clone(p)
	offer := &p.Appointments[random.IntN(len(p.Appointments))]
	hours := weekdays([]string{"08:00-16:00", "09:00-10:00", "09:30-12:00"}[random.IntN(3)])

	switch kind := random.IntN(14); {
	case kind == 0:
		offer.Places = 1 + random.IntN(2)
	case kind == 1:
		offer.Hours = hours
	case kind == 2:
		p.Hours.Week = hours
	case kind == 3:
		p.Services[random.IntN(len(p.Services))].Hours = hours
	case kind == 4:
		p.Departments[random.IntN(len(p.Departments))].Hours = hours
	case kind == 5:
		p.Desks[random.IntN(len(p.Desks))].Services = offer.Services
	case kind < 10 && len(p.Calendar) > 0:
		return *p.WithoutEntry(p.Calendar[random.IntN(len(p.Calendar))].ID)
	default:
		anyEntry := rapid.Custom(func(t *rapid.T) entry { return plantest.AnyEntry(t, &p, november(26)) })
		return *p.WithEntry(anyEntry.Example(random.IntN(1 << 30)))
	}
	return p
}
