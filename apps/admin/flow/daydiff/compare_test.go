package daydiff

import (
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"
	"time"

	"okienko/office/calendar"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/test/kit/suite"
)

// today is a Monday.
var today = calendar.Date{Year: 2026, Month: time.November, Day: 23}

// march returns a day of a month that begins on a Monday.
func march(day int) calendar.Date {
	return calendar.Date{Year: 2027, Month: time.March, Day: 1}.AddDays(day - 1)
}

func between(from, to calendar.TimeOfDay) calendar.Span {
	return calendar.Span{From: from * 60, To: to * 60}
}

type edits = []func(*plan.Plan)

// town works from 8 to 16, Monday to Friday. Passports have shorter hours, and identity cards can be booked at desk 1.
func town(changes ...func(*plan.Plan)) *plan.Plan {
	p := officetest.Plan()
	for day := time.Monday; day <= time.Friday; day++ {
		p.Hours.Week[day] = between(8, 16)
	}
	p.Services[1].Hours = calendar.Week{time.Monday: between(10, 14), time.Wednesday: between(10, 14)}
	p.Appointments = []plan.Offer{{ID: "cards", Services: []plan.ServiceID{"id-card"}, Desks: []plan.DeskID{"d1"}, WhenOpen: true}}
	for _, change := range changes {
		change(&p)
	}
	return &p
}

func week(day time.Weekday, hours calendar.Span) func(*plan.Plan) {
	return func(p *plan.Plan) { p.Hours.Week[day] = hours }
}

func special(hours calendar.Span, days ...int) func(*plan.Plan) {
	return func(p *plan.Plan) {
		for _, day := range days {
			p.Hours.Special = append(p.Hours.Special, calendar.Special{Date: march(day), Hours: hours})
		}
	}
}

func off(days ...int) func(*plan.Plan) {
	return func(p *plan.Plan) {
		for _, day := range days {
			p.Hours.Closures = append(p.Hours.Closures, calendar.Closure{Date: march(day)})
		}
	}
}

func away(desk plan.DeskID, from, to int) func(*plan.Plan) {
	return func(p *plan.Plan) {
		p.Absences = append(p.Absences, plan.Absence{Desk: desk, From: march(from), To: march(to)})
	}
}

func except(service, from, to int, hours calendar.Span) func(*plan.Plan) {
	return func(p *plan.Plan) {
		p.Services[service].Exceptions = append(p.Services[service].Exceptions, plan.Exception{From: march(from), To: march(to), Hours: hours})
	}
}

func cashHelps(p *plan.Plan) {
	p.Departments[2].Helps, p.Desks[3].Room = []plan.Help{{Department: "tax"}}, "7"
}

// said returns a result's lines in English, without ":00" and the year 2027.
func said(r Result) string {
	return strings.NewReplacer(":00", "", ".2027", "", "\u00a0", " ").Replace(strings.Join(r.Lines("en"), "\n"))
}

func TestWhatIsSaid(t *testing.T) {
	var closed calendar.Span
	annex := func(p *plan.Plan) {
		p.Sites = append(p.Sites, plan.Site{ID: "annex", Name: plan.Names{PL: "Filia"}, Hours: p.Hours})
	}
	units := func(p *plan.Plan) {
		p.Units = []plan.Unit{{ID: "library", Name: plan.Names{PL: "Biblioteka"}, Hours: p.Hours}, {ID: "club", Site: "house"}}
	}

	for name, c := range map[string]struct {
		both, next edits // the edits of both plans, and of the next plan only
		want       string
	}{
		"a new name":              {next: edits{func(p *plan.Plan) { p.Services[0].Name.PL = "Dowód" }}},
		"a translated floor":      {edits{func(p *plan.Plan) { p.Desks[2].Floor.PL = "parter" }}, edits{func(p *plan.Plan) { p.Desks[2].Floor.EN = "ground" }}, ""},
		"a Sunday off":            {next: edits{off(7)}},
		"a duty on a day off":     {edits{off(2)}, edits{except(2, 2, 2, between(9, 12))}, ""},
		"one of two desks away":   {next: edits{away("d2", 1, 5)}},
		"days off over a weekend": {nil, edits{off(5, 8, 10)}, "Whole office – closed: 5.03–8.03; Wednesday, 10.03"},
		"a building left out":     {edits{annex, units}, edits{off(2)}, "Ratusz – closed: Tuesday, 2.03"},
		"shorter days":            {nil, edits{special(between(7, 13), 4, 5, 8)}, "Whole office – 7–13 instead of 8–16: 4.03–8.03 (working days)"},
		"two weekdays":            {edits{week(time.Wednesday, closed)}, edits{special(between(7, 13), 2, 4)}, "Whole office – 7–13 instead of 8–16: 2.03–4.03 (Tuesday, Thursday)"},
		"longer Mondays":          {edits{special(between(7, 13), 1, 8)}, edits{week(time.Monday, between(8, 18))}, "Whole office – 8–18 instead of 8–16: every Monday, except on 2 days"},
		"Fridays and a day off":   {nil, edits{week(time.Friday, closed), off(2)}, "Whole office – closed: every Friday; Tuesday, 2.03"},
		"a month's Saturdays":     {nil, edits{special(between(9, 13), 6, 13, 20, 27)}, "Whole office – newly open 9–13: every Saturday, 6.03–27.03"},
		"each second Saturday":    {nil, edits{special(between(9, 13), 6, 20, 34, 48)}, "Whole office – newly open 9–13: 6.03; 20.03; 3.04; 17.04"},
		"a long closure":          {nil, edits{except(2, 1, 61, closed)}, "Podatek – closed: 1.03–30.04"},
		"one beyond the year":     {nil, edits{except(2, 1, 360, closed)}, "Podatek – closed: every Monday–Friday from 1.03"},
		"a removed service":       {nil, edits{officetest.WithoutService("passport")}, "Paszport – closed: every Monday, Wednesday"},
		"leave":                   {nil, edits{away("d1", 1, 12), away("d2", 1, 12)}, "Dowód osobisty; Paszport – closed unless somebody stands in: 1.03–12.03"},
		"the bookable desk away":  {nil, edits{away("d1", 1, 5)}, "Dowód osobisty – no appointments: 1.03–5.03"},
		"a cover elsewhere":       {edits{cashHelps}, edits{away("d3", 1, 5)}, "Podatek – new place (room 7): 1.03–5.03"},
		"another building":        {edits{annex}, edits{func(p *plan.Plan) { p.Departments[1].Site = "annex" }}, "Podatek – new place (room 12, Filia): every Monday–Friday"},
		"a unit":                  {edits{units}, edits{func(p *plan.Plan) { p.Units[0].Hours.Week[time.Sunday] = between(9, 12) }}, "Biblioteka – newly open 9–12: every Sunday"},
		"more than its building": {nil, edits{special(between(8, 14), 2), except(2, 2, 2, between(8, 10))},
			"Whole office – 8–14 instead of 8–16: Tuesday, 2.03\nPodatek – 8–10 instead of 8–16: Tuesday, 2.03"},
		"bookable hours": {nil, edits{func(p *plan.Plan) {
			p.Appointments[0].WhenOpen, p.Appointments[0].Hours[time.Monday] = false, between(7, 12)
		}}, "Dowód osobisty – appointments 8–12: every Monday\nDowód osobisty – no appointments: every Tuesday–Friday"},
		"no holidays": {nil, edits{off(2), func(p *plan.Plan) { p.Hours.Holidays.Own = true }},
			"Whole office – open on public holidays: 24.12.2026–25.12.2026; 1.01; 6.01; 29.03; 3.05; 27.05; 1.11; 11.11\nWhole office – closed: Tuesday, 2.03"},
	} {
		if got := said(Compare(plan.Days{Plan: town(c.both...)}, town(append(c.both, c.next...)...), today)); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestWhatIsLeftOutIsCountedAndHidesNoOtherKind(t *testing.T) {
	next := town(away("d1", 1, 1))
	for n := range 12 {
		off(2 + 14*n)(next)
		special(between(7, calendar.TimeOfDay(9+n)), 3+14*n)(next)
	}
	got := said(Compare(plan.Days{Plan: town()}, next, today))
	for _, want := range []string{"and 2 more days\n", "no appointments", "\nFurther changes: 9"} {
		if !strings.Contains(got, want) || strings.Count(got, "\n") >= maxLines {
			t.Errorf("got %q, want a few lines with %q", got, want)
		}
	}
}

func TestHoursSetByHandStayButAnAbsenceHolds(t *testing.T) {
	present := plan.Days{Plan: town(), Today: plan.Today{Date: march(1), ByHand: true}}
	r := Compare(present, town(week(time.Monday, between(8, 18)), away("d3", 1, 1)), march(1))
	want := "Podatek – closed unless somebody stands in: Monday, 1.03\nWhole office – 8–18 instead of 8–16: every Monday from 8.03"
	if got := said(r); got != want || !r.IsTodaySetByHand {
		t.Errorf("got %q and held: %t, want %q and true", got, r.IsTodaySetByHand, want)
	}
}

func TestADayThatIsResolvedOnceIsRightOnAllItsDates(t *testing.T) {
	suite.EachSeed(t, 40, func(seed uint64) {
		random, p := rand.New(rand.NewPCG(seed, 0)), town(cashHelps)
		for range 20 {
			from, hours, i := random.IntN(40), between(7, calendar.TimeOfDay(9+random.IntN(3))), random.IntN(4)
			to := from + random.IntN(2)*random.IntN(30)
			edits{off(from), special(hours, from), away(p.Desks[i].ID, from, to), except(i, from, to, hours), except(i, from, to, calendar.Span{})}[random.IntN(5)](p)
		}
		for range seed % 4 * 8 {
			entered(randomEntry(random, p))(p)
		}
		y := newYear(plan.Days{Plan: p}, today)
		for _, s := range p.Services {
			for n, got := range y.service(s.ID).days {
				if want := resolve(&y.days[n], s.ID, y.staffingOn(&y.days[n], s.ID)); !reflect.DeepEqual(got, want) {
					t.Fatalf("%s on %s: got %+v, want %+v", s.ID, y.days[n].Date, got, want)
				}
			}
		}
	})
}
