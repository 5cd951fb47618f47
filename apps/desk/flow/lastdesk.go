package flow

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

// onlyHere returns the services with waiting people that no other desk serves, and the number of
// those people. Desks on a break count.
func (m Model) onlyHere() (services []plan.ServiceID, waiting int) {
	return m.leftWithout(func(d queue.Desk) bool { return d.There() })
}

// leftWithout is like onlyHere, counting only the other desks that are at work.
func (m Model) leftWithout(atWork func(queue.Desk) bool) (services []plan.ServiceID, waiting int) {
	if m.office == nil || !m.signedIn() {
		return nil, 0
	}
	count := make(map[plan.ServiceID]int)
	m.office.Live(func(t queue.Ticket) {
		if t.Phase == queue.Waiting || t.Phase == queue.Parked {
			count[t.Service]++
		}
	})
	for _, id := range m.place().Services {
		if count[id] > 0 && !m.servedElsewhere(id, atWork) {
			services, waiting = append(services, id), waiting+count[id]
		}
	}
	return services, waiting
}

// servedElsewhere reports whether another desk that is at work serves a service.
func (m Model) servedElsewhere(id plan.ServiceID, atWork func(queue.Desk) bool) bool {
	for _, d := range m.office.Desks {
		if d.ID != m.seat.desk && atWork(d) && m.office.Serves(d.ID, id, m.now) {
			return true
		}
	}
	return false
}

// withLastClerk adds a warning, after the alarms, for a clerk who is choosing a break while nobody
// else calls those who wait.
func (m Model) withLastClerk(notices []Notice) []Notice {
	if m.ask.about != breaking {
		return notices
	}
	_, waiting := m.leftWithout(func(d queue.Desk) bool { return d.There() && !d.OnBreak() })
	if waiting == 0 {
		return notices
	}
	at := 0
	for at < len(notices) && notices[at].Weight == Alarm {
		at++
	}
	return slices.Insert(notices, at, Notice{
		Weight: Warning, Glyph: "people", Text: phrase.Plural("desk.break_alone", waiting), Also: phrase.T("desk.break_alone_do"),
	})
}

// leaveText returns the question about leaving, with a warning if people would be left unserved.
func (m Model) leaveText() (phrase.Text, Weight) {
	if why, busy := m.busy(); busy {
		return why, Info
	}
	if _, waiting := m.onlyHere(); waiting > 0 {
		return phrase.Plural("desk.ask_leave_alone", waiting), Warning
	}
	return phrase.T("desk.ask_leave"), Info
}

// stopAndLeave leaves the desk and stops issuing today for the services left unstaffed.
func (m Model) stopAndLeave() (Model, []Intent) {
	services, _ := m.onlyHere()
	var commands []office.Command
	for _, id := range services {
		if _, stopped := m.office.Stopped(id, m.now); !stopped {
			commands = append(commands, queue.StopService{Service: id})
		}
	}
	return m.send(append(commands, m.leaveCommands()...)...)
}

// mayStopAndLeave reports whether StopLeave is offered: the clerk is leaving and some service
// would be left unstaffed.
func (m Model) mayStopAndLeave() (phrase.Text, bool) {
	services, _ := m.onlyHere()
	if m.ask.about != leaving || len(services) == 0 {
		return phrase.Text{}, false
	}
	return m.mayLeave()
}
