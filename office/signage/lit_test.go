package signage_test

import (
	"testing"
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

func TestAScreenIsLitAroundItsOpeningHours(t *testing.T) {
	mondays := func(from, to calendar.TimeOfDay) calendar.Calendar {
		return calendar.Calendar{Week: calendar.Week{time.Monday: {From: from * 60, To: to * 60}}}
	}
	p := plan.Plan{
		Hours: mondays(8, 16), Sites: []plan.Site{{ID: "main"}, {ID: "annex", Hours: mondays(10, 18)}},
		Units: []plan.Unit{{ID: "library", Hours: mondays(12, 20)}},
	}
	p.Units[0].Hours.Closures = []calendar.Closure{{Date: calendar.Date{Year: 2026, Month: time.November, Day: 23}}}
	for want, s := range map[string]signage.Settings{"07:30 17:00 ": {Site: "main"}, "07:30 19:00 ": {}, "11:30 21:00 ": {Unit: "library"}} {
		s.WhenOpen = true
		q := signage.Query{Screen: signage.Screen{Settings: s}, At: queue.At(time.Date(2026, 11, 22, 12, 0, 0, 0, time.UTC)), Zone: time.UTC, Plan: &p}
		got, wasDark := "", true
		for end := q.At.Add(72 * time.Hour); q.At < end; {
			showing := new(signage.State).What(q)
			if isDark := showing.Reason == signage.Dark; isDark != wasDark {
				got, wasDark = got+q.At.Time().UTC().Format("15:04 "), isDark
			}
			q.At = showing.Until
		}
		if got != want {
			t.Errorf("%+v is switched at %q, want %q", s, got, want)
		}
	}
}

func TestANoticeClosesAUnitAndLeavesItsScreenLit(t *testing.T) {
	usual, monday := calendar.Span{From: 8 * 60, To: 16 * 60}, calendar.Date{Year: 2026, Month: time.November, Day: 23}
	q := queue.State{Plan: plan.Plan{
		Hours: calendar.Calendar{Week: calendar.Week{{}, usual, usual, usual}}, Sites: []plan.Site{{ID: "main"}}, Units: []plan.Unit{{ID: "library", Site: "main"}},
	}}
	noon := queue.At(time.Date(2026, 11, 23, 12, 0, 0, 0, time.UTC))
	var item signage.Item
	item.Unit, item.Live = "library", &signage.Edition{Content: signage.Content{Closes: true, At: noon, Until: noon.Add(36 * time.Hour)}}
	s := signage.State{Items: []signage.Item{item}}
	days := s.Days(&q, time.UTC)
	for i, want := range []calendar.Span{{From: 8 * 60, To: 12 * 60}, {}, usual} {
		date := monday.AddDays(i)
		if got := days.On(date).Unit("library").Hours; got != want {
			t.Errorf("%v: got %v, want %v", date, got, want)
		}
		if got := days.On(date).Site("main").Hours; got != usual {
			t.Errorf("%v: the building has %v, want %v", date, got, usual)
		}
	}
	if got := (signage.Settings{Unit: "library"}).OpeningHoursOn(days, monday.AddDays(1)); got != usual {
		t.Errorf("on the closed day the screen follows %v, want %v", got, usual)
	}
}

func TestAScreenIsLitForADutyEarlyTicketsAndAUnitsEntries(t *testing.T) {
	saturday, morning := calendar.Date{Year: 2026, Month: time.November, Day: 28}, calendar.Span{From: 9 * 60, To: 12 * 60}
	p := plan.Plan{
		Sites: []plan.Site{{ID: "main"}, {ID: "annex"}}, Units: []plan.Unit{{ID: "pool"}, {ID: "tenant", Site: "main"}}, Rules: plan.Rules{TicketsBefore: 45},
		Departments: []plan.Department{{ID: "registry", Site: "main"}}, Services: []plan.Service{{ID: "death", Department: "registry"}},
		Calendar: []plan.CalendarEntry{
			{ID: "duty", What: plan.OnDuty, Who: plan.Subjects{Services: []plan.ServiceID{"death"}}, When: calendar.Between(saturday, saturday), Hours: morning},
			{ID: "week", What: plan.OtherHours, Who: plan.Subjects{Units: []plan.UnitID{"pool"}}, When: calendar.Between(saturday, calendar.Date{}), Week: calendar.Week{time.Saturday: {From: 14 * 60, To: 20 * 60}}},
		},
	}
	for _, c := range []struct {
		settings signage.Settings
		want     string
	}{
		{signage.Settings{Site: "main"}, "07:45-13:00"},
		{signage.Settings{Site: "annex"}, "-"},
		{signage.Settings{Unit: "tenant", Layout: signage.Beside}, "07:45-13:00"},
		{signage.Settings{Unit: "tenant", Layout: signage.ContentAlone}, "-"},
		{signage.Settings{Unit: "pool", Layout: signage.ContentAlone}, "13:30-21:00"},
	} {
		var lit calendar.Span
		c.settings.WhenOpen = true
		for quarter := (calendar.Span{To: 15}); quarter.Valid(); quarter.From, quarter.To = quarter.To, quarter.To+15 {
			at, _, _ := quarter.On(saturday, time.UTC)
			if (signage.Query{Screen: signage.Screen{Settings: c.settings}, At: queue.At(at), Zone: time.UTC, Plan: &p}).IsLit() {
				lit = lit.Union(quarter)
			}
		}
		if lit.String() != c.want {
			t.Errorf("%+v is lit %s, want %s", c.settings, lit, c.want)
		}
	}
}
