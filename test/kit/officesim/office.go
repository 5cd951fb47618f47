package officesim

import (
	"fmt"
	"math/rand/v2"
	"time"

	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Office is a simulated office, whose state carries over from day to day.
type Office struct {
	Setting
	State *queue.State // as the rules know it

	bookings     booking.State
	rand         *rand.Rand
	services     []service
	clerkFactors []float64 // multiplier for visit durations, by desk
	date         time.Time // of the next day
	ticketCount  int       // tickets issued so far
}

// service holds a service's true parameters.
type service struct {
	plan.Service
	visits visitDurations
	rate   float64 // mean arrivals per minute
}

// Mean overheads, in minutes.
const (
	walkMinutes    = 0.8  // from the call to the desk
	gapMinutes     = 0.35 // from the end of a visit to the next call
	absenceMinutes = 1.5  // from the call until the clerk gives up
)

// NewOffice generates a random office with no past days.
func NewOffice(seed uint64, s Setting) *Office {
	o := &Office{
		Setting: s,
		State:   &queue.State{Level: s.Level},
		rand:    rand.New(rand.NewPCG(seed, 1)),
		date:    time.Date(2026, time.November, 23, 0, 0, 0, 0, time.UTC),
	}

	p := plan.Plan{
		Revision: 1, Name: plan.Names{PL: "Urząd"}, Zone: "UTC", StatusAddress: "https://queue.example.pl/t/",
		Sites: []plan.Site{{ID: "house", Name: plan.Names{PL: "Ratusz"}}},
		Halls: []plan.Hall{{ID: "hall", Site: "house", Name: plan.Names{PL: "Parter"}}},
	}
	p.Rules.FavouredInARow = s.FavouredInARow
	p.Rules.AssumeArrival = s.AssumeArrival

	for i := range s.Departments {
		o.addDepartment(&p, i)
	}
	if s.WouldBook > 0 {
		o.offerAppointments(&p)
	}
	o.must(queue.AdoptPlan{Plan: p}, queue.At(o.date))
	return o
}

// addDepartment generates a department with its services, desks and clerks.
func (o *Office) addDepartment(p *plan.Plan, i int) {
	id := plan.DepartmentID(fmt.Sprintf("d%d", i))
	letters := string(rune('A' + i))
	p.Departments = append(p.Departments, plan.Department{ID: id, Site: "house", Name: plan.Names{PL: string(id)}})
	p.Series = append(p.Series, plan.Series{Letters: letters, First: 1, Last: 999})

	first := len(o.services)
	for j := range 2 + o.rand.IntN(3) {
		mean := 4 + 12*o.rand.Float64()
		o.services = append(o.services, service{
			visits: visitDurations{shape: shape(o.rand.IntN(int(shapeCount))), mean: mean},
			Service: plan.Service{
				ID:         plan.ServiceID(fmt.Sprintf("%s-%d", id, j)),
				Department: id,
				Name:       plan.Names{PL: "sprawa"},
				Series:     letters,
				// The plan's estimate is up to 30 % off the true mean.
				Minutes: max(2, int(mean*(0.7+0.6*o.rand.Float64())+0.5)),
			},
		})
		p.Services = append(p.Services, o.services[len(o.services)-1].Service)
		p.Menu = []plan.MenuItem{{Service: p.Services[0].ID}} // unused by the simulation
	}

	desks := 2 + o.rand.IntN(3)
	for j := range desks {
		o.addDesk(p, id, o.services[first:], j == 0)
	}
	o.setRates(o.services[first:], float64(desks))
}

// addDesk generates a desk that offers all or most of its department's services.
func (o *Office) addDesk(p *plan.Plan, d plan.DepartmentID, services []service, offersAll bool) {
	n := len(p.Desks)
	desk := plan.Desk{ID: plan.DeskID(fmt.Sprintf("desk%d", n)), Number: n + 1, Department: d, Room: "1", Halls: []plan.HallID{"hall"}}

	omitted := o.rand.IntN(2 * len(services)) // half of the desks omit one service
	for i, s := range services {
		if offersAll || i != omitted {
			desk.Services = append(desk.Services, s.ID)
		}
	}

	p.Desks = append(p.Desks, desk)
	o.clerkFactors = append(o.clerkFactors, logNormal(o.rand, 0.12))
}

// setRates sets the arrival rates of a department's services so that its desks work at the
// configured load. It gives each service a random share of the tickets. The department's rate is
// the load, times the mean number of desks at work, divided by the desk time that a ticket takes.
func (o *Office) setRates(services []service, desks float64) {
	shares := make([]float64, len(services))
	minutesPerTicket := 0.0
	sum := 0.0
	for i := range shares {
		shares[i] = 0.3 + o.rand.Float64()
		sum += shares[i]
	}

	for i, s := range services {
		shares[i] /= sum

		// A ticket takes its visit, or the wait for a resident who does not come, and the
		// overheads.
		minutesPerTicket += shares[i] * (s.visits.mean*(1-o.NoShow) + walkMinutes + gapMinutes + absenceMinutes*o.NoShow)
	}

	// With more than two desks, the last one works only five hours; see [clerk.begin].
	if desks > 2 {
		desks -= float64(openDuration-5*time.Hour) / float64(openDuration)
	}
	working := desks * (1 - float64(dailyBreaks)/float64(openDuration))
	for i := range services {
		services[i].rate = shares[i] * o.Load * working / minutesPerTicket
	}
}

// must applies a command and panics if it is refused.
func (o *Office) must(c queue.Command, at queue.Moment) []queue.Event {
	_, events, refusal := o.State.Apply(c, at)
	if refusal != nil {
		panic(fmt.Sprintf("%#v: %s %v", c, refusal.Code, refusal.Facts))
	}
	return events
}

// Reseed makes the next day's pace, shifts and arrivals depend on the seed alone, so that settings
// can be compared on the same days.
func (o *Office) Reseed(seed uint64) { o.rand = rand.New(rand.NewPCG(seed, 2)) }

// Mean returns a service's true mean visit duration in minutes.
func (o *Office) Mean(id plan.ServiceID) float64 {
	for _, s := range o.services {
		if s.ID == id {
			return s.visits.mean
		}
	}
	return 0
}

// OpenDesks counts the desks that serve a service now.
func (o *Office) OpenDesks(id plan.ServiceID) (n int) {
	for i, d := range o.State.Desks {
		if d.Open() && o.State.Plan.Desks[i].Offers(id) {
			n++
		}
	}
	return n
}
