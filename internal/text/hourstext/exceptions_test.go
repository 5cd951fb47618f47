package hourstext

import (
	"testing"
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
)

func eachIn(days string, weekdays ...time.Weekday) calendar.Period {
	return calendar.Period{Days: on(days).Days, Weekdays: weekdays}
}

// Today is Thursday, 10 June. An entry's id is its place in the list.
func TestLinesOfEntriesThatMeet(t *testing.T) {
	both := plan.Subjects{Services: []plan.ServiceID{"cash", "road"}}
	duty := func(when calendar.Period) entry {
		return entry{What: plan.OnDuty, Who: cash, When: when, Hours: tillNoon}
	}
	first := []plan.EntryID{"0"}
	closedFridays := entry{What: plan.Closed, Who: everybody, When: eachIn("10.06-31.07", time.Friday), Keeps: first}

	for _, c := range []struct {
		name    string
		entries []entry
		want    string
	}{
		{"new hours for services with different working days", []entry{
			{What: plan.Closed, Who: cash, When: since("1.01", time.Wednesday)},
			{What: plan.OtherHours, Who: both, When: since("10.06", time.Monday), Hours: fromTo(10, 14)},
		}, "From 10 June: Cash; Road – Mondays open 10:00–14:00"},
		{"a new room for services with different working days", []entry{
			{What: plan.Closed, Who: cash, When: since("1.01", time.Wednesday)},
			{What: plan.OtherRoom, Who: both, When: since("10.06"), Room: "7"},
		}, "From 10 June: Cash; Road – room 7"},
		{"a standing duty is called off for some weeks", []entry{
			duty(since("10.06", time.Saturday)),
			{What: plan.Closed, Who: everybody, When: eachIn("11.06-10.07", time.Saturday), Cancels: first},
		}, "12 June – 10 July: Cash – Saturdays closed | From 10 June: Cash – Saturdays open 8:00–12:00. Except: 12 June – 10 July – Saturdays closed"},
		{"a day off and a short day within a range", []entry{
			{What: plan.OtherHours, Who: everybody, When: on("10-30.06"), Hours: earlyDay},
			{What: plan.OtherHours, Who: everybody, When: on("22.06"), Hours: tillNoon},
			{What: plan.Closed, Who: everybody, When: on("24.06")},
		}, "Today to 30 June: open 7:00–13:00 on working days. Except: 24 June – closed; 22 June"},
		{"a day of duty within a range is not called closed", []entry{
			duty(on("24.06")),
			{What: plan.OtherHours, Who: everybody, When: on("10-30.06"), Hours: earlyDay},
			{What: plan.Closed, Who: everybody, When: on("24.06"), Keeps: first},
		}, "Today to 30 June: open 7:00–13:00 on working days. Except: 24 June"},
		{"closed Fridays keep a duty", []entry{duty(since("1.01", time.Friday)), closedFridays},
			"11 June – 31 July: Fridays closed, except Cash, 8:00–12:00"},
		{"closed Fridays keep one day's duty", []entry{duty(on("11.06")), closedFridays},
			"Friday, 11 June: closed, except Cash, 8:00–12:00"},
		{"a department's closed Fridays keep a duty", []entry{
			duty(since("1.01", time.Friday)),
			{What: plan.Closed, Who: taxes, When: closedFridays.When, Keeps: first},
		}, "Friday, 11 June: Cash – open 8:00–12:00 | 11 June – 31 July: Taxes – Fridays closed. Except: Cash – Fridays open 8:00–12:00"},
		{"a department's Fridays are closed for good, and keep a duty", []entry{
			duty(since("1.01", time.Friday)),
			{What: plan.Closed, Who: taxes, When: since("10.06", time.Friday), Keeps: first},
		}, "From 10 June: Taxes – Fridays closed. Except: Cash – Fridays open 8:00–12:00"},
		{"a department's long Mondays meet a service with a break", []entry{
			{What: plan.OtherHours, Who: cash, When: since("1.01"), Hours: longDay.Outside(fromTo(12, 13))},
			{What: plan.OtherHours, Who: taxes, When: eachIn("10.06-12.07", time.Monday), Closes: 18 * 60, Beyond: true},
			{What: plan.OtherHours, Who: cash, When: eachIn("10.06-12.07", time.Monday), Closes: 18 * 60, Beyond: true},
		}, "14 June – 12 July: Cash – Mondays open 8:00–12:00, 13:00–18:00 | " +
			"14 June – 12 July: Taxes – Mondays open 8:00–18:00. Except: Cash – Mondays open 8:00–12:00, 13:00–18:00"},
		{"a closure leaves the first of two services open", []entry{
			{What: plan.Closed, Who: taxes, When: on("11.06"), Except: cash, Hours: tillNoon},
		}, "Friday, 11 June: Taxes – closed. Except: Cash – open 8:00–12:00"},
	} {
		days := withEntries(c.entries...)
		today := datesIn2027("10.06")[0]
		days.Plan.Desks[1].Number = 2 // the public copy tells desks apart by it

		for _, days := range []plan.Days{days, days.Public(today)} {
			a := Audience{Days: days, Site: "main"}
			var lines []string
			for _, n := range a.Notices(Noon(today).Add(-5 * time.Hour)) {
				if n.Kind != OfWeekday {
					lines = append(lines, a.Sentence(n, "en", NamesIn("en")))
				}
			}
			if got := plainLines(lines); got != c.want {
				t.Errorf("%s: got %q, want %q", c.name, got, c.want)
			}
		}
	}
}

func TestAListOfNamesIsNotMixedWithOtherExceptions(t *testing.T) {
	a := Audience{Days: withEntries(), Site: "main"}
	w := formatter{plan: a.Days.Plan, site: a.Site, lang: "en", name: NamesIn("en")}
	line := Notice{others: []Notice{
		{Subjects: []plan.Names{{EN: "Cash"}}, Hours: tillNoon},
		{Subjects: []plan.Names{{EN: "Grants"}, {EN: "Funds"}}},
	}}

	const want = "Except: Cash – open 8:00–12:00. Except: Grants; Funds – closed"
	if got := plainLines([]string{a.exceptions(w, line)}); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
