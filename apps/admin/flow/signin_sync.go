package flow

import (
	"cmp"

	"okienko/apps/admin/flow/section"
	"okienko/office/plan"
)

// The office's log knows who is signed in at this window (auth.SignedInPerson), and the window has
// its own belief (auth.who). They differ for a moment after each sign-in or sign-out, and for good
// if a reply is lost or a session expires. This file brings the window into line, and locks it
// when it is left alone. [authState] explains the flags.

// checkSession runs after each event.
func (m Model) checkSession() Model {
	m.auth.lastInput = min(m.auth.lastInput, m.now) // a clock that is set back must not put the lock off
	m = m.dropIdleRecoveryKey()
	m.auth = m.auth.withAwaitedSession()

	isLeftAlone := m.isLeftAlone()
	if isLeftAlone {
		m.staff = m.staff.HidePIN() // a newly issued PIN must not stay on the screen
	}
	if !m.auth.NeedsPIN() {
		return m
	}

	// The window locks only while the office is in reach, because the office checks the PIN that
	// would unlock it.
	isLockDue := isLeftAlone && m.contact.Current

	// Somebody has entered a PIN, is asked for a new one, and walks away. Without the lock, Back
	// would let the next person in under that name.
	if isLockDue && (m.auth.IsChoosingPIN() || m.auth.IsChangingPIN()) {
		m.auth.who = cmp.Or(m.auth.SignedInPerson(), m.auth.who)
		return m.lockWindow()
	}

	m.auth = m.auth.confirmedOrEnded()
	if isLockDue && m.auth.who != "" && !m.auth.isLocked {
		return m.lockWindow()
	}
	return m
}

// withAwaitedSession completes a sign-out or a sign-in that the office's state now shows. A sign-in
// arrives this way if the user has set the first PIN, or if the reply to her PIN was lost.
func (a authState) withAwaitedSession() authState {
	inOffice := a.SignedInPerson()
	if inOffice == "" {
		a.isSigningOut = false
		return a
	}

	isIdle := a.who == "" && !a.isSigningOut && a.IsIdle()
	if isIdle && a.session.hasBegun() {
		a.who = inOffice
		a.session.isAwaited = false
		a.Model = a.Begin(inOffice)
	}
	return a
}

// confirmedOrEnded notes that the office has the window's person signed in, or signs that person
// out if the office no longer has. A sign-in that was never confirmed stays, since the office's
// state may only be late.
func (a authState) confirmedOrEnded() authState {
	if a.who == "" {
		return a
	}

	if a.SignedInPerson() == a.who {
		a.isConfirmed = !a.isSigningOut
	} else if a.isConfirmed && !a.isSwitchingUser() {
		a.who = ""
		a.isConfirmed = false
		a.isLocked = false
		a.Model = a.Begin("")
	}
	return a
}

// isSwitchingUser reports whether another person is signing in at a locked window.
func (a authState) isSwitchingUser() bool {
	if !a.isLocked || a.IsChangingPIN() {
		return false
	}
	return a.IsBusy() || a.IsChoosingPIN()
}

// syncSignedIn runs after every message, and acts when the signed-in person has changed. It resets
// the pages about screens, so that the next person does not find the last one's work, and switches
// on the note about content that awaits approval. If the person has no rights except for screens
// and alerts, it shows the entry Screens. If the choice of an alert was opened at the locked
// window, it stays open for whoever signs in.
func (m Model) syncSignedIn() Model {
	who := m.auth.SignedInPerson()
	isRaisingAlert := who == "" && m.screens.ShowsEmergencyPages() && m.hasFreeEmergencies()
	if who == m.lastSignedIn || isRaisingAlert { // the end of a session does not interrupt an alert that needs none
		return m
	}

	keepsAlertOpen := m.screens.ShowsAlertChoice() && who != ""
	m.lastSignedIn = who
	m.showsApprovalNote = who != ""
	m.screens = m.screens.Reset()
	if keepsAlertOpen {
		m.screens = m.screens.OpenAlert()
	}

	if who != "" && m.managesScreens() && m.hasOnly(plan.EditDisplays, plan.RaiseAlerts) {
		m.tab = section.Screens
	}
	return m
}
