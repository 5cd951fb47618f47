package flow

import (
	"okienko/apps/admin/flow/calendareditor"
	"okienko/internal/status/feed"
	"okienko/internal/ui/screen"
	"okienko/office/people"
)

// The account menu lets the signed-in person lock the window, change the PIN and sign out. Each of
// these brings up the sign-in, so each also hides a PIN that was just issued to a colleague.

// accountAction is an item of the account menu.
type accountAction struct {
	button screen.Item
	do     func(Model) (Model, []Intent)
}

// hasAccount reports whether somebody is signed in with a PIN, and the window is not locked.
func (m Model) hasAccount() bool { return m.auth.NeedsPIN() && m.auth.who != "" && !m.needsSignIn() }

// accountActions returns the account menu, or nil if nobody is signed in.
func (m Model) accountActions() []accountAction {
	if !m.hasAccount() {
		return nil
	}
	lock := func(m Model) (Model, []Intent) { return m.lockWindow(), nil }
	return []accountAction{
		{frameButton("cover", "desk.do.lock", "key", "Ctrl+L"), lock},
		{frameButton("own_pin", "desk.do.new_pin", "key", ""), Model.changeOwnPIN},
		{frameButton("sign_out", "signin.do_out", "door", ""), Model.signOut},
	}
}

// lockWindow locks the window. It also hides a newly issued PIN, which the next user must not see.
func (m Model) lockWindow() Model {
	m.auth.isLocked = true
	m.auth.session.isAwaited = false
	m.auth.Model = m.auth.Begin(m.auth.who)
	m.staff = m.staff.HidePIN()
	return m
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
	if warned, warns := m.warnOfUnsavedEntry(calendareditor.SigningOut); warns {
		return warned, nil
	}

	m.auth.who = ""
	m.auth.isConfirmed, m.auth.isSigningOut = false, true
	m.auth.session.isAwaited = false
	m.auth.Model = m.auth.Begin("")
	m.staff = m.staff.HidePIN()
	return m, []Intent{feed.Send{Tag: "sign-out", Command: people.SignOut{}}}
}
