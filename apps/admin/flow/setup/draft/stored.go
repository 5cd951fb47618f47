package draft

import (
	"reflect"
	"slices"

	"okienko/apps/admin/flow/setup/guide"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Stored is one person's unapplied changes, as they are kept in a file on this computer. It has either
// two plans, or the guide's answers, or nothing.
type Stored struct {
	Base          plan.Plan      `json:"Began"`          // the plan in force on which the changes were made
	Plan          plan.Plan      `json:"Plan"`           // the edited plan
	InvalidInputs []InvalidInput `json:"Unread"`         // field texts that did not parse
	Guide         guide.Answers  `json:"Guide,omitzero"` // in an office without a plan

	File          *Calendar `json:"File,omitempty"`          // the draft's own calendar entries, if any
	LacksAbsences bool      `json:"LacksAbsences,omitempty"` // the draft had changed absences, and those are never stored
}

// hasPlan reports whether there is an edited plan to restore.
func (s Stored) hasPlan() bool { return s.Plan.Revision > 0 }

// ToStore returns the unapplied changes in their stored form. The first plan of an office is not stored.
func (d *Draft) ToStore() Stored {
	if !d.HasChanges() || !d.HasBase() {
		return Stored{}
	}

	stored := Stored{Base: *d.base, Plan: *d.plan, File: d.calendar}
	stored.InvalidInputs = append(stored.InvalidInputs, d.invalid...) // nil if there are none
	return stored.withoutAbsences()
}

// withoutAbsences returns the draft as it may be stored on this computer.
//
// Absences of staff are left out: the office erases old ones, but could not erase them from a draft
// on this disk. LacksAbsences records that a change to them is lost in this way. The office's other
// calendar entries are left out too, since a restored draft gets them from the office again.
//
// A plan can hold absences in two forms, and both are handled: in its older field Absences, and as
// calendar entries of the kind plan.Away. s.Base is the plan before the user's changes.
func (s Stored) withoutAbsences() Stored {
	isNew := func(a plan.Absence) bool { return !slices.Contains(s.Base.Absences, a) }

	// An absence that went away together with its desk is no change of its own.
	isRemoved := func(a plan.Absence) bool {
		_, hasDesk := s.Plan.Desk(a.Desk)
		return hasDesk && !slices.Contains(s.Plan.Absences, a)
	}
	if slices.ContainsFunc(s.Plan.Absences, isNew) || slices.ContainsFunc(s.Base.Absences, isRemoved) {
		s.LacksAbsences = true
	}

	if s.File != nil {
		isSame := slices.EqualFunc(s.Plan.FittedEntries(absencesIn(&s.Base)), absencesIn(&s.Plan), queue.SameEntry)
		if !isSame || !reflect.DeepEqual(s.Base.Absences, s.Plan.Absences) {
			s.LacksAbsences = true
		}
		s.File = &Calendar{slices.DeleteFunc(slices.Clone(s.File.Entries), isAbsence), s.File.Version}
	}

	for _, p := range []*plan.Plan{&s.Base, &s.Plan} {
		p.Calendar = nil
		p.CalendarVersion = 0
		p.Absences = nil
	}
	return s
}

// withAbsencesOf returns a stored calendar with the absences of the current plan added. Without
// them, applying the restored draft would remove the office's absences. It returns nil if c is nil.
func (c *Calendar) withAbsencesOf(current *plan.Plan) *Calendar {
	if c == nil {
		return nil
	}

	absences := slices.DeleteFunc(absencesIn(current), func(a plan.CalendarEntry) bool {
		return slices.ContainsFunc(c.Entries, func(e plan.CalendarEntry) bool { return e.ID == a.ID })
	})
	return &Calendar{slices.Concat(c.Entries, absences), c.Version}
}

func isAbsence(e plan.CalendarEntry) bool { return e.What == plan.Away }

func absencesIn(p *plan.Plan) []plan.CalendarEntry {
	return slices.DeleteFunc(slices.Clone(p.Calendar), func(e plan.CalendarEntry) bool { return !isAbsence(e) })
}
