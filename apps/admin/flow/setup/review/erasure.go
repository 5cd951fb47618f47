package review

import (
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/history"
	"okienko/office/plan"
)

// An office can erase the names of its staff from its history after some months. Erasing cannot be
// undone, so the user is warned before that period is set or shortened.

// erasesMore reports whether next sets a retention period where base has none, or shortens it.
func erasesMore(base, next *plan.Plan) bool {
	before, after := base.Rules.KeepNamesMonths, next.Rules.KeepNamesMonths
	return after > 0 && after <= plan.MaxKeepNames && (before == 0 || after < before)
}

// ErasureNotes returns the warning of what next will erase, or nil if it erases no more than base.
func ErasureNotes(base, next *plan.Plan, today calendar.Date) []page.Block {
	if !erasesMore(base, next) {
		return nil
	}

	months := next.Rules.KeepNamesMonths
	text := phrase.T("names.will_go",
		"Date", calendartext.FormatDate(history.KeptSince(today, months)),
		"Trail", calendartext.FormatDate(history.KeptSince(today, max(months, history.TrailMonths))))
	return []page.Block{note("erasure", page.Warning, text)}
}
