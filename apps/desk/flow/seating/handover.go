package seating

import (
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/station"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A handover changes the person at a desk between two visits. The window forgets the clerk, ends
// her sign-in and shows the ordinary sign-in form. The office still lists her at the desk, so
// residents see no change. Her shift ends when the colleague takes the desk. If nobody does, the
// desk times out like any other whose window sends no heartbeats.

// beginHandover signs the clerk out of this window, and leaves her desk open.
func (m *Model) beginHandover(w part.Env) []part.Intent {
	hasSignIn := w.Access().Person != ""
	m.previous = station.Seat{Desk: w.Seat.Desk, Clerk: w.Seat.Clerk, Person: w.Seat.Person, IsConfirmed: true}
	m.form = signInState{desk: w.Seat.Desk, isPreselected: true}

	w.SuspendDialog()
	w.Status = part.Status{}
	m.OnDeskLeft(w)

	if !hasSignIn {
		return nil
	}
	return w.Send(people.SignOut{})
}

// isHandingOver reports whether the sign-in form is shown for a handover.
func (m *Model) isHandingOver() bool { return m.previous.Desk != "" }

// isOnOffer reports whether a desk is being handed over, so that taking it needs no confirmation.
func (m *Model) isOnOffer(id plan.DeskID) bool { return m.isHandingOver() && id == m.previous.Desk }

// isInUse reports whether another clerk has a desk, and is not handing it over.
func (m *Model) isInUse(w part.Env, d queue.Desk) bool {
	return m.isTakenByOther(w, d) && !m.isOnOffer(d.ID)
}

// cancelHandover returns the desk to the previous clerk. Her sign-in has ended, so she needs her
// PIN again for whatever needed it before.
func (m *Model) cancelHandover(w part.Env) {
	if w.HasPending() { // the colleague's sign-in may be on its way
		return
	}

	w.Seat = m.previous
	m.previous = station.Seat{}
	m.form = signInState{name: w.Seat.Clerk, isNameAccepted: true, desk: w.Seat.Desk, isPreselected: true}
	m.lastHeartbeatAt = 0 // makes a heartbeat due at once, since the desk may have timed out

	if w.Auth.QueueNeedsPIN() {
		m.lockWindow(w)
	}
}

// checkHandover ends a handover whose desk has been freed, or has been used from elsewhere. The form
// is then an ordinary sign-in.
func (m *Model) checkHandover(w part.Env) {
	if d, _ := w.Office.Desk(m.previous.Desk); d.Clerk != m.previous.Clerk || d.Ticket != "" {
		m.previous = station.Seat{}
	}
}
