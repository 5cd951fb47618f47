// Package quirksim simulates offices whose people behave in ways that the product's models do not
// know: idle desks are slow to answer, clerks choose tickets, hurry under load and slip away when it
// is quiet, and residents give up, or stay away from a long queue. They send commands to a real
// office.State, so the cut-off applies and each day leaves its file.
//
//	o := quirksim.New(seed, quirksim.Setting{Departments: 2, Load: 0.9})
//	o.Adopt(changed)  // optional
//	day := o.Day(quirksim.Hooks{})
//
// The same seed and setting bring the same residents with the same matters on each date, whatever the
// plan and the staffing. So two offices made alike show what a change really does.
package quirksim

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"time"

	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Setting describes the kind of office.
type Setting struct {
	Departments int
	Load        float64 // mean demand as a share of the clerks' time; departments differ by up to 0.15
	SpareDesks  int     // desks in each department that nobody takes, unless Hooks say so
	Booking     bool    // each department offers one appointment at a time
}

// Quirks are the habits of an office's people.
type Quirks struct {
	NoticeMinutes   float64 // mean minutes until an idle desk notices a newcomer
	PicksQuickest   float64 // share of calls that pick the quickest matter by hand
	Hurry           float64 // share by which visits shorten when six wait for each desk
	SlipsAway       float64 // share of visits followed by unannounced other work, while few wait
	ForeignSlowdown float64 // share by which another department's matters take longer
	Patience        float64 // mean minutes until a resident gives up
	Flexible        float64 // share of residents who come at another time if theirs is closed
	Bookers         float64 // share who book if they find a place within two hours of their time
}

// Office is a simulated office. It is open from eight to four, Monday to Friday, in UTC.
type Office struct {
	State  *office.State
	Quirks Quirks // may be changed between days

	seed     uint64
	date     calendar.Date
	services []service
	spare    []plan.DeskID // desks that usually stay closed
	sent     uint64        // commands so far
}

// service holds a service's true parameters.
type service struct {
	plan.Service
	mean, spread float64 // of a visit, in minutes; its coefficient of variation
	daily        float64 // mean number of residents
}

// New generates an office with no past days.
func New(seed uint64, s Setting) *Office {
	o := &Office{State: office.New(), seed: seed, date: calendar.Date{Year: 2027, Month: time.January, Day: 11}}
	r := o.random("office")
	o.Quirks = Quirks{
		NoticeMinutes:   between(r, 0.3, 3),
		PicksQuickest:   between(r, 0, 0.3),
		Hurry:           between(r, 0, 0.2),
		SlipsAway:       between(r, 0, 0.15),
		ForeignSlowdown: between(r, 0, 0.25),
		Patience:        between(r, 70, 180),
		Flexible:        between(r, 0.55, 0.95),
		Bookers:         between(r, 0.3, 0.7),
	}

	p := plan.Plan{
		Name: plan.Names{PL: "Urząd"}, Zone: "UTC", StatusAddress: "https://queue.example.pl/t/",
		Sites: []plan.Site{{ID: "house", Name: plan.Names{PL: "Ratusz"}}},
		Halls: []plan.Hall{{ID: "hall", Site: "house", Name: plan.Names{PL: "Parter"}}},
	}
	for weekday := time.Monday; weekday <= time.Friday; weekday++ {
		p.Hours.Week[weekday] = calendar.Span{From: 8 * 60, To: 16 * 60}
	}

	for i := range s.Departments {
		o.addDepartment(&p, i, s, r)
	}
	p.Menu = []plan.MenuItem{{Service: p.Services[0].ID}}

	o.Adopt(p)
	o.must(booking.SetZone{Zone: booking.ZoneOf(time.UTC, o.midnight())}, o.midnight())
	return o
}

// addDepartment generates a department of two to four services and two to five staffed desks.
func (o *Office) addDepartment(p *plan.Plan, i int, s Setting, r *rand.Rand) {
	id := plan.DepartmentID(fmt.Sprintf("d%d", i))
	letters := string([]byte{byte('A' + i/26), byte('A' + i%26)})
	p.Departments = append(p.Departments, plan.Department{ID: id, Site: "house", Name: plan.Names{PL: string(id)}})
	p.Series = append(p.Series, plan.Series{Letters: letters, First: 1, Last: 999})

	var ids []plan.ServiceID
	var work float64
	first := len(o.services)
	for j := range 2 + r.IntN(3) {
		svc := service{mean: between(r, 5, 16), spread: between(r, 0.4, 1), daily: between(r, 0.3, 1.3)}
		svc.Service = plan.Service{
			ID: plan.ServiceID(fmt.Sprintf("%s-%d", id, j)), Department: id, Name: plan.Names{PL: "sprawa"}, Series: letters,
			Minutes: int(svc.mean*between(r, 0.7, 1.3) + 0.5),
		}
		o.services = append(o.services, svc)
		p.Services = append(p.Services, svc.Service)
		ids = append(ids, svc.ID)
		work += svc.daily * (svc.mean + walkMinutes + gapMinutes)
	}

	desks := 2 + r.IntN(4)
	for j := range desks + s.SpareDesks {
		n := len(p.Desks)
		d := plan.Desk{ID: plan.DeskID(fmt.Sprintf("desk%d", n)), Number: n + 1, Department: id, Room: "1", Halls: []plan.HallID{"hall"}}
		d.Services = slices.Clone(ids)

		// The first two desks offer every service. Half of the other staffed desks omit one.
		omit := r.IntN(2 * len(ids))
		if j >= desks {
			o.spare = append(o.spare, d.ID)
		} else if j > 1 && omit < len(ids) {
			d.Services = slices.Delete(d.Services, omit, omit+1)
		}
		p.Desks = append(p.Desks, d)
	}

	// Scale the demand so that it takes the given share of the clerks' time: eight hours less the
	// pauses.
	load := s.Load + between(r, -0.15, 0.15)
	for j := first; j < len(o.services); j++ {
		o.services[j].daily *= load * float64(desks) * (8*60 - 45) / work
	}

	if s.Booking {
		p.Appointments = append(p.Appointments, plan.Offer{ID: plan.OfferID(id), Services: ids, Hours: p.Hours.Week, Minutes: 30})
	}
}

// Plan returns a copy of the office's plan, whose lists can be changed.
func (o *Office) Plan() plan.Plan {
	p := o.State.Queue.Plan
	p.Departments = slices.Clone(p.Departments)
	p.Services = slices.Clone(p.Services)
	p.Desks = slices.Clone(p.Desks)
	p.Appointments = slices.Clone(p.Appointments)
	for i := range p.Desks {
		p.Desks[i].Services = slices.Clone(p.Desks[i].Services)
	}
	return p
}

// Adopt replaces the plan between two days. A desk that it adds gets a clerk.
func (o *Office) Adopt(p plan.Plan) {
	p.Revision = o.State.Queue.Plan.Revision + 1
	o.must(queue.AdoptPlan{Plan: p}, o.midnight())
}

// Date returns the date of the next day, or of the one that is running.
func (o *Office) Date() calendar.Date { return o.date }

// Spare reports whether a desk usually stays closed.
func (o *Office) Spare(id plan.DeskID) bool { return slices.Contains(o.spare, id) }

// Do applies a command as a window would send it.
func (o *Office) Do(c office.Command, at queue.Moment) office.Answer {
	o.sent++
	return o.State.Apply(office.Envelope{At: at, Client: "quirksim", Seq: o.sent, Level: office.Level, Command: c}).Answer
}

func (o *Office) must(c office.Command, at queue.Moment) {
	if r := o.Do(c, at).Refusal; r != nil {
		panic(fmt.Sprintf("%s: %s %v", c.Kind(), r.Code, r.Facts))
	}
}

func (o *Office) midnight() queue.Moment {
	return queue.At(time.Date(o.date.Year, o.date.Month, o.date.Day, 0, 0, 0, 0, time.UTC))
}

// random returns a generator that depends only on the office's seed and on key, so that drawing for one thing changes
// no other.
func (o *Office) random(key ...any) *rand.Rand {
	h := uint64(14695981039346656037) // FNV-1a
	for _, b := range fmt.Appendln(nil, key...) {
		h = (h ^ uint64(b)) * 1099511628211
	}
	return rand.New(rand.NewPCG(o.seed, h))
}

func between(r *rand.Rand, low, high float64) float64 { return low + (high-low)*r.Float64() }

// logNormal returns a factor with mean 1 and the given coefficient of variation.
func logNormal(r *rand.Rand, variation float64) float64 {
	v := math.Log(1 + variation*variation)
	return math.Exp(math.Sqrt(v)*r.NormFloat64() - v/2)
}

func minutes(n float64) time.Duration { return time.Duration(n * float64(time.Minute)) }
