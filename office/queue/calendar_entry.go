package queue

import (
	"okienko/office/feature"
	"okienko/office/plan"
)

// Calendar entries, such as closures and absences, are edited one at a time, without a new revision
// of the plan. Every change raises the plan's CalendarVersion. A command states the version of the
// entry that its author saw, so that two people cannot overwrite each other's changes.
//
// The plan also has older lists of closures, absences and the like, which predate the calendar.
// [plan.Plan.OldEntries] presents them as entries, and IsOld recognises their IDs.

// SaveEntry adds an entry to the calendar, or changes the entry with the same ID. Entry.Version is
// the version that its author saw, or zero for a new entry.
type SaveEntry struct {
	Entry    plan.CalendarEntry `json:"entry"`
	Replaces plan.EntryID       `json:"replaces,omitempty"` // one of plan.Plan.OldEntries, which is removed

	// KeepBookings keeps the appointments that the change displaces, where they can still take place.
	KeepBookings bool `json:"keep_bookings,omitempty" level:"20"`
}

// RemoveEntry removes an entry from the calendar. It may be one of [plan.Plan.OldEntries].
type RemoveEntry struct {
	Entry   plan.EntryID `json:"entry"`
	Version int          `json:"version,omitempty"` // the version that its author saw

	KeepBookings bool `json:"keep_bookings,omitempty" level:"20"` // see SaveEntry
}

// CalendarChanged reports that an entry was saved or removed.
type CalendarChanged struct {
	Entry   plan.EntryID `json:"entry"`
	Removed bool         `json:"removed,omitempty"`
}

// Kind names the command in the log.
func (SaveEntry) Kind() string { return "save_entry" }

// Kind names the command in the log.
func (RemoveEntry) Kind() string { return "remove_entry" }

// Kind names the event in stored answers.
func (CalendarChanged) Kind() string { return "calendar_changed" }

// FeatureLevel returns the level that the command needs.
func (SaveEntry) FeatureLevel() int { return feature.CalendarEntries }

// FeatureLevel returns the level that the command needs.
func (RemoveEntry) FeatureLevel() int { return feature.CalendarEntries }

func (c SaveEntry) apply(s *State, at Moment) ([]Event, *Refusal) {
	entry := s.Plan.Tidied(c.Entry)
	if r := s.checkSavedEntry(entry, c.Replaces); r != nil {
		return nil, r
	}

	// Saving an unchanged entry must not raise its version, which would outdate colleagues' open forms.
	if stored, _ := s.Plan.Entry(entry.ID); c.Replaces == "" && SameEntry(stored, entry) {
		return []Event{CalendarChanged{Entry: entry.ID}}, nil
	}

	entry.Version = s.Plan.CalendarVersion + 1
	next := s.Plan.WithoutEntry(c.Replaces).WithEntry(entry)
	if r := s.limitCalendar(next, at); r != nil {
		return nil, r
	}
	s.changeCalendar(next, c.Replaces)
	return []Event{CalendarChanged{Entry: entry.ID}}, nil
}

// checkSavedEntry refuses an entry that is invalid, or whose stored version has been changed or
// removed meanwhile.
func (s *State) checkSavedEntry(entry plan.CalendarEntry, replaces plan.EntryID) *Refusal {
	stored, exists := s.Plan.Entry(entry.ID)
	_, hasReplaced := s.Plan.Entry(replaces)
	switch {
	case s.Plan.Revision == 0:
		return refuse(NoPlan)
	case replaces != "" && !replaces.IsOld():
		return refuse(WrongRequest, "field", "replaces")
	case replaces != "" && !hasReplaced, entry.Version != 0 && !exists:
		return refuse(EntryRemoved)
	case entry.Version != stored.Version:
		return refuse(EntryChanged)
	}

	problems := s.Plan.CheckEntry(entry)
	if len(problems) == 0 {
		return nil
	}

	code := WrongEntry
	// Fitted drops the names that the plan lacks, so a difference means that the entry has such a name.
	if fitted, _ := s.Plan.Fitted(entry); !SameEntry(fitted, entry) {
		code = UnknownSubject
	}
	return refuse(code, "path", problems[0].Path, "text", problems[0].Text)
}

func (c RemoveEntry) apply(s *State, _ Moment) ([]Event, *Refusal) {
	switch stored, exists := s.Plan.Entry(c.Entry); {
	case !exists:
		return nil, refuse(EntryRemoved)
	case stored.Version != c.Version:
		return nil, refuse(EntryChanged)
	}

	// Going back to the previous plan adds its entries of version 0 as new ones (see undoOf). It
	// must not add this one.
	if e, has := s.Previous.Entry(c.Entry); has && e.Version == 0 && !c.Entry.IsOld() {
		s.Previous = *s.Previous.WithoutEntry(c.Entry)
	}

	s.changeCalendar(s.Plan.WithoutEntry(c.Entry), c.Entry)
	return []Event{CalendarChanged{Entry: c.Entry, Removed: true}}, nil
}

// changeCalendar switches to a plan that differs from the current one only in its entries. removed
// is the entry that the change removes or replaces, if any; it matters only if it is one of
// plan.Plan.OldEntries.
func (s *State) changeCalendar(next *plan.Plan, removed plan.EntryID) {
	before := s.Plan
	s.Plan = *next
	s.Plan.CalendarVersion++

	s.CalendarMemory.noteRemoved(before.Calendar, s.Plan.Calendar)
	if removed.IsOld() {
		s.CalendarMemory.noteRemovedRecords(&before, &s.Plan)
	}

	s.syncWithPlan(&before)
}
