package flow

import (
	"cmp"
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Each computer joins the office with a purpose, such as a desk or Management, which limits the
// commands that the office accepts from it. This window can also be opened at a computer with
// another purpose, and then explains what will not work there.

// hasOtherPurpose reports whether this computer was added for another program, such as a desk's. The office then refuses
// most of the window's commands, whoever has signed in. An editor's computer does not count, since there the window
// offers only what that computer may do.
func (m Model) hasOtherPurpose() bool {
	return m.cfg.Purpose != "" && m.cfg.Purpose != machines.Admin && !m.cfg.IsEditorComputer
}

// forbidsPurpose extends the check of a person's rights with the commands that the office would
// refuse from this computer. For example, a manager who opens this window at a desk's computer
// cannot add computers there.
func forbidsPurpose(self machines.ID, purpose machines.Role, person refusal.Check) refusal.Check {
	return func(c interface{ Kind() string }) *queue.Refusal {
		needsManagement := office.May(self, machines.Admin, c) && !office.May(self, purpose, c)
		if needsManagement {
			return &queue.Refusal{Code: office.NotAllowed}
		}
		return person(c)
	}
}

// showsDeskWork reports whether a desk's computer may do the work of the current page.
func (m Model) showsDeskWork() bool {
	if m.needsSignIn() || m.screens.ShowsEmergencyPages() {
		return false
	}
	mayEditCalendar := m.tab == section.Hours && !m.showsSetup()
	return mayEditCalendar || tabOf(m.tab).worksAtDesk
}

// purposeNote returns a note that says what this computer may not do and which computers may, so
// that the user knows before typing anything. It returns nil if the note does not apply.
func (m Model) purposeNote() []page.Block {
	if !m.hasOtherPurpose() || m.showsDeskWork() {
		return nil
	}

	note := page.Block{Kind: page.Note, ID: "other_purpose", Severity: page.Warning, Glyph: "key", Hint: phrase.T("purpose.change")}
	texts := purposeWarning(m.managerComputerNames())

	// Somebody who signs in at a desk may have come for what works there, so that is said first.
	isSigningIn := m.needsSignIn() && !m.screens.ShowsEmergencyPages()
	if isSigningIn && m.cfg.Purpose == machines.Desk && !m.awaitsUpgrade() {
		note.Severity = page.Info
		texts = purposeWelcome(m.managerComputerNames())
	}

	note.Text = phrase.Literal(i18n.LocalizeAll(m.prefs.Lang, texts))
	return []page.Block{note}
}

// purposeWarning says what this computer may not do, and names the others that may, if any.
func purposeWarning(others string) []phrase.Text {
	if others == "" {
		return []phrase.Text{phrase.T("purpose.cannot")}
	}
	return []phrase.Text{phrase.T("purpose.cannot"), phrase.T("purpose.others", "Names", others)}
}

// purposeWelcome is like purposeWarning, but begins with what a desk's computer may do.
func purposeWelcome(others string) []phrase.Text {
	if others == "" {
		return []phrase.Text{phrase.T("purpose.can"), phrase.T("purpose.cannot")}
	}
	return []phrase.Text{phrase.T("purpose.can"), phrase.T("purpose.others_for_rest", "Names", others)}
}

// managerComputerNames names the first few computers that were added for Management.
func (m Model) managerComputerNames() string {
	const maxNames = 3
	var names []string
	for _, computer := range m.computers.List() {
		if computer.Role == machines.Admin && computer.Belongs() && len(names) < maxNames {
			names = append(names, computer.Title())
		}
	}
	return strings.Join(names, ", ")
}

// forbidsEditor returns the check of rights at an editor's computer. The computer's own limits come first, and then
// the person's, so a manager who signs in at the library's computer still cannot change the services.
func (a authState) forbidsEditor(self machines.ID, known officeState) refusal.Check {
	return func(c interface{ Kind() string }) *queue.Refusal {
		s := office.State{Queue: queue.State{Plan: known.plan}, Signage: signage.State{Sources: known.sources}}
		return cmp.Or(s.ForbidsEditor(self, a.who, c), a.forbids(c))
	}
}
