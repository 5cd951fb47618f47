package flow

import "okienko/apps/admin/flow/section"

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
