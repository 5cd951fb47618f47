package queue

import (
	"slices"

	"okienko/office/plan"
)

// LostCalendar is the calendar of data that a restore or a rescue has replaced.
type LostCalendar struct {
	Entries []plan.CalendarEntry `json:"entries,omitempty"`
	Removed []RemovedEntry       `json:"removed,omitempty"`
}

// CalendarChanges are the commands that repeat what only a LostCalendar knows.
type CalendarChanges struct {
	Removals []RemoveEntry `json:"removals,omitempty"`
	Saves    []SaveEntry   `json:"saves,omitempty"`
}

// Commands returns the changes in the order in which to make them.
func (c CalendarChanges) Commands() (all []Command) {
	for _, removal := range c.Removals {
		all = append(all, removal)
	}
	for _, save := range c.Saves {
		all = append(all, save)
	}
	return all
}

// NoteRestored marks where the office's calendar parts from that of the replaced data.
func (s *State) NoteRestored() { s.CalendarMemory.Restored = s.Plan.CalendarVersion }

// LostCalendar returns the calendar of a replaced state, with what that state still lacked of an earlier loss.
func (s *State) LostCalendar(earlier LostCalendar, now Moment) LostCalendar {
	lost := LostCalendar{Entries: slices.Clone(s.Plan.Calendar), Removed: slices.Clone(s.CalendarMemory.Removed)}
	lacking, earlierEntries := s.LostChanges(earlier, now), entriesByID(earlier.Entries)
	drop := func(id plan.EntryID) {
		lost.Entries = slices.DeleteFunc(lost.Entries, func(e plan.CalendarEntry) bool { return e.ID == id })
	}
	for _, c := range lacking.Removals {
		drop(c.Entry)
		lost.Removed = append(lost.Removed, RemovedEntry{c.Entry, c.Version})
	}
	for _, c := range lacking.Saves {
		drop(c.Entry.ID)
		lost.Entries = append(lost.Entries, *earlierEntries[c.Entry.ID])
	}
	return lost
}

// LostChanges returns what was entered, changed or removed in a lost calendar, and matters from today on.
// Whatever staff have said of an entry since the restore stays.
func (s *State) LostChanges(lost LostCalendar, now Moment) (changes CalendarChanges) {
	today, restored := s.EarliestToday(now), s.CalendarMemory.Restored
	current, stayed, removedThere := entriesByID(s.Plan.Calendar), entriesByID(lost.Entries), lastVersions(lost.Removed)
	isRetyped := make(map[string]bool)
	for _, e := range s.Plan.Calendar {
		switch {
		case e.When.EndsBefore(today) || stayed[e.ID] != nil:
		case e.Version > restored:
			isRetyped[entryGist(e)] = true
		case removedThere[e.ID] >= e.Version:
			changes.Removals = append(changes.Removals, RemoveEntry{e.ID, e.Version})
		}
	}
	removedHere := lastVersions(s.CalendarMemory.Removed)
	for _, e := range lost.Entries {
		e, isForAnybody := s.Plan.Fitted(e)
		var isLost bool
		if stored := current[e.ID]; stored == nil {
			isLost = !e.When.EndsBefore(today) && removedHere[e.ID] == 0 && e.Version > s.CalendarMemory.Forgotten
			e.Version = 0
		} else {
			hasEnded := e.When.EndsBefore(today) && stored.When.EndsBefore(today)
			isLost = !hasEnded && stored.Version <= restored && stored.Version < e.Version && !SameEntry(*stored, e)
			e.Version = stored.Version
		}
		if isLost && isForAnybody && !isRetyped[entryGist(e)] && len(s.Plan.CheckEntry(e)) == 0 {
			changes.Saves = append(changes.Saves, SaveEntry{Entry: e})
		}
	}
	return changes
}

func lastVersions(removed []RemovedEntry) map[plan.EntryID]int {
	versions := make(map[plan.EntryID]int, len(removed))
	for _, r := range removed {
		versions[r.ID] = r.Version
	}
	return versions
}

// entryGist is a fingerprint that an entry keeps when somebody types it again in other words.
func entryGist(e plan.CalendarEntry) string {
	return entrySum(plan.CalendarEntry{What: e.What, When: e.When, During: e.During, Who: e.Who})
}
