package audittrail

import (
	"encoding/json"

	"okienko/office/plan"
)

// AboutCalendar, followed by an entry's ID, is the subject of a change in the calendar. The old and
// new values are a plan.CalendarEntry in JSON.
const AboutCalendar = "calendar/"

// maxCalendarValue is the maximum length of such a value. It exceeds maxValueLength, since a
// truncated entry could not be decoded and described.
const maxCalendarValue = 6000

// calendarValue returns the content of an entry as JSON. It leaves out the ID, the version, and
// each text's note of its main language.
func calendarValue(e plan.CalendarEntry) string {
	e.ID = ""
	e.Version = 0
	e.Floor = e.Floor.Marked("")
	e.Sentence = e.Sentence.Marked("")
	e.Reason = "" // it may concern a clerk's health, and the trail outlives the absence

	encoded, _ := json.Marshal(e) // plain fields: it cannot fail
	return string(encoded)
}

func calendarFacts(o Office, ids ...plan.EntryID) (all []Fact) {
	for _, id := range ids {
		if e, exists := o.Queue.Plan.Entry(id); exists {
			all = append(all, Fact{AboutCalendar + string(id), calendarValue(e)})
		}
	}
	return all
}

// compareCalendars reports each calendar entry that a new plan has added, changed or removed.
func (d differ) compareCalendars(before, after []plan.CalendarEntry) {
	// The old entries that are still unmatched in the end were removed.
	unmatched := make(map[plan.EntryID]string, len(before))
	for _, e := range before {
		unmatched[e.ID] = calendarValue(e)
	}

	for _, e := range after {
		if to := calendarValue(e); to != unmatched[e.ID] {
			d.onChange(AboutCalendar+string(e.ID), unmatched[e.ID], to)
		}
		delete(unmatched, e.ID)
	}

	for _, e := range before {
		if from := unmatched[e.ID]; from != "" {
			d.onChange(AboutCalendar+string(e.ID), from, "")
		}
	}
}
