package flow

import (
	"cmp"

	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/refusal"
	"okienko/internal/ui/screen"
	"okienko/internal/ui/signin"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// authState is the window's sign-in state. In an office with PINs it is one of:
//
//   - Signed out: who is empty. The right PIN signs a person in.
//   - Signed in: who is set. Signing out, or the end of the session in the office, clears it.
//   - Locked: who is set and isLocked is true, after Ctrl+L, after a time without input, or while
//     the user changes the PIN. A PIN unlocks the window, for the same person or another.
//
// The field who is the window's own belief. The embedded model's SignedInPerson returns whom the
// office's log has signed in at this window, and may lag behind. Two flags cover that delay:
// isConfirmed keeps a fresh sign-in from being taken for an ended session, and isSigningOut keeps a
// fresh sign-out from being taken for a sign-in whose reply was lost.
//
// The embedded model also runs the prompts. Its Begin(id) starts again at the prompt for that
// person's PIN, and Begin("") at the prompt for a name.
type authState struct {
	signin.Model
	who          plan.PersonID // the signed-in person
	isConfirmed  bool          // the office's state confirms the sign-in
	isLocked     bool          // locked until the PIN is entered
	isSigningOut bool          // the user has signed out, but the office's state does not show it yet
	lastInput    queue.Moment
	session      sessionWatch
	forgot       forgotState
}

// needsSignIn reports whether the user must sign in before doing anything else.
func (m Model) needsSignIn() bool { return m.isSignedOut() && !m.staff.ShowsNewPIN() }

// isSignedOut reports whether the window is locked, nobody is signed in, or the window asks for the
// office's first PIN. Unlike needsSignIn, it is also true while a newly issued PIN is still shown
// after the session has ended. That page must lead nowhere else.
func (m Model) isSignedOut() bool {
	if !m.auth.NeedsPIN() {
		return m.firstPIN.IsAsking()
	}
	return m.auth.who == "" || m.auth.isLocked
}

// isLeftAlone reports whether the window has had no input for as long as the office allows.
func (m Model) isLeftAlone() bool {
	timeout := m.auth.LockAfter()
	return timeout > 0 && m.now.Since(m.auth.lastInput) >= timeout
}

// updateSignIn passes a message to the sign-in flow.
func (m Model) updateSignIn(msg signin.Msg) (Model, []Intent) {
	m = m.onKeyPINResult(msg)
	inner, asked, outcome := m.auth.Tick(m.now, m.contact.Current).Update(msg)
	m.auth.Model = inner
	var intents []Intent
	for _, i := range asked {
		intents = append(intents, i)
	}

	switch outcome {
	case signin.SignedIn:
		who, _ := m.auth.ChosenPerson()
		m.auth.who = who.ID
		m.auth.isLocked, m.auth.isSigningOut = false, false
		m.auth.session.isAwaited = false
		m.auth.lastInput = m.now
	case signin.Cancelled: // the user has backed out of changing the PIN, for which the window was locked
		m.auth.isLocked = false
	}
	return m, intents
}

// checkSession runs after each event. It brings auth.who into line with the person whom the office
// has signed in here, and locks a window that was left alone. It locks only while the office is in
// reach (m.contact.Current), because the office checks the PIN that would unlock the window.
func (m Model) checkSession() Model {
	m.auth.lastInput = min(m.auth.lastInput, m.now) // a clock that is set back must not put the lock off
	m = m.dropIdleRecoveryKey()
	if m.auth.SignedInPerson() == "" { // the office has nobody signed in here, so a sign-out is complete
		m.auth.isSigningOut = false
	}
	awaitsNothing := !m.auth.isSigningOut && m.auth.who == "" && m.auth.IsIdle()
	if who := m.auth.SignedInPerson(); awaitsNothing && who != "" && m.auth.session.hasBegun() {
		// She has set the first PIN, or a sign-in's reply was lost.
		m.auth.who = who
		m.auth.session.isAwaited = false
		m.auth.Model = m.auth.Begin(who)
	}

	isLeftAlone := m.isLeftAlone()
	if isLeftAlone {
		m.staff = m.staff.HidePIN() // a newly issued PIN must not stay on the screen
	}
	if !m.auth.NeedsPIN() {
		return m
	}

	// Somebody has entered a PIN, is asked for a new one, and walks away. Without the lock, Back
	// would let the next person in under that name.
	isChoosingPIN := m.auth.IsChoosingPIN() || m.auth.IsChangingPIN()
	if isLeftAlone && m.contact.Current && isChoosingPIN {
		m.auth.who = cmp.Or(m.auth.SignedInPerson(), m.auth.who)
		return m.lockWindow()
	}

	if m.auth.who == "" {
		return m
	}
	switch {
	case m.auth.SignedInPerson() == m.auth.who:
		m.auth.isConfirmed = !m.auth.isSigningOut
	case m.auth.isConfirmed && !m.auth.isSwitchingUser():
		// The office had the person signed in, and no longer has. A sign-in that was never confirmed
		// stays, since the office's state may only be late.
		m.auth.who = ""
		m.auth.isConfirmed, m.auth.isLocked = false, false
		m.auth.Model = m.auth.Begin("")
		return m
	}

	if isLeftAlone && !m.auth.isLocked && m.contact.Current {
		return m.lockWindow()
	}
	return m
}

// isSwitchingUser reports whether another person is signing in at a locked window.
func (a authState) isSwitchingUser() bool {
	if !a.isLocked || a.IsChangingPIN() {
		return false
	}
	return a.IsBusy() || a.IsChoosingPIN()
}

// lockWindow locks the window. It also hides a newly issued PIN, which the next user must not see.
func (m Model) lockWindow() Model {
	m.auth.isLocked = true
	m.auth.session.isAwaited = false
	m.auth.Model = m.auth.Begin(m.auth.who)
	m.staff = m.staff.HidePIN()
	return m
}

// forbids returns why the signed-in person may not give a command, or nil. It is a refusal.Check.
func (a authState) forbids(c interface{ Kind() string }) *queue.Refusal { return a.Forbids(nil, c) }

// forbidsEditor returns the check of rights at an editor's computer. The computer's own limits come first, and then
// the person's, so a manager who signs in at the library's computer still cannot change the services.
func (a authState) forbidsEditor(self machines.ID, known officeState) refusal.Check {
	return func(c interface{ Kind() string }) *queue.Refusal {
		s := office.State{Queue: queue.State{Plan: known.plan}, Signage: signage.State{Sources: known.sources}}
		return cmp.Or(s.ForbidsEditor(self, a.who, c), a.forbids(c))
	}
}

// accountAction is an item of the account menu.
type accountAction struct {
	button screen.Item
	do     func(Model) (Model, []Intent)
}

// accountActions returns the account menu, or nil if nobody is signed in.
func (m Model) accountActions() []accountAction {
	if !m.auth.NeedsPIN() || m.auth.who == "" || m.needsSignIn() {
		return nil
	}
	lock := func(m Model) (Model, []Intent) { return m.lockWindow(), nil }
	return []accountAction{
		{frameButton("cover", "desk.do.lock", "key", "Ctrl+L"), lock},
		{frameButton("own_pin", "desk.do.new_pin", "key", ""), Model.changeOwnPIN},
		{frameButton("sign_out", "signin.do_out", "door", ""), Model.signOut},
	}
}

// changeOwnPIN starts changing the user's PIN. It locks the window, because only a locked window
// shows the pages that ask for PINs.
func (m Model) changeOwnPIN() (Model, []Intent) {
	m.auth.isLocked = true
	m.auth.Model = m.auth.BeginPINChange(m.auth.who)
	m.staff = m.staff.HidePIN()
	return m, nil
}

func (m Model) signOut() (Model, []Intent) {
	// An unsaved entry of the calendar would be lost, so the first attempt only warns of it.
	if warned, warns := m.warnOfUnsavedEntry(phrase.T("dates.not_signed_out")); warns {
		return warned, nil
	}

	m.auth.who = ""
	m.auth.isConfirmed, m.auth.isSigningOut = false, true
	m.auth.session.isAwaited = false
	m.auth.Model = m.auth.Begin("")
	m.staff = m.staff.HidePIN()
	return m, []Intent{feed.Send{Tag: "sign-out", Command: people.SignOut{}}}
}
