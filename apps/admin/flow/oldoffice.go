package flow

import (
	"strings"

	"okienko/apps/admin/flow/computers"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/trial"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/machines"
)

// The sections support the feature levels of this release and of the previous release. An office
// stays at an older level while one of its computers has not been upgraded, for example a computer
// that is switched off, or a lost computer that a restored backup still lists. The window then
// names those computers, and offers only what finishes the upgrade or cannot wait: the sign-in,
// Computers with the rescue, Backups, alerts and calls for help. Only those pages check older levels.

// awaitsUpgrade reports whether the office runs below the previous release's feature level. The
// level is zero until the office has been founded and its state has arrived.
func (m Model) awaitsUpgrade() bool {
	return m.office.level > 0 && m.office.level < trial.PreviousLevel
}

// hidesUntilUpgrade reports whether a sidebar entry is hidden because the office awaits its upgrade.
func (m Model) hidesUntilUpgrade(id section.NavItem) bool {
	worksAtAnyLevel := id == section.Computers || id == section.Backups || id == section.Attention
	return m.awaitsUpgrade() && !worksAtAnyLevel
}

// upgradeWarning returns the warning that explains why most pages are missing.
func (m Model) upgradeWarning() section.Warning {
	show := section.Link("admin.way_upgrade", section.Computers, computers.UpgradeItem)
	warning := section.NewWarning("old_office", section.Risk, phrase.T("access.awaits_upgrade"), show)
	warning.Detail = m.upgradeAdvice()
	return warning
}

// upgradeAdvice says what the user can do to finish the upgrade.
func (m Model) upgradeAdvice() phrase.Text {
	var names []string
	for _, computer := range m.computers.List() {
		if trial.BlocksLevelRise(computer) {
			names = append(names, computer.Title())
		}
	}

	switch {
	case !m.contact.Current: // the computers may have been upgraded since they last reported
		return phrase.T("access.upgrade_unknown")
	case !m.offers(section.Computers):
		return phrase.T("access.upgrade_ask")
	case names == nil:
		return phrase.T("access.upgrade_ending")
	}
	return phrase.T("access.upgrade_these", "Names", strings.Join(names, "; ")) // a name may have a comma
}

// upgradeNote returns the note above the list of computers, on which the window opens while the
// office awaits its upgrade. Otherwise it returns nil.
func (m Model) upgradeNote() []page.Block {
	if !m.awaitsUpgrade() {
		return nil
	}
	return []page.Block{{
		Kind:     page.Note,
		ID:       "old_office",
		Severity: page.Warning,
		Glyph:    "arrow-up",
		Text:     phrase.T("access.awaits_upgrade"),
		Hint:     m.upgradeAdvice(),
		Items:    append(m.removeOldButton(), page.Button(upgradeID, phrase.T("admin.way_upgrade"), "")),
	}}
}

// removeOldButton returns a button that leads to the removal of the first computer that the note
// names and that is not connected. It returns nil if there is none, or the user may not remove it.
func (m Model) removeOldButton() []screen.Item {
	if !m.contact.Current || m.env().Forbids(machines.RevokeMachine{}) != nil {
		return nil
	}

	for _, computer := range m.computers.List() {
		mayBeLost := computer.ID != m.env().Self && !m.computers.IsOnline(computer, m.env())
		if mayBeLost && trial.BlocksLevelRise(computer) {
			label := phrase.T("access.upgrade_remove", "Name", computer.Title())
			return []screen.Item{page.Button(removeOldPrefix+string(computer.ID), label, "")}
		}
	}
	return nil
}

// The buttons of the note.
const (
	upgradeID       = "frame_upgrade" // opens the page Upgrade
	removeOldPrefix = "frame_remove:" // is followed by the ID of a computer
)
