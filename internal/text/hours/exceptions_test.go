package hours

import (
	"testing"
	"time"

	"okienko/office/plan"
)

// Today is Thursday, 10 June. An entry's id is its place in the list.
func TestLinesOfEntriesThatMeet(t *testing.T) {
	both := plan.Subjects{Services: []plan.ServiceID{"cash", "road"}}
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
	} {
		days, today := withEntries(c.entries...), datesIn2027("10.06")[0]
		days.Plan.Desks[1].Number = 2 // the public copy tells desks apart by it
		for _, days := range []plan.Days{days, days.Public(today)} {
			a := Audience{Days: days, Site: "main"}
			var lines []string
			for _, n := range a.Notices(Noon(today).Add(-5 * time.Hour)) {
				if n.Kind != OfWeekday {
					lines = append(lines, a.Sentence(n, "en", In("en")))
				}
			}
			if got := plainLines(lines); got != c.want {
				t.Errorf("%s: got %q, want %q", c.name, got, c.want)
			}
		}
	}
}
