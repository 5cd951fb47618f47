package inconsistency

import (
	"slices"
	"testing"
	"time"

	"okienko/apps/admin/flow/setup/live"
	"okienko/internal/text/hourstext"
	"okienko/office/calendar"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
)

var today = calendar.Date{Year: 2026, Month: time.November, Day: 23}

// town returns the plan of an office that is open on Mondays.
func town() plan.Plan {
	return officetest.Plan(func(p *plan.Plan) { p.Hours.Week[time.Monday] = calendar.Span{From: 8 * 60, To: 16 * 60} })
}

func TestOwnHoursAreComparedWithAWeekForGood(t *testing.T) {
	before, p := town(), town()
	office := live.Office{Now: queue.At(hourstext.Noon(today)), Zone: time.UTC}
	long, from := calendar.Span{From: 8 * 60, To: 18 * 60}, today.AddDays(30)
	p.Departments[0].Hours[time.Monday], p.Services[0].Hours[time.Monday] = long, long
	for last, want := range map[calendar.Date]int{{}: 0, from.AddDays(9): 2} {
		next := p.WithEntry(plan.CalendarEntry{ID: "e", What: plan.OtherHours, Who: plan.Subjects{Office: true}, When: calendar.Between(from, last), Hours: long})
		if got := (Finder{Plan: next, Before: &before, Office: office, Lang: "en"}).hoursWhileClosed(); len(got) != want {
			t.Errorf("until %v: got %v, want %d warnings", last, got, want)
		}
	}
}

func TestDisplaysAreComparedOnTheDaysOfImportedEntries(t *testing.T) {
	p, day := town(), today.AddDays(90)
	next := p.WithEntry(plan.CalendarEntry{ID: "e", What: plan.OtherHours, Who: plan.Subjects{Office: true}, When: calendar.Between(day, day), Closes: 20 * 60})
	for before, want := range map[*plan.Plan][]calendar.Date{&p: {day}, next: nil} {
		if got := daysOfNewEntries(next, before, today); !slices.Equal(got, want) {
			t.Errorf("got the days %v, want %v", got, want)
		}
	}
}
