package setup

import (
	"reflect"
	"slices"

	"okienko/office/plan"
	"okienko/office/queue"
)

// A draft's calendar is always what the office would have after adopting the draft, and is worked out anew whenever
// either changes. Of edits to it, only those that keepSeasons takes over last.

// FileCalendar is the calendar of a loaded file, which the office merges with its own.
type FileCalendar struct {
	Entries []plan.CalendarEntry
	Version int // that its author saw
}

// asWritten returns a draft with the calendar that is sent to the office.
func (m *Model) asWritten(p plan.Plan) plan.Plan {
	if f := m.fileCalendar; f != nil {
		p.Calendar, p.CalendarVersion = p.FittedEntries(f.Entries), f.Version
	}
	return p
}

// withCalendar returns a draft with the calendar that adopting it would leave.
func (m *Model) withCalendar(p plan.Plan) plan.Plan {
	isOrphan := func(a plan.Absence) bool {
		_, hasDesk := p.Desk(a.Desk)
		return !hasDesk
	}
	if slices.ContainsFunc(p.Absences, isOrphan) {
		p.Absences = append([]plan.Absence(nil), slices.DeleteFunc(slices.Clone(p.Absences), isOrphan)...)
	}
	if m.fileCalendar == nil {
		p.Calendar, p.CalendarVersion = p.FittedEntries(m.base.Calendar), m.base.CalendarVersion
		return p.Marked()
	}
	merged := m.plans.Merged(m.asWritten(p))
	merged.Rules = p.Rules // an emptied field stays empty
	return merged
}

// WithLostChanges returns the model with a draft that repeats what a restore has lost of the calendar.
func (m Model) WithLostChanges(changes queue.CalendarChanges) Model {
	if m.fileCalendar == m.files.withLost { // a newer answer replaces the earlier
		m.fileCalendar = m.files.beforeLost
		m.draft = m.withCalendar(m.draft)
	}
	m.files.beforeLost = m.fileCalendar
	next := changes.Applied(m.asWritten(m.draft))
	m.fileCalendar, m.files.isForCalendar = &FileCalendar{next.Calendar, next.CalendarVersion}, true
	m.draft = m.withCalendar(next)
	m.editDraft(func(*plan.Plan) {})
	m.files.withLost = m.fileCalendar
	return m
}

// droppedEntries counts the office's entries that the draft leaves without a subject.
func (m *Model) droppedEntries() int {
	return len(m.base.Calendar) - len(m.draft.FittedEntries(m.base.Calendar))
}

// plansOf returns the part of a state by which plans are merged.
func plansOf(q *queue.State) *queue.State {
	return &queue.State{Plan: q.Plan, Previous: q.Previous, CalendarMemory: q.CalendarMemory}
}

// isSamePlan also counts absences, since old ones are erased without a new version.
func isSamePlan(a, b *plan.Plan) bool {
	return a.Version() == b.Version() && len(a.Absences) == len(b.Absences) && len(a.Calendar) == len(b.Calendar)
}

func isAbsence(e plan.CalendarEntry) bool { return e.What == plan.Away }

func absencesIn(p *plan.Plan) []plan.CalendarEntry {
	return slices.DeleteFunc(slices.Clone(p.Calendar), func(e plan.CalendarEntry) bool { return !isAbsence(e) })
}

// withoutAbsences returns the draft as it may be stored. The office erases absences, and could not reach this copy.
// Its own entries are left out too, since they return from it.
func (d Draft) withoutAbsences() Draft {
	isNew := func(a plan.Absence) bool { return !slices.Contains(d.Began.Absences, a) }
	isRemoved := func(a plan.Absence) bool {
		_, hasDesk := d.Plan.Desk(a.Desk)
		return hasDesk && !slices.Contains(d.Plan.Absences, a)
	}
	d.LacksAbsences = d.LacksAbsences || slices.ContainsFunc(d.Plan.Absences, isNew) || slices.ContainsFunc(d.Began.Absences, isRemoved)
	if d.File != nil {
		isSame := slices.EqualFunc(d.Plan.FittedEntries(absencesIn(&d.Began)), absencesIn(&d.Plan), queue.SameEntry)
		d.LacksAbsences = d.LacksAbsences || !isSame || !reflect.DeepEqual(d.Began.Absences, d.Plan.Absences)
		d.File = &FileCalendar{slices.DeleteFunc(slices.Clone(d.File.Entries), isAbsence), d.File.Version}
	}
	for _, p := range []*plan.Plan{&d.Began, &d.Plan} {
		p.Calendar, p.CalendarVersion, p.Absences = nil, 0, nil
	}
	return d
}

// withAbsencesOf completes a stored calendar, which would otherwise remove the office's absences.
func (f *FileCalendar) withAbsencesOf(current *plan.Plan) *FileCalendar {
	if f == nil {
		return nil
	}
	absences := slices.DeleteFunc(absencesIn(current), func(a plan.CalendarEntry) bool {
		return slices.ContainsFunc(f.Entries, func(e plan.CalendarEntry) bool { return e.ID == a.ID })
	})
	return &FileCalendar{slices.Concat(f.Entries, absences), f.Version}
}
