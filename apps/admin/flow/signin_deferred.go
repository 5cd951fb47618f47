package flow

import (
	"time"

	"okienko/internal/text/phrase"
)

// A user at a locked window may ask for something that needs a sign-in, such as the end of an alert.
// The window then asks for the PIN, and afterwards handles that input as if it had just been given.
// So the rights of whoever has signed in apply, and nothing has to be asked for twice.

// deferredInput is input that waits for a sign-in.
type deferredInput struct {
	msg    Msg         // nil if nothing waits
	prompt phrase.Text // tells the user what the PIN will do
	count  int         // how much input has been deferred so far
}

// deferredInputLifetime is how long deferred input is kept at a window that nobody uses. The next
// person to sign in has not asked for it.
const deferredInputLifetime = 2 * time.Minute

// afterSignIn defers input until somebody has signed in. prompt is a catalogue key.
func (m Model) afterSignIn(msg Msg, prompt string) Model {
	m.deferred = deferredInput{msg: msg, prompt: phrase.T(prompt), count: m.deferred.count + 1}
	return m
}

// resumeDeferred runs after every message. It handles deferred input once the window is open, and
// the office's state shows the sign-in too. Until then, the office's rights would refuse it.
func (m Model) resumeDeferred() (Model, []Intent) {
	msg := m.deferred.msg
	if msg == nil {
		return m, nil
	}
	if m.now.Since(m.auth.lastInput) >= deferredInputLifetime {
		m.deferred.msg = nil
		return m, nil
	}
	if m.isSignedOut() || m.auth.SignedInPerson() != m.auth.who {
		return m, nil
	}

	m.deferred.msg = nil
	return m.handleInput(msg)
}
