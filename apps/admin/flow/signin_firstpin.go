package flow

import (
	"slices"

	"okienko/apps/admin/flow/computers"
	"okienko/apps/admin/flow/firstpin"
	"okienko/apps/admin/flow/section"
	"okienko/internal/ui/page"
)

// In an office without PINs, the page that asks for the first PIN takes the place of the sign-in: it
// covers the window at its start, whenever the window has been left alone, and once after the step
// that makes a PIN possible: the end of an upgrade, or a new office's first plan. It can be put off,
// since the person at the window may not be the manager, and it interrupts no other work.

// updateFirstPIN passes a message to the pages of the first PIN.
func (m Model) updateFirstPIN(msg Msg) (_ Model, intents []Intent) {
	if m.founder.IsPending() { // she has just typed her PIN, although not in this window
		m.auth.lastInput = m.now
	}

	var more []Intent
	m.firstPIN, intents = firstpin.Update(m.firstPIN, msg, m.env())
	m.founder, more = m.founder.Update(msg, m.env())
	return m, append(intents, more...)
}

// askForFirstPIN runs after each event, and opens the page if it is due.
func (m Model) askForFirstPIN() Model {
	m.hasSeenNewOffice = m.hasSeenNewOffice || m.stage == officeNew
	if m.isLeftAlone() {
		m.firstPIN = m.firstPIN.WithoutTypedPIN()
	}

	if m.contact.RunsTwice() { // a PIN might be set in the copy that is to be stopped
		m.firstPIN = m.firstPIN.PutOff()
		return m
	}
	if m.isFirstPINDue() {
		m.firstPIN = m.firstPIN.Ask()
	}
	m.hasAskedForPIN = m.hasAskedForPIN || m.firstPIN.IsAsking()
	return m
}

// isFirstPINDue reports whether this is a moment to ask for the first PIN. Ask itself does nothing
// in an office that has a PIN, or cannot have one yet.
func (m Model) isFirstPINDue() bool {
	// The founder is the person who has typed a PIN at the first start. That PIN is on its way.
	if !m.contact.Current || m.cfg.IsExample || m.founder.IsPending() || m.screens.ShowsEmergencyPages() {
		return false
	}

	// A task under Computers, such as copying a new recovery key, can go on for long without input,
	// so it is never interrupted. Only the page of an upgrade leads on to the PIN, once.
	if m.tab == section.Computers && !m.computers.AtHome() {
		return m.computers.ShowsUpgrade() && !m.hasAskedForPIN
	}

	isUnattended := !m.hasInput || m.isLeftAlone()
	followsFirstPlan := m.hasSeenNewOffice && !m.hasAskedForPIN
	return isUnattended || followsFirstPlan
}

// firstPINPage returns the page that asks for the first PIN. Like the sign-in, it offers the rescue
// of an office that is out of reach.
func (m Model) firstPINPage() page.Page {
	p := m.firstPIN.Page(m.env())
	if !m.contact.Current {
		p.Buttons = slices.Concat(m.computers.RescueButton(), p.Buttons)
	}
	return p
}

// onFirstPINInput handles input on the page of firstPINPage.
func (m Model) onFirstPINInput(msg Msg) (Model, []Intent) {
	pressed, _ := msg.(page.Pressed)
	if rescue, isLink := computers.LinkTarget(pressed.ID); isLink && !m.contact.Current {
		m.tab = section.Computers
		return m.updateComputers(rescue)
	}
	return m.updateFirstPIN(msg)
}

// firstPINWarnings returns the warning that the office has no PINs.
func (m Model) firstPINWarnings() []section.Warning {
	if m.cfg.IsExample || m.founder.IsPending() {
		return nil
	}
	return m.firstPIN.Warnings()
}
