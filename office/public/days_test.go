package public_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
	"okienko/test/kit/property"
)

var businessDate = calendar.Date{Year: 2026, Month: time.November, Day: 23} // a Monday

func inOwnRooms(p *plan.Plan) {
	for day := time.Monday; day <= time.Friday; day++ {
		p.Hours.Week[day] = calendar.Span{From: 8 * 60, To: 16 * 60}
	}
	p.Desks[2].Room, p.Desks[3].Room = "3", "4"
}

func deskAway(desk plan.DeskID, from, to int) plan.Absence {
	return plan.Absence{Desk: desk, From: businessDate.AddDays(from), To: businessDate.AddDays(to)}
}

// daysOnTheWeb returns the days as the web program decodes them.
func (d *day) daysOnTheWeb(zone *time.Location) plan.Days {
	var o public.Office
	var live public.Live
	sent, _ := json.Marshal([]any{public.OfficeOf(d.state), d.live()})
	if err := json.Unmarshal(sent, &[]any{&o, &live}); err != nil {
		d.t.Fatal(err)
	}
	return public.Days(&o, &live, zone)
}

func anyDatedPlan(t *rapid.T) plan.Plan {
	p, number := officetest.Plan(inOwnRooms), func(from, to int) int { return rapid.IntRange(from, to).Draw(t, "number") }
	morning := calendar.Span{From: 9 * 60, To: 13 * 60, Break: calendar.Break{From: 10 * 60, To: 11 * 60}}
	p.Services[number(0, 3)].Hours = calendar.Week{time.Monday: morning, time.Thursday: morning}
	p.Hours.Closures = []calendar.Closure{{Date: businessDate.AddDays(number(1, 9))}, {Date: businessDate.AddDays(-3)}}
	from := businessDate.AddDays(number(-5, 9))
	p.Services[number(0, 3)].Exceptions = []plan.Exception{{From: from, To: from.AddDays(number(0, 5))}}
	if number(0, 1) == 1 {
		p.Departments[1].Helps = []plan.Help{{Department: "civil", After: 10}}
	}
	for i, desk := range p.Desks {
		p.Desks[i].Room = fmt.Sprint(number(1, 3))
		from := number(-6, 6)
		p.Absences = append(p.Absences, deskAway(desk.ID, from, from+number(0, 8)))
	}
	return p
}

func TestThePublicDaysResolveLikeTheWholePlan(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		p, zone := anyDatedPlan(t), time.FixedZone("", 1800*rapid.IntRange(-22, 26).Draw(t, "zone"))
		opening, _ := queue.PlannedDay(&p, businessDate, zone)
		d := &day{t: t, state: office.New(), now: opening.Opens}
		d.must(queue.AdoptPlan{Plan: p}, opening)
		commands := []office.Command{
			queue.TakeDesk{Desk: "d1", Clerk: "Anna"}, queue.TakeDesk{Desk: "d3", Clerk: "Ewa"}, queue.TakeDesk{Desk: "d4", Clerk: "Jan"},
			queue.StopService{Service: "tax"}, queue.StopService{Service: "pay", Until: d.now.Add(6 * time.Hour), Reason: plan.Names{PL: "Awaria"}},
			queue.ChangeHours{Date: opening.Date, Opens: opening.Opens, Closes: opening.Closes.Add(time.Hour)}, queue.CloseDay{},
		}
		for _, c := range rapid.SliceOfN(rapid.SampledFrom(commands), 0, 4).Draw(t, "commands") {
			d.seq, d.now = d.seq+1, d.now.Add(20*time.Second)
			d.state.Apply(office.Envelope{At: d.now, Origin: "test", Client: "test", Seq: d.seq, Level: office.Level, Command: c})
		}
		shown, whole := d.daysOnTheWeb(zone), d.state.Queue.Days(d.now, zone)
		for n := range 16 {
			got, want := shown.On(businessDate.AddDays(n)), whole.On(businessDate.AddDays(n))
			if got.Site("house") != want.Site("house") {
				t.Fatalf("on %s the building has %+v, want %+v", got.Date, got.Site("house"), want.Site("house"))
			}
			for _, s := range p.Services {
				a, b := got.Service(s.ID), want.Service(s.ID)
				if !b.Planned.Valid() { // the public does not learn of an absence on such a day
					a.Why = b.Why
				}
				if a != b || b.Hours.Valid() && got.Place(s.ID) != want.Place(s.ID) {
					t.Fatalf("on %s, %s has %+v in %+v, want %+v in %+v", got.Date, s.ID, a, got.Place(s.ID), b, want.Place(s.ID))
				}
			}
		}
	})
}

func TestOnlyAnAbsenceThatResidentsNoticeIsPublic(t *testing.T) {
	type list = []plan.Absence
	for name, c := range map[string]struct{ given, want list }{
		"a colleague stays":     {list{deskAway("d1", 0, 9)}, nil},
		"it has ended":          {list{deskAway("d3", -9, -1)}, nil},
		"a weekend":             {list{deskAway("d3", 5, 6)}, nil},
		"it closes":             {list{deskAway("d3", -3, 6), deskAway("d1", 1, 2)}, list{deskAway("3", 0, 4)}},
		"it moves":              {list{deskAway("d4", 1, 2)}, list{deskAway("4", 1, 2)}},
		"two overlap for a day": {list{deskAway("d1", 0, 2), deskAway("d2", 2, 4)}, list{deskAway("1", 2, 2), deskAway("2", 2, 2)}},
	} {
		d := open(t, nil, inOwnRooms, func(p *plan.Plan) { p.Absences = c.given })
		d.must(queue.TakeDesk{Desk: "d1", Clerk: "Anna"})
		if got := d.daysOnTheWeb(time.UTC); !slices.Equal(got.Plan.Absences, c.want) || got.Today.Present != nil {
			t.Errorf("%s: got %v with %v present, want %v alone", name, got.Plan.Absences, got.Today.Present, c.want)
		}
	}
}

func TestThePublicPlanHoldsNothingOfStaffOrThePast(t *testing.T) {
	d, past := open(t, nil, inOwnRooms), businessDate.AddDays(-40)
	p := &d.state.Queue.Plan
	p.People, p.Roles = []plan.Person{{ID: "secret"}}, []plan.Role{{ID: "secret"}}
	p.Desks[0].ID, p.Desks[0].Spoken, p.Desks[0].Weights = "secret", plan.Names{PL: "secret"}, []plan.Weight{{Service: "id-card", Percent: 200}}
	p.Hours.Closures, p.Services[0].Exceptions = []calendar.Closure{{Date: past}}, []plan.Exception{{From: past, To: past}}
	sent, _ := json.Marshal(public.OfficeOf(d.state).Days)
	for _, private := range []string{"secret", "weights", "quota", past.String()} {
		if strings.Contains(string(sent), private) {
			t.Errorf("the view has %q: %s", private, sent)
		}
	}
}
