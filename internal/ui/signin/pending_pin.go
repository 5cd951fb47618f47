package signin

import (
	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
)

// A window that has just started or lost contact will probably reach a member (a computer that
// stores the office's data) within seconds. A PIN entered meanwhile is held in Model.digits, and the
// user sees it as being checked. It is not put into the window's queue of unsent commands, where it
// could wait for hours behind an earlier command.

// heldTag is the value of pendingTag while a PIN is held. No request has this tag. It only makes
// the model busy, so that the held digits cannot change.
const heldTag = "held"

// expectsContact reports whether the window began to ask or lost contact so recently that it may only
// be switching to another member, which takes at most feed.MaxMoveTime. With Abs, a clock that was set
// far back does not prolong the wait.
func (m Model) expectsContact() bool { return m.now.Since(m.contactLostAt).Abs() < feed.MaxMoveTime }

// holdPIN holds the entered PIN while contact is expected. After that, it drops the PIN and warns.
func (m Model) holdPIN() Model {
	if !m.expectsContact() {
		m.pendingTag = ""
		m.digits = "" // its owner may walk off to see what is wrong
		return m.warn(phrase.T("pin.no_office"))
	}
	m.pendingTag = heldTag
	m.status = Status{}
	return m
}

// resumeHeldPIN is called at each tick. It sends a held PIN to be checked once there is contact. If
// the wait has run out, holdPIN drops the PIN even if contact has returned, since its owner may
// have left.
func (m Model) resumeHeldPIN() (Model, []Intent, Outcome) {
	switch {
	case m.pendingTag != heldTag:
		return m, nil, Nothing
	case !m.inContact || !m.expectsContact():
		return m.holdPIN(), nil, Nothing
	}
	m.pendingTag = ""
	return m.prove()
}
