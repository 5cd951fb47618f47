package setup

import (
	"slices"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// addDaysOff closes the whole office on the days read from a calendar file. It changes the draft
// and not the calendar in force, so that the review can show whose appointments would be cancelled.
func (m *Model) addDaysOff(days []calendar.Closure) {
	m.files.isForCalendar = true

	// The draft's Calendar is rebuilt from m.fileCalendar at every edit, so the new entries must be
	// stored there. They follow the entries that the draft would send to the office anyway, which
	// asWritten returns.
	written := m.asWritten(m.draft)
	m.fileCalendar = &FileCalendar{slices.Concat(written.Calendar, daysOffEntries(&m.draft, days)), written.CalendarVersion}
	m.editDraft(func(*plan.Plan) {}) // even an empty edit merges that calendar into the draft
}

// daysOffEntries returns one calendar entry for each run of consecutive days with the same name.
// The days must be sorted by date.
func daysOffEntries(p *plan.Plan, days []calendar.Closure) (all []plan.CalendarEntry) {
	for i, off := range days {
		dayBefore := calendar.Closure{Date: off.Date.AddDays(-1), Reason: off.Reason}
		if i > 0 && days[i-1] == dayBefore { // the run goes on, so its entry is extended
			all[len(all)-1].When.Days[0].To = off.Date
			continue
		}

		all = append(all, plan.CalendarEntry{
			ID:       plan.EntryID("off-" + off.Date.String() + "-" + itoa(p.CalendarVersion)),
			What:     plan.Closed,
			When:     calendar.Between(off.Date, off.Date),
			Who:      plan.Subjects{Office: true},
			Sentence: p.Named(off.Reason),
		})
	}
	return all
}
