package history_test

import (
	"strings"
	"testing"
	"time"

	"okienko/office/calendar"
	"okienko/office/history"
	"okienko/office/manifest"
	"okienko/office/queue"
)

// archive is an office that keeps names for some months.
type archive struct {
	history.State
	q queue.State
}

func keeping(months int) *archive {
	a := &archive{}
	a.Months, a.q.Plan.Rules.KeepNamesMonths = months, months
	return a
}

// works seals every day from one date to another, and sets the clock to the morning after.
func (a *archive) works(from, to string) *archive {
	day, _ := time.Parse(time.DateOnly, from)
	for ; day.Format(time.DateOnly) <= to; day = day.AddDate(0, 0, 1) {
		date := day.Format(time.DateOnly)
		a.Sealed = append(a.Sealed, history.Seal{Date: date, Sum: manifest.Of([]byte(date)).Address().String()})
	}
	a.q.Now = queue.At(day.Add(6 * time.Hour))
	return a
}

// lastDue returns the last date that is due for a step.
func (a *archive) lastDue(step history.Erased) (date string) {
	for _, r := range a.Due(&a.q, a.q.Now) {
		if history.Erased(r.Erased) >= step {
			date = a.Sealed[r.Day].Date
		}
	}
	return date
}

func TestWhatIsDue(t *testing.T) {
	with := func(a *archive, change func(*archive)) *archive { change(a); return a }
	year := func(months int) *archive { return keeping(months).works("2026-01-01", "2026-12-31") }
	for name, c := range map[string]struct {
		*archive
		names, trail string
	}{
		"no period":                   {year(0), "", ""},
		"three months":                {year(3), "2026-09-30", ""},
		"the trail stays two years":   {year(3).works("2027-01-01", "2028-01-10"), "2027-10-10", "2026-01-10"},
		"or for a longer period":      {year(30).works("2027-01-01", "2028-07-05"), "2026-01-05", "2026-01-05"},
		"chosen today":                {with(year(3), func(a *archive) { a.Months = 0 }), "", ""},
		"shortened today":             {with(year(3), func(a *archive) { a.Months = 6 }), "2026-06-30", ""},
		"lengthened today":            {with(year(6), func(a *archive) { a.Months = 3 }), "2026-06-30", ""},
		"taken back":                  {with(year(0), func(a *archive) { a.Months = 3 }), "", ""},
		"the clock is years ahead":    {with(year(3), func(a *archive) { a.q.Now *= 2 }), "2026-09-30", ""},
		"and the office works by it":  {year(3).works("2036-01-01", "2036-01-03"), "2026-10-02", ""},
		"and it is put right":         {year(3).works("2036-01-01", "2036-01-01").works("2027-01-02", "2027-01-02"), "2026-09-30", ""},
		"the first day was misdated":  {keeping(3).works("2001-01-01", "2001-01-01").works("2026-01-01", "2026-02-01"), "", ""},
		"the clock is behind":         {with(year(3), func(a *archive) { a.q.Now /= 2 }), "", ""},
		"a holiday counts":            {year(3).works("2027-01-15", "2027-01-15"), "2026-10-15", ""},
		"the log's time has just run": {with(year(3), func(a *archive) { a.q.ClockJumps = []queue.ClockJump{{From: 1, To: a.q.Now}} }), "", ""},
	} {
		if names, trail := c.lastDue(history.Names), c.lastDue(history.Trail); names != c.names || trail != c.trail {
			t.Errorf("%s: names until %q and the trail until %q, not %q and %q", name, names, trail, c.names, c.trail)
		}
	}
}

func TestOnlyWhatIsDueIsReplaced(t *testing.T) {
	a := keeping(1).works("2026-01-01", "2026-02-02")
	due, sum := a.Due(&a.q, a.q.Now), strings.Repeat("a", 64)
	erase := func(days ...history.Replacement) *queue.Refusal {
		for i := range days {
			days[i].New = sum
		}
		_, refusal := a.Apply(history.EraseNames{Days: days}, &a.q)
		return refusal
	}
	for name, r := range map[string]history.Replacement{
		"too early":    {Day: 2, Erased: 1, Old: a.Sealed[2].Sum},
		"too much":     {Day: 0, Erased: 2, Old: a.Sealed[0].Sum},
		"another file": {Day: 0, Erased: 1, Old: sum},
		"no such day":  {Day: -1, Erased: 1},

		"already, within a month":  {Day: 5, Erased: 1, Old: a.Sealed[5].Sum, Already: true},
		"already, with the trail":  {Day: 0, Erased: 2, Old: a.Sealed[0].Sum, Already: true},
		"already, another file":    {Day: 0, Erased: 1, Old: sum, Already: true},
		"already, nothing erased":  {Day: 0, Old: a.Sealed[0].Sum, Already: true},
		"already, but no such day": {Day: 99, Erased: 1, Already: true},
	} {
		if erase(due[1], r) == nil || a.Erased != nil {
			t.Errorf("%s: accepted", name)
		}
	}
	if r := erase(due[1]); r != nil || a.Sealed[1].Sum != sum || a.ErasedOf(0) != history.Nothing || a.ErasedUntil(history.Names) != "2026-01-02" {
		t.Errorf("%v leaves %v", r, a.Erased)
	}
	if erase(due[1]) == nil {
		t.Error("a day was replaced twice")
	}
}

func TestKeptSince(t *testing.T) {
	if got := history.KeptSince(calendar.Date{Year: 2027, Month: 3, Day: 31}, 13).String(); got != "2026-02-28" {
		t.Error(got)
	}
}
