package flow

import (
	"okienko/apps/admin/flow/section"
	"okienko/internal/ui/page"
)

// A new office's set-up goes from its first plan straight on to its other computers.

// afterFirstPlan runs after each update from the office. wasSettingUp says whether the window was
// asking for the first plan before that update.
func (m Model) afterFirstPlan(wasSettingUp bool) (_ Model, intents []Intent) {
	if m.stage != officeSetUp {
		return m, nil
	}

	if m.cfg.Office != "" {
		m.cfg.Office = ""
		intents = append(intents, ForgetOfficeName{})
	}
	if wasSettingUp && m.hasInput && m.mayAddFirstComputer() {
		intents = append(intents, section.Open{NavItem: section.Computers, Item: "add"})
	}
	return m, intents
}

// computersPage returns the page of Computers. The form for the first computer takes over the
// set-up's message, which says when the new office opens.
func (m Model) computersPage() (page.Page, bool) {
	p := m.computers.Page(m.env())
	if p.Line.Text.Empty() && m.computers.ShowsAddForm() && m.mayAddFirstComputer() {
		p.Line = m.setup.Page(m.env()).Line
	}
	return p, m.computers.AtHome()
}
