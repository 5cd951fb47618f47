package setup

import (
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
)

// A season is the days on which a service is offered, kept as an entry of the calendar. For a new
// service the draft carries that entry, so the office gets the service and its season at once.
//
// The draft's Calendar is rebuilt after every edit, from the office's calendar and from
// Model.fileCalendar, which holds the draft's own entries. So a season that the field writes into the
// draft lasts only because storeSeasons copies it to fileCalendar during the same edit.

const (
	seasonField  = "season"
	seasonPrefix = "first-season-" // begins the entry's ID
)

// isDraftSeason reports whether e is the season of a new service, and exists only in the draft.
func isDraftSeason(e plan.CalendarEntry) bool {
	return e.Version == 0 && strings.HasPrefix(string(e.ID), seasonPrefix) // no version: not stored yet
}

func draftSeasons(p *plan.Plan) []plan.CalendarEntry {
	return slices.DeleteFunc(slices.Clone(p.Calendar), func(e plan.CalendarEntry) bool { return !isDraftSeason(e) })
}

// season adds the field for the days of service i, while that service is only in the draft.
// The field is marked isMirror, since compareEntries already lists the entry in the review.
func (f *form) season(p *plan.Plan, i int) {
	only := []plan.ServiceID{p.Services[i].ID}
	isOwn := func(e plan.CalendarEntry) bool { return isDraftSeason(e) && slices.Equal(e.Who.Services, only) }
	if !edit.IsNew(string(only[0])) && !slices.ContainsFunc(p.Calendar, isOwn) {
		return
	}

	f.add(seasonField, field{
		isMirror:      true,
		emptyKey:      "offered.from_today",
		parseErrorKey: "dates.fault_days",
		get: func(p *plan.Plan) string {
			if at := slices.IndexFunc(p.Calendar, isOwn); at >= 0 {
				return calendartext.FormatWhen(calendartext.When{Period: p.Calendar[at].When}, p.Lang())
			}
			return ""
		},
		set: func(p *plan.Plan, text string, today calendar.Date) bool {
			p.Calendar = slices.DeleteFunc(p.Calendar, isOwn)
			if strings.TrimSpace(text) == "" {
				return true
			}

			when, ok := calendartext.ParseWhen(text, today)
			if !ok || when.During.Valid() || when.Period.EndsBefore(today) { // a season has whole days, and is not over
				return false
			}
			p.Calendar = append(p.Calendar, plan.CalendarEntry{
				ID:   seasonPrefix,
				What: plan.OfferedOnly,
				When: when.Period,
				Who:  plan.Subjects{Services: only},
			})
			return true
		},
	})
}

// storeSeasons copies the seasons of an edited draft into fileCalendar, from which the draft's calendar is rebuilt.
func (m *Model) storeSeasons(edited *plan.Plan) {
	seasons := draftSeasons(edited)
	if slices.EqualFunc(seasons, draftSeasons(&m.draft), queue.SameEntry) {
		return
	}

	for i := range seasons {
		// A season that was just typed has the bare prefix for an ID. It gets the first free ID counted from
		// the present time, so that a colleague's draft does not pick the same.
		for n := int64(m.now); seasons[i].ID == seasonPrefix; n++ {
			id := plan.EntryID(seasonPrefix + strconv.FormatInt(n, 36))
			if _, isTaken := edited.Entry(id); !isTaken {
				seasons[i].ID = id
			}
		}
	}

	written := FileCalendar{m.base.Calendar, m.base.CalendarVersion}
	if m.fileCalendar != nil {
		written = *m.fileCalendar
	}
	written.Entries = append(slices.DeleteFunc(slices.Clone(written.Entries), isDraftSeason), seasons...)
	m.fileCalendar = &written
}
