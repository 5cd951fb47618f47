// Package seating is the part of the desk that signs a clerk in and out. It has the sign-in form
// with its choice of desk, the lock screen, and the dialogs for leaving the desk and closing the
// window. It is the only part that changes the station's Seat and Auth.
//
// How a clerk signs in depends on the office. If the plan lists no staff, she types a name
// (signin.go). Otherwise she picks her name from a list and, if the office requires PINs, enters
// her PIN (auth.go). If the office has PINs but its queue is open, she types or picks any name
// (names.go), and gives a PIN only for personal data (reader.go).
package seating

import (
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/deskstatus"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/station"
	"okienko/office"
	"okienko/office/queue"
)

// Model is the state of the sign-in and the lock. Together with the station's Seat, it puts the
// window in one of these states:
//
//   - Signed out: the window shows the sign-in form.
//   - Authenticated without a desk: form.signedIn is set. The clerk may still have to choose a
//     desk, or to confirm that she takes over a colleague's.
//   - Seated: [Model.OnDeskTaken] has set the Seat. This lasts until [Model.OnDeskLeft], or until
//     the office's state shows that she has lost the desk.
//   - Locked: she is seated, but the lock screen hides the desk. See [lockState].
type Model struct {
	last     SaveLastSignIn // offered at the sign-in; any of its fields may be empty
	form     signInState
	lock     lockState
	previous station.Seat // the clerk who is handing her desk over, if any; see handover.go

	deferredCall deferredCall // the call to make once the window is unlocked

	isReaderProven bool         // the office's state has shown the seat's Reader signed in
	readerSeenAt   queue.Moment // the last input that was surely the Reader's, if she is a colleague

	lastInputAt     queue.Moment
	lastHeartbeatAt queue.Moment
	lastSignOutAt   queue.Moment
	isClosing       bool // the window is closed when the desk has been left
}

// New returns the initial model, whose sign-in suggests the last clerk and desk.
func New(last SaveLastSignIn) Model {
	return Model{last: last, form: signInState{name: last.Name, isNameAccepted: last.Name != ""}}
}

// Rule returns the rule of an action that signs a clerk in or out, or locks the window.
func (m *Model) Rule(a action.Action) part.Rule {
	switch a {
	case action.SignIn:
		return part.Rule{When: m.mayPressSignIn, Do: m.signIn}
	case action.Lock:
		return part.Rule{When: mayPressLock, Do: m.onLockKey, Adjust: labelLock}
	case action.NewPIN:
		return part.Rule{When: mayChangePIN, Do: part.EditHandler(m.changePIN)}
	case action.ChangePerson:
		return part.Rule{When: part.Env.MayLeave, Do: m.beginHandover}
	case action.Leave:
		return part.Rule{When: mayAskLeaving, Do: askLeaving}
	case action.StopTicketsAndLeave:
		return part.Rule{When: mayStopAndLeave, Command: forbiddenStop(keepAppointments), Do: m.stopAndLeave}
	case action.WithdrawAndLeave:
		return part.Rule{When: mayWithdrawAndLeave, Command: forbiddenStop(withdrawAppointments), Do: m.withdrawAndLeave}
	case action.CloseOnly:
		return part.Rule{When: part.OnlyIf(func(w part.Env) bool { return isStatusDialogOpen(w, deskstatus.OnClosing) }), Do: closeOnly}
	}
	return part.Rule{}
}

// Prompt returns the prompt of the dialog about the appointments that a clerk leaves behind.
func (m *Model) Prompt(kind dialog.Kind) part.Prompt {
	if kind == dialog.WithdrawAppointments {
		return part.Prompt{Line: withdrawLine, Choices: part.Env.BookingsLeftBehind, Accept: m.keepAndLeave}
	}
	return part.Prompt{}
}

// OnUpdate reacts to a new state of the office. It preselects the last name and desk, and signs the
// clerk out or locks the window if the state requires it.
func (m *Model) OnUpdate(w part.Env) {
	m.forgetLeaver(w)
	m.preselectLastSignIn(w)
	m.checkHandover(w)
	m.checkSeat(w)
	m.checkAuthentication(w)
}

// OnInput notes that the window is in use.
func (m *Model) OnInput(now queue.Moment) { m.lastInputAt = now }

// LastInputAt returns when the window was last in use.
func (m *Model) LastInputAt() queue.Moment { return m.lastInputAt }

// OnRefused asks for the PIN again if the office no longer counts the person as signed in.
func (m *Model) OnRefused(r *queue.Refusal) {
	if r.Code == office.NotSignedIn {
		m.form.signedIn = ""
	}
}
