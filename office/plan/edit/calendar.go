package edit

import (
	"slices"

	"okienko/office/plan"
)

// FitCalendar takes out of the entries whatever has been removed from the plan. An entry that is left for nobody goes.
func FitCalendar(p *plan.Plan) { p.Calendar = p.FittedEntries(p.Calendar) }

// mergeCalendar gives a merged plan its calendar. Entries are merged whole, and theirs win, as they would at adoption.
func mergeCalendar(merged, base, mine, theirs *plan.Plan) {
	isWritten := func(e plan.CalendarEntry) bool { return e.Version == 0 }
	if mine.CalendarVersion != base.CalendarVersion || slices.ContainsFunc(mine.Calendar, isWritten) {
		// It is a file's, and only the office knows what that file brought before.
		merged.Calendar, merged.CalendarVersion = merged.FittedEntries(mine.Calendar), mine.CalendarVersion
		return
	}
	merged.Calendar, merged.CalendarVersion = nil, theirs.CalendarVersion
	for _, e := range theirs.Calendar {
		was, inBase := base.Entry(e.ID)
		isSeen := inBase && was.Version == e.Version
		if isSeen {
			e, _ = mine.Entry(e.ID)
		}
		if fitted, stays := merged.Fitted(e); stays {
			merged.Calendar = append(merged.Calendar, fitted)
		} else if !isSeen { // so that the rules refuse to drop it
			merged.CalendarVersion = min(merged.CalendarVersion, max(0, e.Version-1))
		}
	}
}
