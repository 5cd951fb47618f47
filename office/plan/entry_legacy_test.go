package plan_test

import (
	"slices"
	"testing"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// Stored commands remove old entries by these IDs. An ID is a hash of printed values, so it changes
// with the order of a struct's fields and with a String method.
func TestOldEntriesKeepTheirIDs(t *testing.T) {
	day := calendar.Date{Year: 2026, Month: 11, Day: 23}
	hours := calendar.Span{From: 8 * 60, To: 16 * 60, Break: calendar.Break{From: 12 * 60, To: 13 * 60}}
	closed := calendar.Calendar{Closures: []calendar.Closure{{Date: day, Reason: "Remont"}, {Date: day.AddDays(1), Reason: "Remont"}}}
	special := calendar.Calendar{Special: []calendar.Special{{Date: day, Hours: hours, Reason: "Szkolenie"}}}
	p := plan.Plan{
		Hours:    closed,
		Sites:    []plan.Site{{ID: "annex", Hours: closed}},
		Units:    []plan.Unit{{ID: "library", Hours: special}},
		Services: []plan.Service{{ID: "tax", Exceptions: []plan.Exception{{From: day, To: day.AddDays(2), Hours: hours}}}},
		Absences: []plan.Absence{{Desk: "d1", From: day, To: day.AddDays(4)}},
	}

	var got []plan.EntryID
	for _, entry := range p.OldEntries() {
		got = append(got, entry.ID)
	}

	want := []plan.EntryID{"old-8bb6d67abf9ded58", "old-6ec4a4307704726a", "old-7dd40112fcd865a4", "old-8f32a5ecd1c36e2c"}
	if !slices.Equal(got, want) {
		t.Errorf("got the IDs %q, want %q", got, want)
	}
}
