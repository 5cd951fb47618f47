// Package legacydates reads and edits a plan's legacy dates: the closures and special days of the
// office and its buildings, the exceptions of services, and the absences of desks.
//
// Calendar entries ([plan.CalendarEntry]) have replaced these fields. But stored plans and
// office files may still contain them.
package legacydates

import (
	"iter"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// Days returns the dates from first to last, inclusive.
func Days(first, last calendar.Date) iter.Seq[calendar.Date] {
	return func(yield func(calendar.Date) bool) {
		for d := first; !last.Before(d); d = d.AddDays(1) {
			if !yield(d) {
				return
			}
		}
	}
}

// hasOwnWeek reports whether a building's weekly hours differ from the office's.
func hasOwnWeek(p *plan.Plan, id plan.SiteID) bool { return p.HoursOf(id).Week != p.Hours.Week }

// regularHours returns the hours that a building would have on d without closures and special
// hours. Public holidays still apply.
func regularHours(p *plan.Plan, id plan.SiteID, d calendar.Date) calendar.Span {
	return calendar.Calendar{Week: p.HoursOf(id).Week, Holidays: p.Hours.Holidays}.Hours(d).Hours
}

// Added returns the legacy dates that p has and before lacks, in the form of calendar entries.
func Added(before, p *plan.Plan) []plan.CalendarEntry {
	had := make(map[plan.EntryID]bool)
	for _, e := range before.OldEntries() {
		had[e.ID] = true
	}
	return without(p.OldEntries(), func(e plan.CalendarEntry) bool { return had[e.ID] })
}

// Differ reports whether two plans have different legacy dates.
func Differ(a, b *plan.Plan) bool { return len(Added(a, b))+len(Added(b, a)) > 0 }
