package overview

import (
	"reflect"
	"slices"
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A stop ends only the issuing of tickets. If a department or a service also stops serving, a
// calendar entry closes it for today, and the waiting residents are informed through that entry.

// newEntryID returns an ID for a closure, made of the time and the calendar's version.
func (m Model) newEntryID() plan.EntryID {
	return plan.EntryID("closed-" + strconv.FormatInt(int64(m.now), 36) + "-" + itoa(m.office.Queue.Plan.CalendarVersion))
}

// closure returns the entry that closes the chosen services for today.
func (m Model) closure() plan.CalendarEntry {
	today, _ := m.today()
	return plan.CalendarEntry{
		What: plan.Closed,
		When: calendar.Between(today, today),
		Who:  m.chosenSubjects(),
	}
}

// withClosure makes d close the chosen services by a calendar entry, until the form's end time or
// for the rest of the day.
func (m Model) withClosure(d decision) decision {
	e := m.closure()
	effect := phrase.T("now.effect.shut_unserved")
	e.ID = m.newEntryID()
	e.Sentence = m.sentence()
	if m.until() > 0 && m.until() < m.chosenClose() {
		e.During = calendar.Span{
			From: calendar.TimeOfDay(m.minuteOfDay(m.now)),
			To:   calendar.TimeOfDay(m.minuteOfDay(m.until())),
		}
		effect = phrase.T("now.effect.shut_held", "Time", m.clock(m.until()))
	}
	e.Cancels = m.dutiesDespite(e)
	d.effects = append(d.effects, effect)

	version := m.office.Queue.Plan.CalendarVersion + 1 // the version that the entry gets when it is saved
	d.commands = []office.Command{queue.SaveEntry{Entry: e}}
	d.undo = []office.Command{queue.RemoveEntry{Entry: e.ID, Version: version}}

	// End a manager's pause of these services. It would outlast the closure, and go on saying that
	// appointments are valid. Undo restores such pauses before it removes the closure.
	for _, stop := range m.chosenStops() {
		if stop.Pause && !stop.ByDesks {
			d.commands = append(d.commands, queue.ResumeService{Service: stop.Service})
			d.undo = slices.Insert(d.undo, 0, stopCommand(stop))
		}
	}

	d.isInEffect = func(s *queue.State) bool {
		stored, _ := s.Plan.Entry(e.ID)
		return stored.Version == version
	}
	return d
}

// dutiesDespite returns today's duties that would keep some of the closed services open, and which
// the closure must therefore cancel. A duty is a calendar entry that keeps something open although
// the rest of the office is closed.
func (m Model) dutiesDespite(closure plan.CalendarEntry) (ids []plan.EntryID) {
	p := &m.office.Queue.Plan
	for _, e := range m.planned.Entries() {
		if e.What == plan.OnDuty {
			ids = append(ids, e.ID)
		}
	}

	// cancelling returns today as it would be if the closure cancelled the given duties. The list
	// is cloned because DeleteFunc below changes ids while it runs.
	all := slices.Clone(ids)
	cancelling := func(duties []plan.EntryID) plan.Day {
		closure.Cancels = duties
		return p.WithEntry(closure).On(m.planned.Date)
	}

	// Cancelling a duty needs the right to it, so a duty is left out if keeping it changes none of
	// the closed services. Whoever closes the tax department thus needs no right to the registry's
	// duty.
	return slices.DeleteFunc(ids, func(duty plan.EntryID) bool {
		i := slices.Index(all, duty)
		closed := cancelling(all)
		kept := cancelling(slices.Concat(all[:i], all[i+1:]))
		isKeptOpen := func(id plan.ServiceID) bool { return kept.Service(id).Planned != closed.Service(id).Planned }
		return !slices.ContainsFunc(p.ServicesOf(closure), isKeptOpen)
	})
}

// chosenClose returns when the last of the chosen services closes today.
func (m Model) chosenClose() (last queue.Moment) {
	for _, id := range m.chosenServices() {
		_, closes := m.office.Queue.HoursOf(id)
		last = max(last, closes)
	}
	return last
}

// closuresNow returns the entries that close chosen services now, and apply only today. Each names
// either exactly what is chosen, or some services of the department.
func (m Model) closuresNow() (all []plan.CalendarEntry) {
	own := m.closure()
	minute := calendar.TimeOfDay(m.minuteOfDay(m.now))
	for _, e := range m.planned.Entries() {
		closesOnlyToday := e.What == own.What && e.When.Bounds() == own.When.Bounds()
		isOfChosen := (reflect.DeepEqual(e.Who, own.Who) || m.listsChosenService(e.Who)) && e.Except.IsZero()
		appliesNow := !e.During.Valid() || e.During.Holds(minute, minute+1)
		if closesOnlyToday && isOfChosen && appliesNow {
			all = append(all, *e)
		}
	}
	return all
}

// listsChosenService reports whether who is merely a list of the department's services, with a chosen
// service among them.
func (m Model) listsChosenService(who plan.Subjects) bool {
	isForeign := func(id plan.ServiceID) bool { return m.departmentOf(id) != m.department }
	isList := reflect.DeepEqual(who, plan.Subjects{Services: who.Services})
	return isList && !slices.ContainsFunc(who.Services, isForeign) && slices.ContainsFunc(who.Services, m.isChosen)
}

func (m Model) isChosen(id plan.ServiceID) bool { return slices.Contains(m.chosenServices(), id) }

// withoutClosures extends a decision to resume tickets, so that it also removes the entries of
// [Model.closuresNow]. An entry that closes other services too remains for those.
func (m Model) withoutClosures(d decision) decision {
	closures := m.closuresNow()
	isResumed := d.isInEffect
	removesEntry := false
	for i, e := range closures {
		rest := e
		rest.Who.Services = slices.DeleteFunc(slices.Clone(e.Who.Services), m.isChosen)
		if len(rest.Who.Services) > 0 {
			e.Version = m.office.Queue.Plan.CalendarVersion + i + 1 // the version that rest gets when it is saved
			d.commands = append(d.commands, queue.SaveEntry{Entry: rest})
			d.undo = append(d.undo, queue.SaveEntry{Entry: e})
			continue
		}

		removesEntry = true
		d.commands = append(d.commands, queue.RemoveEntry{Entry: e.ID, Version: e.Version})
		// Undoing saves the closure again, as a new entry.
		e.ID = m.newEntryID() + plan.EntryID("-"+itoa(i))
		e.Version = 0
		d.undo = append(d.undo, queue.SaveEntry{Entry: e})
	}

	if removesEntry {
		d.effects = append(d.effects, phrase.T("now.effect.reopen_entry"))
	}
	if closures != nil {
		version := m.office.Queue.Plan.CalendarVersion + len(closures) // each change raises it by one
		d.isInEffect = func(s *queue.State) bool { return isResumed(s) && s.Plan.CalendarVersion == version }
	}
	return d
}
