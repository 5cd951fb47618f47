package edit

import (
	"slices"

	"okienko/office/plan"
)

// FitCalendar takes out of the entries whatever has been removed from the plan. An entry that is left for nobody goes.
func FitCalendar(p *plan.Plan) { p.Calendar = p.FittedEntries(p.Calendar) }

// mergeCalendar gives a merged plan its calendar. Entries are merged whole, and theirs win, as they would at adoption.
// "Mine" is the plan being edited, "theirs" the one that a colleague has saved meanwhile, and both began as base.
func mergeCalendar(merged, base, mine, theirs *plan.Plan) {
	wasNeverStored := func(e plan.CalendarEntry) bool { return e.Version == 0 }
	isFromFile := mine.CalendarVersion != base.CalendarVersion || slices.ContainsFunc(mine.Calendar, wasNeverStored)
	if isFromFile { // it is not merged here, since only the office knows what that file brought before
		merged.Calendar = merged.FittedEntries(mine.Calendar)
		merged.CalendarVersion = mine.CalendarVersion
		return
	}
	merged.Calendar = nil
	merged.CalendarVersion = theirs.CalendarVersion
	for _, e := range theirs.Calendar {
		was, inBase := base.Entry(e.ID)
		isAsInBase := inBase && was.Version == e.Version
		if isAsInBase { // so my copy holds; if I have removed the entry, e becomes zero and does not stay
			e, _ = mine.Entry(e.ID)
		}
		if fitted, stays := merged.Fitted(e); stays {
			merged.Calendar = append(merged.Calendar, fitted)
		} else if !isAsInBase {
			// A colleague's new entry is for something that I have removed. The merged plan is made older than
			// that entry, so that the rules refuse to drop it.
			merged.CalendarVersion = min(merged.CalendarVersion, max(0, e.Version-1))
		}
	}
}
