package seating

import (
	"strconv"
	"strings"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/signin"
	"okienko/office/plan"
)

// signInState is the state of the sign-in form.
type signInState struct {
	name          string        // as typed, in an office that does not list its staff
	desk          plan.DeskID   // the selected desk
	isPreselected bool          // the last name and desk have been preselected
	signedIn      plan.PersonID // the person who has signed in, and has no desk yet

	// The list of names at an open queue; see names.go.
	isNameAccepted bool   // the list is closed
	highlighted    string // the ID of the row to which the clerk has moved; empty for the default row

	// What Enter has led to so far. Editing the name or choosing a desk clears all three.
	isDeferred  bool // the sign-in waits for contact with the office
	askedToFree bool // the next Enter signs another clerk out of the desk
	askedToMove bool // the next Enter moves this clerk here from another desk
}

// clerkName returns the name of the person signing in.
func (m *Model) clerkName(w part.Env) string {
	if who, known := w.Auth.ChosenPerson(); known && picksFromStaff(w) {
		return who.Name
	}
	for _, row := range m.nameRows(w) {
		if row.On {
			return row.Text.Literal
		}
	}
	return strings.TrimSpace(m.form.name)
}

// OnNameTyped handles a change of the name field.
func (m *Model) OnNameTyped(w part.Env, name string) []part.Intent {
	w.Status = part.Status{}
	name = w.TruncateWithWarning(name, dialog.MaxNameBytes)
	if m.IsAuthenticating(w) {
		return m.UpdateAuth(w, signin.Typed{Text: name})
	}
	m.form.name = name
	m.form.isNameAccepted = false
	m.form.highlighted = ""
	m.form.cancelPending()
	return nil
}

// cancelPending forgets what the form was waiting for: contact with the office, or a confirmation.
func (f *signInState) cancelPending() {
	f.isDeferred = false
	f.askedToFree = false
	f.askedToMove = false
}

// OnCancel handles Esc in a sign-in form whose name is typed. If the form waits for nothing, Esc
// cancels a handover, or else returns to the list of names, where there is one.
func (m *Model) OnCancel(w part.Env) {
	switch {
	case m.form.isDeferred || m.form.askedToFree:
	case m.isHandingOver():
		m.cancelHandover(w)
	case hasNameList(w):
		m.OnNameTyped(w, "")
	}
	m.form.isDeferred = false
	m.form.askedToFree = false
}

// mayPressSignIn is like maySignIn, but also allows a sign-in that must wait for contact.
func (m *Model) mayPressSignIn(w part.Env) (phrase.Text, bool) {
	if m.lacksOnlyContact(w) {
		return phrase.Text{}, true
	}
	return m.maySignIn(w)
}

// maySignIn reports whether the sign-in can be submitted and, if not, what is missing.
func (m *Model) maySignIn(w part.Env) (phrase.Text, bool) {
	if w.IsSignedIn() {
		return phrase.Text{}, false
	}
	if why, ok := w.MaySend(); !ok {
		return why, false
	}

	d, ok := w.Office.Desk(m.ChosenDesk(w))
	switch {
	case m.clerkName(w) == "":
		return phrase.T("desk.reason_no_name"), false
	case !ok:
		return phrase.T("desk.reason_no_desk"), false
	case m.isBarred(w, d):
		return whyBarred(w, d), false
	}
	return phrase.Text{}, true
}

// signIn takes the desk. Without contact it defers the request, since clerks press Enter before a
// new window has connected. It asks before moving a clerk from another desk, because two people
// may share a name.
func (m *Model) signIn(w part.Env) []part.Intent {
	if !w.Contact.Current {
		m.form.isDeferred = true
		w.Status = part.InfoStatus("desk.line_sign_in_soon")
		return nil
	}

	if other, sits := m.otherDeskOfName(w); sits && !m.form.askedToMove {
		m.form.askedToMove = true
		w.Status = part.Status{
			Severity: viewmodel.Warning,
			Text:     phrase.T("desk.ask_move", "Clerk", m.clerkName(w), "Desk", strconv.Itoa(other.Number)),
		}
		return nil
	}
	return m.takeDesk(w)
}

// otherDeskOfName returns another desk taken under the same name, if any.
func (m *Model) otherDeskOfName(w part.Env) (plan.Desk, bool) {
	for _, d := range w.Office.Desks {
		if d.ID != m.ChosenDesk(w) && d.Clerk == m.clerkName(w) {
			return w.Office.Plan.Desk(d.ID)
		}
	}
	return plan.Desk{}, false
}

// lacksOnlyContact reports whether the sign-in lacks only contact with the office.
func (m *Model) lacksOnlyContact(w part.Env) bool {
	if w.Office == nil || w.Contact.Current || w.Contact.Trouble.TurnedAway() {
		return false
	}

	// Ask again on a copy of the station that pretends to have contact. The caller's window is not changed.
	inContact := *w.Station
	inContact.Contact.Current = true
	w.Station = &inContact
	_, ok := m.maySignIn(w)
	return ok
}

// ResumeSignIn resumes a sign-in that was deferred until contact.
func (m *Model) ResumeSignIn(w part.Env) []part.Intent {
	m.forgetLeaver(w) // only now is the state known to be current
	if !m.form.isDeferred || !w.Contact.Current {
		return nil
	}

	m.form.isDeferred = false
	w.Status = part.Status{}
	if why, ok := w.Allows(action.SignIn); !ok {
		w.ExplainDisabled(why)
		return nil
	}
	return w.Perform(action.SignIn)
}
