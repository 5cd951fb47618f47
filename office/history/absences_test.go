package history_test

import (
	"slices"
	"testing"
	"time"

	"okienko/office/calendar"
	"okienko/office/history"
	"okienko/office/plan"
	"okienko/office/queue"
)

func TestOldAbsencesGoWhenADayIsSealed(t *testing.T) {
	var all []plan.Absence // all begin on one day, since only the end counts
	for _, end := range []string{"2026-01-10", "2026-01-11", "2026-01-20", "2026-11-10", "2026-11-11", "2027-08-31"} {
		to, _ := calendar.ParseDate(end)
		all = append(all, plan.Absence{Desk: "1", From: calendar.Date{Year: 2026, Month: 1, Day: 1}, To: to})
	}
	until := func(date string, months int) *archive {
		a := keeping(months).works("2026-01-01", date)
		a.q.Level = queue.ChoiceLevel
		return a
	}
	const today = "2027-02-10"
	older, doubted := until(today, 0), until(today, 0)
	older.q.Level--
	doubted.q.Doubts = []queue.Doubt{{From: doubted.q.Now.Add(-12 * time.Hour)}}
	for name, c := range map[string]struct {
		*archive
		gone int
	}{
		"a day too early":              {until("2027-02-09", 0), 0},
		"after 13 months":              {until(today, 0), 1},
		"names are kept longer":        {until(today, 60), 1},
		"names go after three months":  {until(today, 3), 4},
		"an older level":               {older, 0},
		"the date is years ahead":      {until(today, 0).works("2036-01-01", "2036-01-01"), 1},
		"a leap that nobody confirmed": {doubted.works("2027-02-25", "2027-02-25"), 1},
		"a holiday":                    {until(today, 0).works("2027-02-25", "2027-02-25"), 3},
		"an old day was misdated":      {until("2026-01-05", 0).works("2036-01-01", "2036-01-01").works("2026-01-07", "2027-02-06"), 0},
	} {
		last, shared := len(c.Sealed)-1, slices.Clone(all)
		c.q.Day.Date, c.Sealed = c.Sealed[last].Date, c.Sealed[:last]
		c.q.Plan.Absences, c.q.Previous.Absences = shared, shared
		seal, _, _ := history.File(&c.q)
		if _, refusal := c.Apply(history.SealDay(seal), &c.q); refusal != nil {
			t.Fatalf("%s: %v", name, refusal)
		}
		if want := all[c.gone:]; !slices.Equal(c.q.Plan.Absences, want) || !slices.Equal(c.q.Previous.Absences, want) {
			t.Errorf("%s: got %v, and %v for undoing, want %v", name, c.q.Plan.Absences, c.q.Previous.Absences, want)
		}
		if !slices.Equal(shared, all) {
			t.Errorf("%s: a copy of the plan has changed", name)
		}
	}
}
