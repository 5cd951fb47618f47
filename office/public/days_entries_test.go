package public_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"okienko/office/calendar"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/test/kit/plantest"
	"okienko/test/kit/property"
)

func daysAhead(from, to int) calendar.Period {
	return calendar.Between(businessDate.AddDays(from), businessDate.AddDays(to))
}

func daysOnwards(from int, weekdays ...time.Weekday) calendar.Period {
	return calendar.Period{Days: []calendar.Range{{From: businessDate.AddDays(from)}}, Weekdays: weekdays}
}

func untilFurtherNotice(from int, weekdays ...time.Weekday) calendar.Period {
	when := daysOnwards(from, weekdays...)
	when.FurtherNotice = true
	return when
}

func clockHours(from, to int) calendar.Span {
	return calendar.Span{From: calendar.TimeOfDay(60 * from), To: calendar.TimeOfDay(60 * to)}
}

func awayEntry(desk plan.DeskID, when calendar.Period, during calendar.Span, standIns ...plan.DeskID) plan.CalendarEntry {
	return plan.CalendarEntry{What: plan.Away, Who: plan.Subjects{Desks: []plan.DeskID{desk}}, When: when, During: during, StandIns: standIns}
}

func addEntries(p *plan.Plan, entries ...plan.CalendarEntry) {
	for _, e := range entries {
		e.ID = plan.EntryID(fmt.Sprint("secret-", len(p.Calendar)))
		p.Calendar = append(p.Calendar, e)
	}
}

// anyAway draws absences that often meet.
func anyAway(t *rapid.T) plan.CalendarEntry {
	number := func(from, to int) int { return rapid.IntRange(from, to).Draw(t, "number") }
	desks, from := rapid.Permutation([]plan.DeskID{"d1", "d2", "d3", "d4"}).Draw(t, "desks"), number(-5, 12)
	when := []calendar.Period{daysAhead(from, from+number(0, 9)), daysOnwards(from), daysOnwards(from, time.Monday, time.Weekday(number(2, 5)))}
	during := []calendar.Span{{}, clockHours(number(7, 11), number(12, 17))}
	e := awayEntry(desks[0], when[number(0, 2)], during[number(0, 1)], desks[1:number(1, 2)]...)
	e.Sentence.PL = []string{"", "", "Kancelaria", "Telefon"}[number(0, 3)]
	return e
}

// residentsFind describes all that residents can find out about a day.
func residentsFind(p *plan.Plan, day plan.Day) (lines []string) {
	sentences := func(entries []*plan.CalendarEntry) (list []plan.Names) {
		for _, e := range entries {
			list = append(list, e.Sentence)
		}
		return list
	}

	o := day.Site("house")
	lines = append(lines, fmt.Sprintln(o.Day, o.Usual, o.NoEnd, o.ForGood, day.Doors("house"), sentences(day.SiteSentences("house"))))

	for _, service := range p.Services {
		s := day.Service(service.ID)
		if !s.Planned.Valid() && s.Entry == "" { // the public does not learn of an absence on such a day
			s.NoEnd = false
		}
		line := fmt.Sprintln(service.ID, s.Hours, s.Tickets, s.Early, s.NoEnd, s.ForGood, s.Seasonal, day.Appointments(service.ID))
		line += fmt.Sprintln(day.Reception(service.ID), sentences(day.AbsenceSentences(service.ID)))
		if s.Hours.Valid() {
			line += fmt.Sprintln(s.Why, s.Usual, day.Place(service.ID), sentences(day.ServiceSentences(service.ID)))
		}
		lines = append(lines, line)
	}
	return lines
}

func TestThePublicCalendarResolvesLikeTheWholeOne(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		d, p := open(t, nil), anyDatedPlan(t)
		p.Absences = p.Absences[:rapid.IntRange(0, 2).Draw(t, "absences")]
		p.Rules.TicketsBefore, p.Services[1].ByAppointment = 20, true
		p.Departments[1].Hours = calendar.Week{time.Monday: clockHours(8, 12), time.Tuesday: clockHours(10, 16), time.Thursday: clockHours(8, 16)}
		p.Appointments = []plan.Offer{{Minutes: 15, Services: []plan.ServiceID{"passport"}, WhenOpen: true}, {Minutes: 15, Services: []plan.ServiceID{"id-card"}, Hours: p.Departments[1].Hours}}
		p.Calendar = plantest.AnyEntries(t, &p, businessDate)
		addEntries(&p, rapid.SliceOfN(rapid.Custom(anyAway), 0, 5).Draw(t, "away")...)
		d.state.Queue.Plan = p
		shown := d.daysOnTheWeb(time.UTC)
		for date := range daysAhead(1, 40).Dates(businessDate, 40) {
			day := p.On(date)
			if got, want := residentsFind(&p, shown.On(date)), residentsFind(&p, day); !slices.Equal(got, want) {
				entries, _ := json.Marshal([]any{p.Calendar, shown.Plan.Calendar})
				t.Fatalf("on %s the web has\n%s\nwant\n%s\nof %s", date, got, want, entries)
			}
		}
	})
}

func TestOfAnAbsenceInTheCalendarOnlyWhatResidentsNoticeIsPublic(t *testing.T) {
	type list = []plan.CalendarEntry
	var allDay calendar.Span

	for name, c := range map[string]struct{ given, want list }{
		"a colleague stays":       {list{awayEntry("d1", daysOnwards(0), allDay), awayEntry("d1", daysOnwards(0, time.Friday), clockHours(8, 10))}, nil},
		"a needless stand-in":     {list{awayEntry("d1", daysAhead(1, 3), allDay, "d3")}, nil},
		"after closing":           {list{awayEntry("d3", daysAhead(1, 3), clockHours(16, 18))}, nil},
		"a stand-in elsewhere":    {list{awayEntry("d3", daysAhead(-3, 6), allDay, "d4")}, list{awayEntry("3", daysAhead(0, 4), allDay, "4")}},
		"it closes without end":   {list{awayEntry("d3", daysOnwards(-9), allDay)}, list{awayEntry("3", untilFurtherNotice(0), allDay)}},
		"it closes every morning": {list{awayEntry("d3", daysOnwards(-9), clockHours(8, 10))}, list{awayEntry("3", daysOnwards(-9), clockHours(8, 10))}},
		"a long illness meets a day off": {
			list{awayEntry("d1", daysOnwards(-9), allDay), awayEntry("d2", daysAhead(2, 2), allDay)},
			list{awayEntry("1", daysAhead(2, 2), allDay), awayEntry("2", daysAhead(2, 2), allDay)},
		},
		"a long illness meets a free Friday": {
			list{awayEntry("d1", daysOnwards(-9), allDay), awayEntry("d2", daysOnwards(0, time.Friday), allDay)},
			list{awayEntry("1", untilFurtherNotice(4, time.Friday), allDay), awayEntry("2", daysOnwards(0, time.Friday), allDay)},
		},
		"a long illness meets short Fridays": {
			list{awayEntry("d1", daysOnwards(-9), allDay), awayEntry("d2", daysOnwards(0, time.Friday), clockHours(12, 16))},
			list{awayEntry("1", untilFurtherNotice(4, time.Friday), clockHours(12, 16)), awayEntry("2", daysOnwards(0, time.Friday), clockHours(12, 16))},
		},
		"leave meets an errand": {
			list{awayEntry("d1", daysAhead(0, 9), allDay), awayEntry("d2", daysAhead(2, 2), clockHours(10, 12))},
			list{awayEntry("1", daysAhead(2, 2), clockHours(10, 12)), awayEntry("2", daysAhead(2, 2), clockHours(10, 12))},
		},
		"two part-timers share a free day": {
			list{awayEntry("d1", daysOnwards(0, time.Monday, time.Friday), allDay), awayEntry("d2", daysOnwards(0, time.Tuesday, time.Friday), allDay)},
			list{awayEntry("1", daysOnwards(0, time.Friday), allDay), awayEntry("2", daysOnwards(0, time.Friday), allDay)},
		},
	} {
		p := officetest.Plan(inOwnRooms)
		addEntries(&p, c.given...)
		shown := plan.Days{Plan: &p}.Public(businessDate).Plan
		all := slices.Concat(shown.Calendar, shown.OldEntries())
		for i := range all {
			all[i].ID = ""
		}

		got, _ := json.Marshal(all)
		if want, _ := json.Marshal(c.want); string(got) != string(want) {
			t.Errorf("%s: got\n%s, want\n%s", name, got, want)
		}
	}
}

func TestThePublicCalendarHasNoNamesNoUnitsAndNothingEnded(t *testing.T) {
	p, secret, tax := officetest.Plan(inOwnRooms), plan.Names{PL: "secret"}, plan.Subjects{Services: []plan.ServiceID{"tax"}}
	p.Desks[0].ID, p.Appointments = "secret", []plan.Offer{{ID: "secret", Desks: []plan.DeskID{"secret"}}}
	addEntries(&p,
		plan.CalendarEntry{What: plan.Closed, Who: tax, When: daysAhead(-2, -1), Sentence: secret},
		plan.CalendarEntry{What: plan.OfferedOnly, Who: tax, When: daysAhead(-2, -1), Sentence: secret},
		plan.CalendarEntry{What: plan.OnDuty, Who: plan.Subjects{Services: []plan.ServiceID{"pay"}}, When: daysAhead(1, 1), Hours: clockHours(9, 12)},
		plan.CalendarEntry{What: plan.Closed, Who: plan.Subjects{Office: true, Units: []plan.UnitID{"secret"}}, When: daysAhead(1, 1), Cancels: []plan.EntryID{"secret-2", "secret"}},
		plan.CalendarEntry{What: plan.Closed, Who: plan.Subjects{Units: []plan.UnitID{"secret"}}, When: daysAhead(1, 1), Sentence: secret},
		plan.CalendarEntry{What: plan.OtherRoom, Who: plan.Subjects{Desks: []plan.DeskID{"secret"}}, When: daysAhead(1, 1), Room: "7"},
	)
	shown := plan.Days{Plan: &p}.Public(businessDate)
	if sent, _ := json.Marshal(shown); strings.Contains(string(sent), "secret") {
		t.Errorf("the view has a secret: %s", sent)
	}
	if day := shown.On(businessDate.AddDays(1)); day.Service("tax").Why != plan.OutOfSeason || day.Service("pay").Hours.Valid() {
		t.Errorf("got %+v and %+v, want a past season and a cancelled duty", day.Service("tax"), day.Service("pay"))
	}
}

func TestTodayKeepsAllItsGaps(t *testing.T) {
	want := clockHours(8, 16).Outside(clockHours(9, 10)).Outside(clockHours(12, 13))
	today := public.Today{Origin: at(0, 0), Counted: plan.Today{Date: businessDate, Services: []plan.ServiceToday{{Hours: want}}}}
	if got := today.In(time.UTC).Services[0].Hours; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

// BenchmarkOfficeWith500Entries times the view after a change of the calendar, for 40 desks and 40 services.
func BenchmarkOfficeWith500Entries(b *testing.B) {
	d := open(b, nil, inOwnRooms)
	p := &d.state.Queue.Plan
	for n := len(p.Desks); n < 40; n++ {
		own, next := plan.ServiceID(fmt.Sprint(n)), plan.ServiceID(fmt.Sprint(n^1))
		p.Services = append(p.Services, plan.Service{ID: own, Department: "civil"})
		p.Desks = append(p.Desks, plan.Desk{ID: plan.DeskID(own), Number: n + 1, Department: "civil", Room: fmt.Sprint(n / 3), Services: []plan.ServiceID{own, next}})
	}
	for n := range 250 {
		closure := plan.CalendarEntry{What: plan.Closed, Who: plan.Subjects{Services: []plan.ServiceID{p.Services[n*3%40].ID}}, When: daysAhead(n, n+1)}
		addEntries(p, closure, awayEntry(p.Desks[n*7%40].ID, daysAhead(n, n+n%12), calendar.Span{}))
	}
	for b.Loop() {
		public.OfficeOf(d.state)
	}
}
