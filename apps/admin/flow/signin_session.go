package flow

import (
	"slices"

	"okienko/internal/status/feed"
	"okienko/internal/ui/signin"
	"okienko/office/people"
)

// sessionWatch recognises the session that a PIN typed in this window has begun. The office's state
// alone must not open the window: a session that has expired under a wrong date is valid again once
// the date is corrected.
type sessionWatch struct {
	latest    people.Presence // the last session that the office has had for this window, expired or not
	isAwaited bool            // a PIN has been sent, and has not opened the window yet
	previous  people.Presence // what latest was when that PIN was sent
}

// see notes the window's session in a new state.
func (w *sessionWatch) see(s *people.State, machine, client string) {
	isHere := func(p people.Presence) bool { return p.Machine == machine && p.Client == client }
	if i := slices.IndexFunc(s.SignedIn, isHere); i >= 0 {
		w.latest = s.SignedIn[i]
	}
}

// await begins to wait for a session if one of the intents asks for one.
func (w *sessionWatch) await(intents []Intent) {
	if slices.ContainsFunc(intents, beginsSession) {
		w.isAwaited, w.previous = true, w.latest
	}
}

// hasBegun reports whether the awaited session has come. After a wrong PIN it never does.
func (w sessionWatch) hasBegun() bool { return w.isAwaited && w.latest != w.previous }

// beginsSession reports whether an intent signs somebody in if it succeeds.
func beginsSession(i Intent) bool {
	switch i := i.(type) {
	case signin.Prove, SetPINWithKey:
		return true
	case feed.Send:
		_, isFirstPIN := i.Command.(people.SetFirstPIN)
		return isFirstPIN
	}
	return false
}
