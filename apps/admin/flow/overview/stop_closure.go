package overview

import (
	"slices"
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A stop ends only the issuing of tickets. If the manager says that the services also stop serving,
// a calendar entry closes them instead, and the waiting residents are informed through that entry.
// This file makes such a closure. stop_reopen.go removes it again.

// decisionToClose returns the decision to close the services of r by a calendar entry, until the end
// time of r or for the rest of the day.
func (m Model) decisionToClose(r stopRequest) decision {
	s := &m.office.Queue
	today, _ := m.today()
	closure := plan.CalendarEntry{
		ID:       m.newEntryID(),
		What:     plan.Closed,
		When:     calendar.Between(today, today),
		Who:      r.services.subjects(),
		Sentence: tidied(r.reason),
	}

	effect := phrase.T("now.effect.shut_unserved")
	reopensToday := r.until > 0 && r.until < lastClosing(s, r.services.ids)
	if reopensToday {
		closure.During = calendar.Span{From: m.timeOfDay(m.now), To: m.timeOfDay(r.until)}
		effect = phrase.T("now.effect.shut_held", "Time", m.clock(r.until))
	}
	closure.Cancels = dutiesAgainst(closure, &s.Plan, m.planned.Day)

	version := s.Plan.CalendarVersion + 1 // the version that the entry gets when it is saved
	d := decision{
		effects:  []phrase.Text{effect},
		commands: []office.Command{queue.SaveEntry{Entry: closure}},
		undo:     []office.Command{queue.RemoveEntry{Entry: closure.ID, Version: version}},
		isInEffect: func(s *queue.State) bool {
			stored, _ := s.Plan.Entry(closure.ID)
			return stored.Version == version
		},
	}

	// A pause is a stop under which appointments stay valid. A manager's pause of these services would
	// outlast the closure and go on saying so, so it ends too. Undo restores it first.
	for _, stop := range r.services.stops(s, m.now) {
		if stop.Pause && !stop.ByDesks {
			d.commands = append(d.commands, queue.ResumeService{Service: stop.Service})
			d.undo = slices.Insert(d.undo, 0, stopCommand(stop))
		}
	}
	return d
}

// newEntryID returns an ID for a closure, made of the time and the calendar's version.
func (m Model) newEntryID() plan.EntryID {
	return plan.EntryID("closed-" + strconv.FormatInt(int64(m.now), 36) + "-" + itoa(m.office.Queue.Plan.CalendarVersion))
}

// lastClosing returns when the last of the services closes today.
func lastClosing(s *queue.State, services []plan.ServiceID) (last queue.Moment) {
	for _, id := range services {
		_, closes := s.HoursOf(id)
		last = max(last, closes)
	}
	return last
}

// dutiesAgainst returns the duties that a closure must cancel to have its full effect today. A duty is
// a calendar entry that keeps something open although the rest of the office is closed.
//
// Cancelling a duty needs the right to it, so the duties that make no difference are left out.
// Whoever closes the tax department thus needs no right to the registry's duty.
func dutiesAgainst(closure plan.CalendarEntry, p *plan.Plan, today plan.Day) (needed []plan.EntryID) {
	var duties []plan.EntryID
	for _, e := range today.Entries() {
		if e.What == plan.OnDuty {
			duties = append(duties, e.ID)
		}
	}

	for i, duty := range duties {
		closure.Cancels = duties
		withoutDuties := p.WithEntry(closure).On(today.Date)
		closure.Cancels = slices.Concat(duties[:i], duties[i+1:])
		withThisDuty := p.WithEntry(closure).On(today.Date)

		isKeptOpen := func(id plan.ServiceID) bool {
			return withThisDuty.Service(id).Planned != withoutDuties.Service(id).Planned
		}
		if slices.ContainsFunc(p.ServicesOf(closure), isKeptOpen) {
			needed = append(needed, duty)
		}
	}
	return needed
}
