package flow

import (
	"okienko/internal/ui/signin"
	"okienko/office/plan"
	"okienko/office/queue"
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

// forbids returns why the signed-in person may not give a command, or nil. It is a refusal.Check.
func (a authState) forbids(c interface{ Kind() string }) *queue.Refusal { return a.Forbids(nil, c) }
