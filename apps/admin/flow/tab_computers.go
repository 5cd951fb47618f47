package flow

import (
	"slices"

	"okienko/apps/admin/flow/calendareditor"
	"okienko/apps/admin/flow/computers"
	"okienko/apps/admin/flow/section"
	"okienko/internal/ui/page"
)

func computersTab() tab {
	return tab{
		entries: []section.NavItem{section.Computers},
		update:  Model.updateComputers,
		page:    Model.computersPage,
		hits:    func(m Model) []section.Hit { return m.computers.Hits(m.env()) },
		warnings: warningSource{
			entry:    section.Computers,
			priority: 90,
			list:     func(m Model, w section.Env) []section.Warning { return m.computers.Warnings(w) },
		},
		blocksRestart: true,
	}
}

func (m Model) computersPage() (page.Page, bool) {
	p, isHome := m.computers.Page(m.env()), m.computers.AtHome()
	if isHome {
		p.Top = slices.Concat(m.upgradeNote(), p.Top)
	}
	p.Right = append(p.Right, m.computers.StillToDo(m.env(), m.warnings)...)

	// The form for the first computer takes over the set-up's message, which says when the new office opens.
	if p.Line.Text.Empty() && m.computers.ShowsAddForm() && m.mayAddFirstComputer() {
		p.Line = m.setup.Page(m.env()).Line
	}
	return p, isHome
}

func (m Model) updateComputers(msg Msg) (_ Model, intents []Intent) {
	m.computers, intents = computers.Update(m.computers, msg, m.env())

	// Switching off ends the window, so it first warns of an unsaved entry of the calendar, and saves the drafts.
	if slices.Contains(intents, Intent(computers.SwitchOff{})) {
		if m, warns := m.warnOfUnsavedEntry(calendareditor.SwitchingOff); warns {
			return m, nil
		}
		return m.afterDrafts(computers.SwitchOff{})
	}
	return m, intents
}

// showsRescue reports whether the rescue of a lost office is open. A locked window shows it in place of
// the sign-in, but stays locked: the recovery key may bring the office back, and opens nothing
// else.
func (m Model) showsRescue() bool {
	return m.tab == section.Computers && m.computers.ShowsRescue() && !m.screens.ShowsEmergencyPages()
}
