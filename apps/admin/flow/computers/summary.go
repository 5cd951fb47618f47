package computers

import (
	"slices"
	"strconv"

	"okienko/apps/admin/flow/section"
	"okienko/internal/status/remote"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/machines"
	"okienko/office/queue"
	"okienko/office/signage"
)

// What the frame and the other sections show of the computers.

// Card says how many computers are online, and the first trouble of any.
func (m Model) Card(w section.Window) page.Row {
	m.fleet = m.withWindow(w)
	card, online := page.Row{ID: string(section.Computers), Text: phrase.T("frame.computers")}, 0
	for _, one := range m.list {
		if m.isOnline(one) {
			online++
		}
		if state, warn := m.stateText(one); warn && !card.Warn {
			card.Warn, card.Detail = true, phrase.Words(one.Title()+": "+i18n.Say(w.Lang, state))
		}
	}
	card.End = phrase.T("computers.online_of", "Online", strconv.Itoa(online), "All", strconv.Itoa(len(m.list)))
	if !m.health.Known {
		card.End = phrase.Words("–")
	}
	return card
}

// List returns the office's computers. The caller must not change it.
func (m Model) List() []machines.Machine { return m.list }

// Display is the computer behind a screen.
type Display struct {
	Name    string
	Heard   queue.Moment
	Missed  bool
	Runs    bool
	Status  remote.Status
	Trouble phrase.Text
	Facts   func() []page.Row
	Takes   []remote.Action
}

// Display describes the computer of a screen.
func (m Model) Display(id signage.ScreenID, w section.Window) Display {
	m.fleet = m.withWindow(w)
	one := m.machineOf(id)
	d := Display{Name: one.Title(), Heard: m.programs.seen.Last(one.ID), Missed: m.isScreenDark(one) || m.programs.isOutOfOrder(one)}
	d.Status, d.Runs = m.programs.report(one.ID, string(machines.Hall))
	if d.Status.InSetUp {
		d.Trouble = phrase.T("admin.state_set_up")
	}
	d.Facts = func() []page.Row { return m.healthFacts(one) }
	for _, a := range []remote.Action{remote.Identify, remote.Picture, remote.Restart} {
		if s, can := m.programFor(one, a); can && (s.Program == string(machines.Hall) || s.Program == remote.Watchdog) {
			d.Takes = append(d.Takes, a)
		}
	}
	return d
}

// OrderFor addresses an action to the program of a screen.
func (m Model) OrderFor(id signage.ScreenID, a remote.Action) Order {
	return m.newOrder(m.machineOf(id), a)
}

// machineOf returns the machine of a screen, which may have left the office. It is taken for a
// display even if a clerk works at it too, so that orders go to the display's program.
func (f fleet) machineOf(id signage.ScreenID) machines.Machine {
	one := machines.Machine{ID: machines.ID(id)}
	if i := slices.IndexFunc(f.office.machines, func(v machines.Machine) bool { return v.ID == one.ID }); i >= 0 {
		one = f.office.machines[i]
	}
	one.Role = machines.Hall
	return one
}
