package seating

import (
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/station"
	"okienko/internal/ui/signin"
	"okienko/office/people"
)

// In an office whose plan lists its staff, package signin handles the list of names and the PIN.
// Its model is the station's Auth. This file passes keys to that model, on the sign-in screen and
// on the lock screen alike, and acts on the outcome.

// ShowsStaffList reports whether the window shows the sign-in with a list of staff.
func ShowsStaffList(w part.Env) bool { return !w.IsSignedIn() && w.Office != nil && picksFromStaff(w) }

// picksFromStaff reports whether only a listed person can take a desk.
func picksFromStaff(w part.Env) bool { return w.Auth.IsNeeded() && !w.IsQueueOpen() }

// IsAuthenticating reports whether keys go to the list of staff or to the PIN field.
func (m *Model) IsAuthenticating(w part.Env) bool { return m.IsLocked(w) || ShowsStaffList(w) }

// UpdateAuth passes a message to the sign-in and acts on its outcome.
func (m *Model) UpdateAuth(w part.Env, msg signin.Msg) []part.Intent {
	var authIntents []signin.Intent
	var outcome signin.Outcome

	// Tick gives the sign-in the current time and contact before it handles the message.
	w.Auth, authIntents, outcome = w.Auth.Tick(w.Now, w.Contact.Current).Update(msg)

	var intents []part.Intent
	for _, i := range authIntents { // one by one, since the slices differ in type
		intents = append(intents, i)
	}

	var more []part.Intent
	switch outcome {
	case signin.SignedIn:
		more = m.onAuthenticated(w)
	case signin.Cancelled:
		if m.lock == changingPIN { // the seated clerk was changing their PIN
			m.lock = unlocked
		} else {
			w.Auth = w.Auth.Begin(w.Seat.Person)
		}
	}
	return append(intents, more...)
}

// onAuthenticated unlocks the window for the seated clerk. For anybody else, it goes on to take a
// desk.
func (m *Model) onAuthenticated(w part.Env) []part.Intent {
	who, _ := w.Auth.ChosenPerson()
	m.lastInputAt = w.Now

	if w.IsQueueOpen() && !w.IsSignedIn() { // the answer to a sign-in that was begun under other rules
		return nil
	}
	if w.IsQueueOpen() {
		m.admitReader(w, who.ID)
	}

	if w.IsSignedIn() && (who.ID == w.Seat.Person || w.IsQueueOpen()) {
		hasChangedPIN := m.lock == changingPIN
		m.lock = unlocked
		w.Status = part.Status{}
		if hasChangedPIN {
			w.Status = part.InfoStatus("desk.line_new_pin")
		}
		return nil
	}

	// Somebody else has signed in at a locked window. The seated clerk is dropped from this window,
	// and the newcomer goes on to take the same desk.
	if w.IsSignedIn() {
		m.form.desk = w.Seat.Desk
		m.lastHeartbeatAt = 0 // makes a heartbeat due at once, since the newcomer's desk may have timed out
		w.Seat = station.Seat{}
		w.CloseDialog()
		m.lock = unlocked
	}

	m.form.signedIn = who.ID
	return m.takeDesk(w)
}

// signOut signs out a person who has no desk.
func (m *Model) signOut(w part.Env) []part.Intent {
	m.form.signedIn = ""
	m.form.askedToFree = false
	w.Auth = w.Auth.Begin("")
	return w.Send(people.SignOut{})
}

// StepBack handles Esc on the sign-in and lock screens.
func (m *Model) StepBack(w part.Env) []part.Intent {
	w.Status = part.Status{}
	m.form.askedToFree = false
	m.deferredCall = deferredCall{}

	switch {
	case m.lock == signingIn && (w.Auth.IsBusy() || w.Auth.Step() == signin.Name): // back to the queue
		m.endSignIn(w)
		return nil
	case w.Auth.IsBusy(): // the office has yet to answer
		return nil
	case m.isHandingOver() && w.Auth.Step() == signin.Name:
		m.cancelHandover(w)
		return nil
	case m.IsLocked(w) && w.Auth.Step() == signin.Name: // from the list of staff back to the seated clerk's PIN
		w.Auth = w.Auth.Begin(w.Seat.Person)
		return nil
	case w.Auth.Step() == signin.New && !w.Auth.IsChangingPIN(): // she puts off choosing a PIN of her own
		return m.UpdateAuth(w, signin.Later{})
	case m.form.signedIn != "":
		return m.signOut(w)
	}
	return m.UpdateAuth(w, signin.Back{})
}

// SubmitAuth handles Enter on the sign-in and lock screens.
func (m *Model) SubmitAuth(w part.Env) []part.Intent {
	if m.form.signedIn != "" && w.Auth.Step() == signin.PIN { // she has been let in already, and lacks only a desk
		if why, ok := w.MaySend(); !ok {
			w.ExplainDisabled(why)
			return nil
		}

		// If no desk is chosen, Enter returns her to the desk that the office still lists as hers.
		if held, holds := m.heldDesk(w); holds && m.ChosenDesk(w) == "" {
			m.form.desk = held.ID
		}
		return m.takeDesk(w)
	}

	w.Status = part.Status{}
	return m.UpdateAuth(w, signin.Enter{})
}

// OnKeyTyped handles a character typed outside the fields during sign-in.
func (m *Model) OnKeyTyped(w part.Env, r rune) []part.Intent {
	w.Status = part.Status{}
	if w.Auth.Step() == signin.Name {
		return m.UpdateAuth(w, signin.Typed{Text: w.Auth.TypedName() + string(r)})
	}
	return m.UpdateAuth(w, signin.Digit{Rune: r})
}
