package draft

import (
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
)

// A colleague may adopt another plan while the user works on a draft, and a stored draft may be older
// than the plan in force. In both cases the draft is rebased, by a three-way merge: what the user has
// changed since her starting point is applied to the office's current plan.

// Outcome says what a rebase has meant for the user's changes.
type Outcome int

// The outcomes. If several apply, the first is reported.
const (
	LostAbsences   Outcome = iota // a stored draft lacks its changes to absences, which are never stored
	NoChanges                     // there were none, or the office now has them all
	Conflicting                   // somebody else has changed the same values
	Restored                      // a stored draft is back
	DropsEntries                  // applying the draft would now remove further calendar entries
	MergedPlan                    // the changes were carried over to a new revision
	MergedCalendar                // only the calendar has changed under them
)

// Rebase describes a rebase that has taken place.
type Rebase struct {
	Outcome Outcome
	Before  *plan.Plan // the edited plan as it was, whose items may have had other indexes
}

// Follow takes the office's latest state and feature level. If its plan has changed, Follow rebases the
// draft and returns true.
func (d *Draft) Follow(q *queue.State, level int) (Rebase, bool) {
	isSame := d.isLoaded && isSamePlan(&q.Plan, d.base)
	d.isLoaded = true
	d.level = level
	d.office = &queue.State{Plan: q.Plan, Previous: q.Previous, CalendarMemory: q.CalendarMemory}
	if isSame {
		return Rebase{}, false
	}

	old := *d
	d.base = new(edit.Clone(q.Plan))
	d.previous = new(plan.Plan)
	if q.Previous.Revision > 0 { // an undo merges the previous calendar with the calendar in force
		d.previous = new(edit.Clone(d.office.Merged(q.Previous)))
	}
	hasConflicts := d.merge(old.base, old.plan)

	rebase := Rebase{Before: old.plan}
	switch {
	case !d.HasChanges():
		rebase.Outcome = NoChanges
	case hasConflicts:
		rebase.Outcome = Conflicting
	case d.droppedEntries() > old.droppedEntries():
		rebase.Outcome = DropsEntries
	case d.base.Revision != old.base.Revision: // saving a calendar entry makes no new revision
		rebase.Outcome = MergedPlan
	default:
		rebase.Outcome = MergedCalendar
	}
	return rebase, true
}

// Restore replaces the changes with those of a stored draft. The draft must be loaded.
func (d *Draft) Restore(stored Stored) Rebase {
	d.calendar = stored.File.withAbsencesOf(&d.office.Plan)
	d.invalid = stored.InvalidInputs
	hasConflicts := d.merge(&stored.Base, &stored.Plan)

	rebase := Rebase{Before: &stored.Plan}
	switch {
	case stored.LacksAbsences:
		rebase.Outcome = LostAbsences
	case !d.HasChanges():
		rebase.Outcome = NoChanges
	case hasConflicts:
		rebase.Outcome = Conflicting
	default:
		rebase.Outcome = Restored
	}
	return rebase
}

// merge makes the edited plan the plan in force, with the changes that lead from start to edited.
func (d *Draft) merge(start, edited *plan.Plan) (hasConflicts bool) {
	merged := *d.base
	var conflicts []string
	if Differ(*start, *edited) || d.calendar != nil {
		merged, conflicts = edit.Merge(*start, *edited, *d.base)
		merged = d.withCalendar(merged)
	}

	d.count.fieldID = "" // the changes are counted again, even while the user types
	d.setPlan(merged)
	d.remapInputs(edited)
	return len(conflicts) > 0
}

// isSamePlan compares versions. It also counts absences and entries, since old absences are erased without a new version.
func isSamePlan(a, b *plan.Plan) bool {
	return a.Version() == b.Version() && len(a.Absences) == len(b.Absences) && len(a.Calendar) == len(b.Calendar)
}

// droppedEntries counts the calendar entries that applying the draft would remove, because the
// draft removes everything that they refer to.
func (d *Draft) droppedEntries() int {
	return len(d.base.Calendar) - len(d.plan.FittedEntries(d.base.Calendar))
}
