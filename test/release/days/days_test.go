package days

import (
	_ "embed"
	"fmt"
	"strings"
	"testing"

	"okienko/office/calendar"
	"okienko/office/plan"
)

//go:embed testdata/digests.txt
var released string

func TestAnOldPlanKeepsItsDays(t *testing.T) { compare(t) }

// Any entry makes the resolver treat the old closures, special days and exceptions as entries too.
func TestAnOldPlanKeepsItsDaysBesideAnEntry(t *testing.T) {
	compare(t, plan.CalendarEntry{
		ID: "note", What: plan.OnlySentence, Sentence: name, When: calendar.Between(firstDay, firstDay.AddDays(length)),
		Who: plan.Subjects{Office: true, Units: []plan.UnitID{"part-0"}},
	})
}

func compare(t *testing.T, entries ...plan.CalendarEntry) {
	if got := strings.Count(released, "\n"); got < seeds/2 {
		t.Fatalf("got %d digests, want most of %d", got, seeds)
	}
	for line := range strings.Lines(released) {
		var seed int
		var want string
		if _, err := fmt.Sscan(line, &seed, &want); err != nil {
			t.Fatal(err)
		}
		p := planOf(seed)
		p.Calendar = entries
		text := describe(t, p, func(p *plan.Plan, i int, date calendar.Date) (site, unit calendar.Day) {
			day := p.On(date)
			if len(day.Entries()) != len(entries) {
				t.Fatalf("%s has %d entries, want %d", date, len(day.Entries()), len(entries))
			}
			return day.Site(p.Sites[i].ID).Day, day.Unit(p.Units[i].ID).Day
		})
		if got := digest(text); got != want {
			t.Fatalf("seed %d: got %s, want %s; compare with the release's text (see doc.go):\n%s", seed, got, want, text)
		}
	}
}
