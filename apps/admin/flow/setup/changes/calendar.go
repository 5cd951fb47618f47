package changes

import (
	"slices"

	"okienko/apps/admin/flow/legacydates"
	"okienko/apps/admin/flow/setup/preview"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/hourstext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A plan's dated exceptions, such as closures, are the entries of its calendar. No form edits them,
// but a file or an undo can bring others, and an entry goes when the desk or service that it names is
// removed. A plan can also have legacy dates, which are the fields that came before entries (see
// package legacydates). This file describes both in the same words.

// entries returns a change for each calendar entry that is added, changed or removed.
func (c comparison) entries() (all []Change) {
	oldEntries := entriesByID(c.old)
	for _, e := range c.new.Calendar {
		old := oldEntries[e.ID]
		if old != nil && queue.SameEntry(*old, e) {
			continue
		}

		change := c.entryChange(e, Added, "setup.change_added")
		if old != nil {
			change = c.entryChange(e, Changed, "review.entry_changed")
			change.Before = EntryEffect(c.old, *old, c.lang)
			if c.days(*old) != c.days(e) { // the change is named after the new days
				change.Before = EntryText(c.old, *old, calendar.Date{}, c.lang)
			}
		}
		change.After = EntryEffect(c.new, e, c.lang)
		all = append(all, change)
	}

	newEntries := entriesByID(c.new)
	for _, e := range c.old.Calendar {
		if newEntries[e.ID] == nil {
			change := c.entryChange(e, Removed, "setup.change_removed")
			change.Before = EntryEffect(c.old, e, c.lang)
			all = append(all, change)
		}
	}
	return all
}

func entriesByID(p *plan.Plan) map[plan.EntryID]*plan.CalendarEntry {
	byID := make(map[plan.EntryID]*plan.CalendarEntry, len(p.Calendar))
	for i := range p.Calendar {
		byID[p.Calendar[i].ID] = &p.Calendar[i]
	}
	return byID
}

// entryChange returns a change that is named after the days of e. detail is a key in the catalogue.
func (c comparison) entryChange(e plan.CalendarEntry, kind Kind, detail string) Change {
	return Change{Kind: kind, Path: "calendar", Item: phrase.T("review.entry", "Days", c.days(e)), Detail: phrase.T(detail)}
}

func (c comparison) days(e plan.CalendarEntry) string {
	return hourstext.When(e.When, calendar.Date{}, c.lang)
}

// EntryEffect describes what a calendar entry does, without its days.
func EntryEffect(p *plan.Plan, e plan.CalendarEntry, lang string) string {
	return hourstext.Effect(p, e, lang, hourstext.NamesIn(lang))
}

// EntryText describes what an entry does and on which days, without the office's own sentence about
// it.
func EntryText(p *plan.Plan, e plan.CalendarEntry, today calendar.Date, lang string) string {
	e.Sentence = plan.Names{}
	return EntryEffect(p, e, lang) + " (" + hourstext.When(e.When, today, lang) + ")"
}

// legacyDates returns a change for each legacy date that is added or removed.
func (c comparison) legacyDates() (all []Change) {
	for _, e := range NewLegacyDates(c.old, c.new) {
		change := c.legacyChange(e, Added, "setup.change_added")
		change.After = EntryEffect(c.new, e, c.lang)
		all = append(all, change)
	}
	for _, e := range NewLegacyDates(c.new, c.old) {
		change := c.legacyChange(e, Removed, "setup.change_removed")
		change.Before = EntryEffect(c.old, e, c.lang)
		all = append(all, change)
	}
	return all
}

// legacyChange is like entryChange, for a legacy date.
func (c comparison) legacyChange(e plan.CalendarEntry, kind Kind, detail string) Change {
	name := i18n.Localize(c.lang, phrase.T("dates.kind."+string(e.What))) + ": " + DaysOf(e)
	return Change{Kind: kind, Path: "exceptions", Item: phrase.Literal(name), Detail: phrase.T(detail)}
}

// NewLegacyDates returns the legacy dates that p has and before lacks. A date is left out if an
// identical date with another ID was removed, which happens when a building has only copied it from
// the office. legacydates.Added(a, b) returns the dates that b has and a lacks, so swapping its
// arguments gives the removed dates.
func NewLegacyDates(before, p *plan.Plan) []plan.CalendarEntry {
	removed := legacydates.Added(p, before)
	return slices.DeleteFunc(legacydates.Added(before, p), func(e plan.CalendarEntry) bool {
		return slices.ContainsFunc(removed, func(o plan.CalendarEntry) bool {
			o.ID = e.ID // compare all but the IDs
			return queue.SameEntry(o, e)
		})
	})
}

// DaysOf formats the first and last day of an entry. Without an end, the text ends with a dash.
func DaysOf(e plan.CalendarEntry) string {
	days := e.When.Bounds()
	if e.When.HasEnd() {
		return preview.DateRange(days.From, days.To)
	}
	return calendartext.FormatDate(e.When.Bounds().From) + "–"
}
