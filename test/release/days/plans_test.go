package days

// The release compiles this file too, so it uses only what that had.

import (
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"
	_ "time/tzdata"

	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

const (
	seeds  = 400
	length = 14 // days
)

// firstDay is the Monday before Easter, when the clocks also change.
var firstDay = calendar.Date{Year: 2027, Month: time.March, Day: 22}

type dice struct{ *rand.PCG }

func (d dice) below(n int) int     { return int(d.Uint64() % uint64(n)) }
func (d dice) date() calendar.Date { return firstDay.AddDays(d.below(length)) }

func (d dice) hours() calendar.Span {
	s := calendar.Span{From: calendar.TimeOfDay(420 + 30*d.below(7)), To: calendar.TimeOfDay(810 + 30*d.below(9))}
	switch d.below(10) {
	case 0, 1, 2:
		s.Break = calendar.Break{From: calendar.TimeOfDay(690 + 30*d.below(2)), To: calendar.TimeOfDay(750 + 30*d.below(2))}
	case 3:
		s.To = 720
	case 4:
		s.From = 780
	case 5:
		if d.below(4) == 0 {
			s.Break = calendar.Break{From: 630, To: 660}
		}
	}
	return s
}

func (d dice) week() (w calendar.Week) {
	for day := range w {
		if isWeekend := day%6 == 0; isWeekend == (d.below(8) == 0) {
			w[day] = d.hours()
		}
	}
	return w
}

func (d dice) calendar() calendar.Calendar {
	c := calendar.Calendar{Week: d.week()}
	for n := range length {
		if d.below(10) == 0 {
			c.Closures = append(c.Closures, calendar.Closure{Date: firstDay.AddDays(n), Reason: "Remont"})
		}
		if d.below(5) == 0 {
			c.Special = append(c.Special, calendar.Special{Date: firstDay.AddDays(n), Hours: d.hours(), Reason: "Dyżur"})
		}
	}
	return c
}

func maybe[T any](d dice, draw func() T) (v T) {
	if d.below(2) == 0 {
		return draw()
	}
	return v
}

var name = plan.Names{PL: "Nazwa"}

func (d dice) plan() plan.Plan {
	p := plan.Plan{Revision: 1, Name: name, Zone: "Europe/Warsaw", StatusAddress: "https://queue.example/t/", Hours: d.calendar(), Series: []plan.Series{{Letters: "A", First: 1, Last: 999}}}
	if d.below(5) == 0 {
		p.Hours.Holidays = calendar.HolidayList{Own: true, Days: []calendar.Closure{{Date: d.date(), Reason: "Święto"}}}
	}
	for n := range 1 + d.below(3) {
		id := fmt.Sprint("part-", n)
		site := plan.SiteID(id)
		p.Sites = append(p.Sites, plan.Site{ID: site, Name: name, Hours: maybe(d, d.calendar)})
		p.Halls = append(p.Halls, plan.Hall{ID: plan.HallID(id), Site: site, Name: name})
		p.Departments = append(p.Departments, plan.Department{ID: plan.DepartmentID(id), Site: site, Name: name})
		p.Units = append(p.Units, plan.Unit{ID: plan.UnitID(id), Name: name, Site: maybe(d, func() plan.SiteID { return site }), Hours: maybe(d, d.calendar)})
		var services []plan.ServiceID
		for range 1 + d.below(2) {
			services = append(services, d.addService(&p, plan.DepartmentID(id)))
			d.addDesk(&p, plan.Desk{Department: plan.DepartmentID(id), Services: services, Halls: []plan.HallID{plan.HallID(id)}})
		}
		offer := plan.Offer{ID: plan.OfferID(id), Services: services, Minutes: 20 + 5*d.below(6), Hours: maybe(d, d.week), WalkIn: 25 * d.below(3)}
		offer.WhenOpen = offer.Hours == calendar.Week{}
		p.Appointments = append(p.Appointments, offer)
	}
	return p
}

func (d dice) addService(p *plan.Plan, in plan.DepartmentID) plan.ServiceID {
	s := plan.Service{ID: plan.ServiceID(fmt.Sprint("service-", len(p.Services))), Department: in, Name: name, Series: "A", Minutes: 10, Hours: maybe(d, d.week)}
	for range d.below(4) {
		from := d.date()
		s.Exceptions = append(s.Exceptions, plan.Exception{From: from, To: from.AddDays(d.below(2) * d.below(9)), Hours: maybe(d, d.hours)})
	}
	p.Services, p.Menu = append(p.Services, s), append(p.Menu, plan.MenuItem{Service: s.ID})
	return s.ID
}

func (d dice) addDesk(p *plan.Plan, desk plan.Desk) {
	desk.Number = len(p.Desks) + 1
	desk.ID = plan.DeskID(fmt.Sprint("desk-", desk.Number))
	p.Desks = append(p.Desks, desk)
	if from := d.date(); d.below(2) == 0 {
		p.Absences = append(p.Absences, plan.Absence{Desk: desk.ID, From: from, To: from.AddDays(d.below(5))})
	}
}

func planOf(seed int) plan.Plan { return dice{rand.NewPCG(uint64(seed), 1)}.plan() }

// describe lists a plan's business days, and each service's hours and free times. The two releases ask differently
// for the days of buildings and units.
func describe(t *testing.T, p plan.Plan, places func(*plan.Plan, int, calendar.Date) (site, unit calendar.Day)) string {
	zone, _ := time.LoadLocation(p.Zone)
	now := queue.At(time.Date(firstDay.Year, firstDay.Month, firstDay.Day-1, 12, 0, 0, 0, zone))
	var q queue.State
	if _, _, refusal := q.Apply(queue.AdoptPlan{Plan: p}, now); refusal != nil || q.Plan.Revision != 1 {
		t.Fatalf("the plan was not adopted: %v", refusal)
	}
	diary := booking.State{Zone: booking.ZoneOf(zone, now)}
	var text strings.Builder
	for n := range length {
		date := firstDay.AddDays(n)
		day, opens := queue.PlannedDay(&q.Plan, date, zone)
		fmt.Fprintln(&text, date, opens, day.Opens, day.Closes, day.Break)
		for _, own := range day.Hours {
			fmt.Fprintln(&text, date, own.Service, own.Opens, own.Closes, own.Break)
		}
		for i := range p.Sites {
			site, unit := places(&q.Plan, i, date)
			fmt.Fprintln(&text, date, p.Sites[i].ID, site.Hours, site.Why, site.Reason, unit.Hours, unit.Why, unit.Reason)
		}
		for _, s := range p.Services {
			free := diary.Free(&q, booking.Search{Service: s.ID}, date, now)
			fmt.Fprintln(&text, date, s.ID, queue.PlannedSpan(&q.Plan, s, date), queue.AbsentOn(&q.Plan, s.ID, date), free)
		}
	}
	return text.String()
}

func digest(text string) string { return fmt.Sprintf("%.6x", sha256.Sum256([]byte(text))) }
