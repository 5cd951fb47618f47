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

// The methods in this file describe the computers to the window's frame and to the other sections.

// Card returns a summary row with the number of computers that are online, and the state of the
// first broken computer.
func (m Model) Card(w section.Env) page.Row {
	m.fleet = m.withEnv(w)

	card := page.Row{ID: string(section.Computers), Text: phrase.T("frame.computers")}
	online := 0
	for _, machine := range m.list {
		if m.isOnline(machine) {
			online++
		}
		if state, warn := m.stateText(machine); warn && !card.Warn {
			card.Warn = true
			card.Detail = phrase.Literal(machine.Title() + ": " + i18n.Localize(w.Lang, state))
		}
	}

	card.End = phrase.T("computers.online_of", "Online", strconv.Itoa(online), "All", strconv.Itoa(len(m.list)))
	if !m.health.Known {
		card.End = phrase.Literal("–")
	}
	return card
}

// List returns the office's computers. The caller must not change it.
func (m Model) List() []machines.Machine { return m.list }

// IsOnline reports whether a computer is known to be connected.
func (m Model) IsOnline(machine machines.Machine, w section.Env) bool {
	return m.withEnv(w).isOnline(machine)
}

// Display is the computer behind a screen.
type Display struct {
	Name      string
	IsRunning bool
	Status    remote.Status
	Page      section.Open // the page with the computer's details

	IsDead   bool         // it should be on, and has been silent for longer than a restart takes
	LastSeen queue.Moment // set only for a dead computer, and only if it is known

	SilenceReason phrase.Text // why its calls cannot be heard, while that is a fault
}

// Display describes the computer of a screen.
func (m Model) Display(id signage.ScreenID, w section.Env) Display {
	f := m.withEnv(w)
	machine := f.machineOf(id)
	d := Display{Name: machine.Title(), Page: showRemedy(machine).Open}
	d.Status, d.IsRunning = m.programs.report(machine.ID, string(machines.Hall))

	// The display is dead if it has stopped reporting during the hours in which it should be on.
	// That can be judged only while this window is in contact with the office.
	d.IsDead = f.contact.Current && f.programs.seen.IsSilent(machine.ID, f.now) && f.hours.ShouldBeOn(machine.ID, f.now)
	if at, isExact := f.lastSeen(machine); d.IsDead && isExact {
		d.LastSeen = at
	}
	if f.isSoundBroken(machine) {
		d.SilenceReason = soundState(d.Status)
	}
	return d
}

// ScreenshotOrder returns the order that takes a screenshot of a screen.
func (m Model) ScreenshotOrder(id signage.ScreenID) Order {
	return m.newOrder(asDisplay(m.machineOf(id)), remote.Screenshot)
}

// machineOf returns the machine of a screen under its name in the list. It may have left the office.
func (f fleet) machineOf(id signage.ScreenID) machines.Machine {
	for _, all := range [][]machines.Machine{f.list, f.office.machines} {
		if i := slices.IndexFunc(all, func(machine machines.Machine) bool { return machine.ID == machines.ID(id) }); i >= 0 {
			return all[i]
		}
	}
	return machines.Machine{ID: machines.ID(id)}
}
