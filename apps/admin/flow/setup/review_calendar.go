package setup

import (
	"regexp"
	"slices"
	"strings"

	"okienko/apps/admin/flow/legacydates"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/hourstext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Closures, special days, exceptions and absences are the legacy dates: the fields of a plan that
// came before calendar entries (see package legacydates). A draft gets them only from a file or by
// undoing. The review describes them in the same words as entries.

// exceptionsPath is the path of a change to a legacy date.
const exceptionsPath = "exceptions"

// calendarPaths matches paths such as "absences[0]", "services[2].exceptions" and "sites[1].hours.closures[3].date".
var calendarPaths = regexp.MustCompile(`^((services\[\d+\]\.)?exceptions|absences|calendar|((sites|units)\[\d+\]\.)?hours\.(closures|special))(\[|$)`)

// isCalendarPath reports whether the value at a path is edited in the calendar, and not in a form.
func isCalendarPath(path string) bool { return calendarPaths.MatchString(path) }

// compareExceptions adds a change for each legacy date that is added or removed.
func (c *comparison) compareExceptions() {
	before := previewer{plan: c.old, lang: c.lang}
	after := previewer{plan: c.new, lang: c.lang}
	name := func(e plan.CalendarEntry) phrase.Text {
		return phrase.Literal(localize(c.lang, phrase.T("dates.kind."+string(e.What))) + ": " + daysOf(e))
	}

	for _, e := range changedExceptions(c.old, c.new) {
		c.add(Change{Path: exceptionsPath, Item: name(e), Detail: phrase.T("setup.change_added"), After: after.exceptionText(e)})
	}
	for _, e := range changedExceptions(c.new, c.old) {
		c.add(Change{Path: exceptionsPath, Item: name(e), Detail: phrase.T("setup.change_removed"), Before: before.exceptionText(e)})
	}
}

// changedExceptions returns the legacy dates that p has and before lacks. A date is left out if an
// identical date with another ID was removed, which happens when a building has only copied it from
// the office. legacydates.Added(a, b) returns the dates that b has and a lacks, so swapping its
// arguments gives the removed dates.
func changedExceptions(before, p *plan.Plan) []plan.CalendarEntry {
	removed := legacydates.Added(p, before)
	return slices.DeleteFunc(legacydates.Added(before, p), func(e plan.CalendarEntry) bool {
		return slices.ContainsFunc(removed, func(o plan.CalendarEntry) bool {
			o.ID = e.ID // compare all but the IDs
			return queue.SameEntry(o, e)
		})
	})
}

// daysOf formats the first and last day of an entry. Without an end, the text ends with a dash.
func daysOf(e plan.CalendarEntry) string {
	days := e.When.Bounds()
	if e.When.HasEnd() {
		return dateRange(days.From, days.To)
	}
	return calendartext.FormatDate(e.When.Bounds().From) + "–"
}

// exceptionText describes an entry, apart from its days.
func (v previewer) exceptionText(e plan.CalendarEntry) string {
	return hourstext.Effect(v.plan, e, v.lang, hourstext.NamesIn(v.lang))
}

// hasNoEffect reports whether the days of the legacy date e would be the same without it. It
// returns false for a past date, which newPastNote reports.
func hasNoEffect(p *plan.Plan, e plan.CalendarEntry, today calendar.Date) bool {
	if e.When.EndsBefore(today) {
		return false
	}

	// The date is of an older kind, so it is taken out and put back as a calendar entry, under a made-up ID.
	without := p.WithoutEntry(e.ID)
	e.ID = "idle"
	return !without.WithEntry(e).HasEffect(e, today)
}

// pastID is the ID of the note that pastNote adds.
const pastID = "past"

// pastNote warns that a range of days is in the past.
func (pb *pageBuilder) pastNote(from, to calendar.Date) {
	pb.Note(page.Warning, phrase.T("dates.past", "Days", dateRange(from, to))).ID = pastID
}

// newPastNote warns of new days that are in the past. A range that was only ended early is not new.
func (pb *pageBuilder) newPastNote() {
	removed := legacydates.Added(&pb.draft, &pb.base)
	for _, e := range legacydates.Added(&pb.base, &pb.draft) {
		days := e.When.Bounds()
		hadFirstDay := func(o plan.CalendarEntry) bool { return o.When.Has(days.From) }
		if e.When.EndsBefore(pb.today()) && !slices.ContainsFunc(removed, hadFirstDay) {
			pb.pastNote(days.From, days.To)
			return
		}
	}
}

// pruneDays drops long past legacy dates from a plan, but only if the user has changed its dates
// anyway. Pruning is itself a change of dates, so it would otherwise need a right that the user may
// lack, and her unrelated changes would be refused.
func (m *Model) pruneDays(p *plan.Plan) {
	if m.base.Revision > 0 && legacydates.Differ(&m.base, p) {
		today := m.today()
		if worked, err := calendar.ParseDate(m.history.Latest); err == nil && worked.Before(today) {
			today = worked // the last day worked is safer than a clock that may be years ahead
		}
		legacydates.Prune(p, today)
	}
}

// actualDays returns the days of the plan in force, including any change that staff have made by
// hand to today's hours.
func (m *Model) actualDays() plan.Days {
	return plan.Days{Plan: &m.base, Today: m.businessDay}
}

// namesText returns the text of key with the first few names, and the number of the rest.
func namesText(key string, names []string) phrase.Text {
	const maxNames = 6
	if len(names) > maxNames {
		names = append(names[:maxNames:maxNames], "+"+itoa(len(names)-maxNames))
	}
	return phrase.T(key, "Names", strings.Join(names, "; "))
}
