package draft

import (
	"slices"
	"strconv"
	"time"

	"okienko/apps/admin/flow/setup/forms"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The entries of the office's calendar, such as closures, are edited elsewhere and saved at once. A
// draft has a calendar of its own only if it comes from a file, has days off from a file, repeats
// changes that were lost in a restore from a backup, or has a new service with a season (the days on
// which it is offered).
//
// The Calendar field of the edited plan is derived: it is always what the office would have after
// adopting the draft. So a direct edit of that field is lost, unless it is a season.
//
// Entries name desks, services and so on, which a draft may remove. [plan.Plan.FittedEntries] takes
// out the names that a plan lacks, and drops the entries that then name nothing.

// Calendar is a draft's own calendar, which the office merges with the calendar in force.
type Calendar struct {
	Entries []plan.CalendarEntry `json:"Entries"`
	Version int                  `json:"Version"` // of the office's calendar, as the author saw it
}

// HasOwnCalendar reports whether the draft brings a calendar of its own.
func (d *Draft) HasOwnCalendar() bool { return d.calendar != nil }

// asWritten returns p with the calendar that is sent to the office: the draft's own entries, if it
// has any, before they are merged with the office's.
func (d *Draft) asWritten(p plan.Plan) plan.Plan {
	if f := d.calendar; f != nil {
		p.Calendar = p.FittedEntries(f.Entries)
		p.CalendarVersion = f.Version
	}
	return p
}

// withCalendar returns p with the calendar that the office would have after adopting p. It also
// drops the absences of desks that p no longer has.
func (d *Draft) withCalendar(p plan.Plan) plan.Plan {
	isOrphan := func(a plan.Absence) bool {
		_, hasDesk := p.Desk(a.Desk)
		return !hasDesk
	}
	if slices.ContainsFunc(p.Absences, isOrphan) {
		kept := slices.DeleteFunc(slices.Clone(p.Absences), isOrphan)
		p.Absences = append([]plan.Absence(nil), kept...) // nil if none is left, since plans are compared deeply
	}

	if d.calendar == nil {
		p.Calendar = p.FittedEntries(d.base.Calendar)
		p.CalendarVersion = d.base.CalendarVersion
		return p.Marked()
	}

	merged := d.office.Merged(d.asWritten(p))
	merged.Rules = p.Rules // merging fills in defaults, but a rule that the user has emptied must stay empty
	return merged
}

// AddEntries adds entries to the draft's own calendar. now is the time in the office's time zone.
func (d *Draft) AddEntries(now time.Time, entries []plan.CalendarEntry) {
	written := d.asWritten(*d.plan)
	d.calendar = &Calendar{slices.Concat(written.Calendar, entries), written.CalendarVersion}
	d.Edit(now, func(*plan.Plan) {}) // every edit merges that calendar into the plan
}

// lostChanges is the draft's own calendar before and after [Draft.RepeatLostChanges]. Every change of
// the calendar makes a new pointer, so an equal pointer means that it has not changed since.
type lostChanges struct{ before, after *Calendar }

// RepeatLostChanges adds the changes to the calendar that were lost when the office was restored from
// a backup. A second call replaces the changes of the first, and does not add to them.
func (d *Draft) RepeatLostChanges(now time.Time, lost queue.CalendarChanges) {
	if d.RepeatsLostChanges() {
		d.calendar = d.lost.before
		d.plan = new(d.withCalendar(*d.plan))
	}

	before := d.calendar
	next := lost.Applied(d.asWritten(*d.plan))
	d.calendar = &Calendar{next.Calendar, next.CalendarVersion}
	d.plan = new(d.withCalendar(next))
	d.Edit(now, func(*plan.Plan) {}) // every edit fits the dates to the weeks, and validates
	d.lost = lostChanges{before: before, after: d.calendar}
}

// RepeatsLostChanges reports whether the calendar is as [Draft.RepeatLostChanges] has left it.
func (d *Draft) RepeatsLostChanges() bool { return d.calendar != nil && d.calendar == d.lost.after }

// keepSeasons copies the seasons that an edit has changed into the draft's own calendar.
func (d *Draft) keepSeasons(edited *plan.Plan, now time.Time) {
	seasons := seasonsIn(edited)
	if slices.EqualFunc(seasons, seasonsIn(d.plan), queue.SameEntry) {
		return
	}
	for i := range seasons {
		if seasons[i].ID == forms.SeasonPrefix { // it was just typed
			seasons[i].ID = newSeasonID(edited, now)
		}
	}

	own := Calendar{d.base.Calendar, d.base.CalendarVersion}
	if d.calendar != nil {
		own = *d.calendar
	}
	own.Entries = append(slices.DeleteFunc(slices.Clone(own.Entries), forms.IsDraftSeason), seasons...)
	d.calendar = &own
}

// seasonsIn returns the seasons of p that the office has not stored yet.
func seasonsIn(p *plan.Plan) []plan.CalendarEntry {
	return slices.DeleteFunc(slices.Clone(p.Calendar), func(e plan.CalendarEntry) bool { return !forms.IsDraftSeason(e) })
}

// newSeasonID returns the first free ID counted from the present time, so that a colleague's draft does
// not pick the same.
func newSeasonID(p *plan.Plan, now time.Time) plan.EntryID {
	for n := int64(queue.At(now)); ; n++ {
		id := plan.EntryID(forms.SeasonPrefix + strconv.FormatInt(n, 36))
		if _, isTaken := p.Entry(id); !isTaken {
			return id
		}
	}
}
