package overview

import (
	"reflect"
	"slices"

	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// When the manager stops tickets and serving too, a calendar entry closes the services for today.
// Resuming the tickets must then remove that closure. This file finds such closures, and removes them.

// closuresNow returns the calendar entries that close some of the services now, and apply only today.
func (m Model) closuresNow(services serviceSet) (all []plan.CalendarEntry) {
	today, _ := m.today()
	for _, e := range m.planned.Entries() {
		closesOnlyToday := e.What == plan.Closed && e.When.Bounds() == calendar.Range{From: today, To: today}
		appliesNow := !e.During.Valid() || m.isNowWithin(e.During)
		if closesOnlyToday && appliesNow && e.Except.IsZero() && m.mayReopen(services, e.Who) {
			all = append(all, *e)
		}
	}
	return all
}

// mayReopen reports whether resuming the services concerns a closure of who. It does if who is exactly
// those services, or is a plain list of their department's services with one of them in it. Any
// wider closure, such as one of the whole building, is left to the calendar.
func (m Model) mayReopen(services serviceSet, who plan.Subjects) bool {
	if reflect.DeepEqual(who, services.subjects()) {
		return true
	}

	isPlainList := reflect.DeepEqual(who, plan.Subjects{Services: who.Services})
	isForeign := func(id plan.ServiceID) bool { return m.departmentOf(id) != services.department }
	return isPlainList && !slices.ContainsFunc(who.Services, isForeign) && slices.ContainsFunc(who.Services, services.has)
}

// decisionToReopen returns the commands that take the services out of their closures, and their
// undoing. A closure that names other services too remains for those. There is one command for each
// closure, and each raises the calendar's version by one.
func (m Model) decisionToReopen(services serviceSet) (d decision) {
	for i, closure := range m.closuresNow(services) {
		rest := closure
		rest.Who.Services = slices.DeleteFunc(slices.Clone(closure.Who.Services), services.has)
		restored := closure

		if len(rest.Who.Services) > 0 {
			d.commands = append(d.commands, queue.SaveEntry{Entry: rest})
			restored.Version = m.office.Queue.Plan.CalendarVersion + i + 1 // the version that rest gets
		} else {
			d.commands = append(d.commands, queue.RemoveEntry{Entry: closure.ID, Version: closure.Version})
			d.effects = []phrase.Text{phrase.T("now.effect.reopen_entry")}
			restored.ID = m.newEntryID() + plan.EntryID("-"+itoa(i)) // a removed entry comes back as a new one
			restored.Version = 0
		}
		d.undo = append(d.undo, queue.SaveEntry{Entry: restored})
	}
	return d
}
