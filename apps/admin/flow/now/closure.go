package now

import (
	"reflect"
	"slices"
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A stop ends only the tickets. A department that also stops serving is closed by an entry for today, from which
// those who wait learn it.

func (pb *pageBuilder) addCloseFields() {
	pb.addStopFields()
	if !pb.hasCalendar() {
		return
	}
	if len(pb.shownStatus().waiting) == 0 && !pb.form.endsServing { // nobody waits, so there is nothing to ask
		return
	}
	name := func(ends bool) phrase.Text {
		if ends {
			return phrase.T("now.waiting_unserved")
		}
		return phrase.T("now.waiting_served")
	}
	pb.Choice("serving", "now.field_waiting", builder.OneOf(pb.form.endsServing, setter(pb, &pb.form.endsServing), name, false, true))
}

func (m Model) newEntryID() plan.EntryID {
	return plan.EntryID("closed-" + strconv.FormatInt(int64(m.now), 36) + "-" + itoa(m.office.Queue.Plan.CalendarVersion))
}

// closure returns the entry that closes the department for today.
func (m Model) closure() plan.CalendarEntry {
	today, _ := m.today()
	return plan.CalendarEntry{
		What: plan.Closed,
		When: calendar.Between(today, today),
		Who:  plan.Subjects{Departments: []plan.DepartmentID{m.department}},
	}
}

// withClosure makes a decision close the department by an entry.
func (m Model) withClosure(d decision) decision {
	e := m.closure()
	effect := phrase.T("now.effect.shut_unserved")
	e.ID, e.Sentence = m.newEntryID(), m.sentence()
	if m.until() > 0 && m.until() < m.departmentCloses() {
		e.During = calendar.Span{From: calendar.TimeOfDay(m.minuteOfDay(m.now)), To: calendar.TimeOfDay(m.minuteOfDay(m.until()))}
		effect = phrase.T("now.effect.shut_held", "Time", m.clock(m.until()))
	}
	e.Cancels = m.dutiesDespite(e)
	if m.hasDuration() {
		d.effects = append(d.effects, effect)
	}
	version := m.office.Queue.Plan.CalendarVersion + 1 // the version that the entry gets when it is saved
	d.commands = []office.Command{queue.SaveEntry{Entry: e}}
	d.undo = []office.Command{queue.RemoveEntry{Entry: e.ID, Version: version}}
	d.isInEffect = func(s *queue.State) bool {
		stored, _ := s.Plan.Entry(e.ID)
		return stored.Version == version
	}
	return d
}

// dutiesDespite returns today's duties that would keep some services open in spite of their closure.
func (m Model) dutiesDespite(closure plan.CalendarEntry) (ids []plan.EntryID) {
	p := &m.office.Queue.Plan
	for _, e := range m.planned.Entries() {
		if e.What == plan.OnDuty {
			ids = append(ids, e.ID)
		}
	}
	all := slices.Clone(ids)
	cancelling := func(duties []plan.EntryID) plan.Day {
		closure.Cancels = duties
		return p.WithEntry(closure).On(m.planned.Date)
	}

	// Cancelling a duty needs the right to it, so one is left out if keeping it changes none of the closed services.
	// Whoever closes the tax department thus needs no right to the registry's duty.
	return slices.DeleteFunc(ids, func(duty plan.EntryID) bool {
		i := slices.Index(all, duty)
		closed := cancelling(all)
		kept := cancelling(slices.Concat(all[:i], all[i+1:]))
		isKeptOpen := func(id plan.ServiceID) bool { return kept.Service(id).Planned != closed.Service(id).Planned }
		return !slices.ContainsFunc(p.ServicesOf(closure), isKeptOpen)
	})
}

// departmentCloses returns when the last of the department's services closes today.
func (m Model) departmentCloses() (last queue.Moment) {
	for _, s := range m.office.Queue.Plan.Services {
		_, closes := m.office.Queue.HoursOf(s.ID)
		if s.Department == m.department {
			last = max(last, closes)
		}
	}
	return last
}

// closuresNow returns the entries that close the department now, and say nothing of others or of another day.
func (m Model) closuresNow() (all []plan.CalendarEntry) {
	own := m.closure()
	minute := calendar.TimeOfDay(m.minuteOfDay(m.now))
	for _, e := range m.planned.Entries() {
		closesOnlyToday := e.What == own.What && e.When.Bounds() == own.When.Bounds()
		isOfDepartment := reflect.DeepEqual(e.Who, own.Who) && e.Except.IsZero()
		holdsNow := !e.During.Valid() || e.During.Holds(minute, minute+1)
		if closesOnlyToday && isOfDepartment && holdsNow {
			all = append(all, *e)
		}
	}
	return all
}

// withoutClosures makes a decision also remove the entries of closuresNow.
func (m Model) withoutClosures(d decision) decision {
	closures := m.closuresNow()
	isResumed := d.isInEffect
	for i, e := range closures {
		d.commands = append(d.commands, queue.RemoveEntry{Entry: e.ID, Version: e.Version})
		// Undoing saves the closure again, as a new entry.
		e.ID, e.Version = m.newEntryID()+plan.EntryID("-"+itoa(i)), 0
		d.undo = append(d.undo, queue.SaveEntry{Entry: e})
	}
	if closures != nil {
		version := m.office.Queue.Plan.CalendarVersion + len(closures) // each removal raises it by one
		d.effects = append(d.effects, phrase.T("now.effect.reopen_entry"))
		d.isInEffect = func(s *queue.State) bool { return isResumed(s) && s.Plan.CalendarVersion == version }
	}
	return d
}
