package booking_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

func TestSearcherFindsTheFirstOfTheFreeTimes(t *testing.T) {
	counts := make(map[bool]int) // of the days with and without a free time
	for seed := range 40 {
		random := rand.New(rand.NewPCG(uint64(seed), 0))
		s := newScene(t, func(p *plan.Plan) {
			offerEverything(p, random)
			earlier := p.Appointments[0] // listed last, although its times come first
			earlier.ID = "earlier"
			earlier.Hours = weekdays("08:30-09:00")
			p.Appointments = append(p.Appointments, earlier)
		}).withMail()
		s.fillWaitingList(random)
		for range 3 {
			s.Queue.Plan = changedAtRandom(s.Queue.Plan, random)
		}

		searcher := s.Bookings.NewSearcher(&s.Queue, booking.ByStaff, s.now)
		for day := range 10 {
			date := november(23).AddDays(day)
			for _, service := range s.Queue.Plan.Services {
				var want queue.Moment
				search := booking.Search{Service: service.ID, ByStaff: booking.ByStaff}
				if free := s.Bookings.Free(&s.Queue, search, date, s.now); len(free) > 0 {
					want = free[0]
				}

				got, found := searcher.First(service.ID, date)
				if got != want || found != (want != 0) {
					t.Fatalf("seed %d, %s on %s: got %v, %t, want %v", seed, service.ID, date, got, found, want)
				}
				counts[found]++
			}
		}
	}
	if counts[true] < 100 || counts[false] < 100 {
		t.Errorf("got %v days with and without a free time, want many of each", counts)
	}
}

func TestServicesShareFreeTimesOnlyIfTheyAreBookedAlike(t *testing.T) {
	for seed := range 60 {
		random := rand.New(rand.NewPCG(uint64(seed), 0))
		s := newScene(t, func(p *plan.Plan) {
			offerEverything(p, random)
			for i := range 2 { // the first department's two services begin alike
				p.Desks[i].Services = p.Appointments[0].Services
			}
		}).withMail()
		s.fillWaitingList(random)

		p := &s.Queue.Plan
		switch seed % 5 {
		case 0:
			p.Desks[0].Services = p.Desks[0].Services[:1]
			p.Appointments[0].Places = 2
		case 1:
			p.Appointments[0].Services = p.Appointments[0].Services[:1]
		case 2:
			s.must(queue.OpenDay{Date: november(23).String(), Opens: at("23 08:00"), Closes: at("23 16:00")})
			s.must(queue.StopService{Service: "id-card"})
		}
		for range 3 {
			*p = changedAtRandom(*p, random)
		}

		searcher := s.Bookings.NewSearcher(&s.Queue, booking.ByStaff, s.now)
		for day := range 10 {
			date := november(23).AddDays(day)
			for _, service := range p.Services {
				search := booking.Search{Service: service.ID, ByStaff: booking.ByStaff}
				got, want := searcher.Free(search, date), s.Bookings.Free(&s.Queue, search, date, s.now)
				if !slices.Equal(got, want) {
					t.Fatalf("seed %d, %s on %s: got %v, want %v", seed, service.ID, date, got, want)
				}
			}
		}
	}
}
