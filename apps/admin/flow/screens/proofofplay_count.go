package screens

import (
	"cmp"
	"slices"
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/signage"
)

// The proof of play reports how often and for how long the screens have shown each item in a period. This
// file sums up the stored counts. The office stores them by day, or only as a month's total, so a count's
// Period is "2026-03-14" or "2026-03". A unit is the institution, such as a library, that owns an item.

// grouping is what a row of the proof of play stands for.
type grouping int

const (
	byItem grouping = iota
	byScreen
	byUnit
	inDetail // a day, an item and a screen
)

// playSubject is what a row is about. Fields that its grouping does not use are empty.
type playSubject struct {
	period string
	item   signage.ItemID
	label  string
	unit   plan.UnitID
	screen signage.ScreenID
}

type playTotal struct {
	playSubject
	signage.Tally
}

// subject returns the row to which a count belongs under this grouping.
func (by grouping) subject(e signage.EditionID, c signage.Count) playSubject {
	switch by {
	case byItem:
		return playSubject{item: e.Item, label: e.Label}
	case byScreen:
		return playSubject{screen: c.Screen}
	case byUnit:
		return playSubject{unit: e.Unit}
	}
	return playSubject{period: c.Period, item: e.Item, label: e.Label, unit: e.Unit, screen: c.Screen}
}

// periodDays returns the first and the last day of a count's period, which is a month ("2026-03") or a day.
func periodDays(period string) (first, last string) {
	if month, err := time.Parse("2006-01", period); err == nil {
		return month.Format(time.DateOnly), month.AddDate(0, 1, -1).Format(time.DateOnly)
	}
	return period, period
}

// countPlays sums up the plays between two days, inclusive. The lines are sorted by date, and then
// by the time shown, longest first. partial reports whether a monthly total was left out because
// only some of its days are in the range.
func countPlays(records []signage.Record, from, to calendar.Date, by grouping) (lines []playTotal, partial bool) {
	type days struct{ first, last string } // written year first, so that they compare as texts
	sums := map[playSubject]signage.Tally{}
	spans := map[string]days{}
	begin, end := from.String(), to.String()

	for _, r := range records {
		for _, c := range r.Counts {
			span, known := spans[c.Period]
			if !known {
				span.first, span.last = periodDays(c.Period)
				spans[c.Period] = span
			}

			if begin <= span.first && span.last <= end {
				s := by.subject(r.Edition, c)
				sums[s] = sums[s].Plus(c.Tally)
			} else if begin <= span.last && span.first <= end { // a month's total of which only some days are wanted
				partial = true
			}
		}
	}

	for s, sum := range sums {
		lines = append(lines, playTotal{s, sum})
	}
	slices.SortFunc(lines, func(a, b playTotal) int {
		return cmp.Or(
			cmp.Compare(a.period, b.period),
			b.Seconds-a.Seconds,
			cmp.Compare(a.label, b.label),
			cmp.Compare(a.item, b.item),
			cmp.Compare(a.screen, b.screen),
			cmp.Compare(a.unit, b.unit),
		)
	})
	return lines, partial
}
