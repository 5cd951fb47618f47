package queue

import "okienko/office/plan"

// SaveEntry adds an entry to the calendar, or changes the one with its id. Entry.Version is that which its author
// saw, or zero for a new one.
type SaveEntry struct {
	Entry    plan.CalendarEntry `json:"entry"`
	Replaces plan.EntryID       `json:"replaces,omitempty"` // one of plan.Plan.OldEntries, which goes
}

// RemoveEntry takes an entry out of the calendar. It may be one of plan.Plan.OldEntries.
type RemoveEntry struct {
	Entry   plan.EntryID `json:"entry"`
	Version int          `json:"version,omitempty"` // that its author saw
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
func (SaveEntry) FeatureLevel() int { return plan.StaffLevel }

// FeatureLevel returns the level that the command needs.
func (RemoveEntry) FeatureLevel() int { return plan.StaffLevel }

func (c SaveEntry) apply(s *State, at Moment) ([]Event, *Refusal) {
	if problems := s.Plan.CheckEntry(c.Entry); len(problems) > 0 {
		return nil, refuse(WrongPlan, "path", problems[0].Path, "text", problems[0].Text)
	}
	c.Entry.Version = s.Plan.CalendarVersion + 1
	s.changeCalendar(s.Plan.WithoutEntry(c.Replaces).WithEntry(c.Entry), at)
	return []Event{CalendarChanged{Entry: c.Entry.ID}}, nil
}

func (c RemoveEntry) apply(s *State, at Moment) ([]Event, *Refusal) {
	s.changeCalendar(s.Plan.WithoutEntry(c.Entry), at)
	return []Event{CalendarChanged{Entry: c.Entry, Removed: true}}, nil
}

func (s *State) changeCalendar(next *plan.Plan, at Moment) {
	before := s.Plan
	s.Plan = *next
	s.Plan.CalendarVersion++
	s.followPlan(&before, at)
}
