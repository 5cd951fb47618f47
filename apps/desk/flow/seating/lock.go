package seating

import (
	"time"

	"okienko/apps/desk/flow/deskstatus"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/station"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/office/queue"
)

// lockState says whether the lock screen hides the desk. The state beneath is preserved, so the
// clerk can resume.
//
// The Lock key, idleness and the loss of the office's sign-in lead to locked, and the NewPIN key
// leads to changingPIN. The right PIN leads back to unlocked, as does Esc while the PIN is being
// changed. At an open queue nothing leads to locked, and the Lock key leads to signingIn instead.
type lockState int

const (
	unlocked    lockState = iota
	locked                // asks for the PIN
	changingPIN           // asks for a new PIN
	signingIn             // asks for a name and a PIN, but can be left without them
)

// IsLocked reports whether the lock screen hides the desk.
func (m *Model) IsLocked(w part.Env) bool { return m.lock != unlocked && w.IsSignedIn() }

// LockIfIdle locks an idle window and discards an unfinished sign-in, which would admit the next
// person. A window is not idle while it could not verify a PIN with the office.
func (m *Model) LockIfIdle(w part.Env) []part.Intent {
	if w.IsQueueOpen() {
		return m.signOutIfIdle(w)
	}

	cannotCheckPIN := w.InEmergency() || w.HasPending() || !w.Contact.Current
	if cannotCheckPIN {
		m.lastInputAt = max(m.lastInputAt, w.Now)
		return nil
	}
	if w.Office == nil || !w.Auth.QueueNeedsPIN() || !m.isIdle(w) {
		return nil
	}

	switch {
	case m.lock == locked && w.Auth.IsChoosingPIN(): // somebody gave the right PIN, and left while choosing a new one
		w.Auth = w.Auth.Begin(w.Seat.Person)
	case m.lock != locked && mayLock(w):
		m.lockWindow(w)
		return nil
	case !w.IsSignedIn() && (m.form.signedIn != "" || w.Auth.IsChoosingPIN()):
		return m.signOut(w)
	}
	return nil
}

// maxIdleInVisit is how long a ticket in hand keeps a window unlocked without any input. A clerk may
// serve somebody for a long time in another program, but she may also have left the visit unfinished.
const maxIdleInVisit = time.Hour

// isIdle reports whether the window has had no input for long enough to be locked.
func (m *Model) isIdle(w part.Env) bool {
	_, busy := w.CurrentTicket()
	isServing := busy && m.lock != locked
	if isServing && w.Now.Since(m.lastInputAt).Abs() <= maxIdleInVisit {
		return false
	}
	return isLockTimeOver(w, m.lastInputAt)
}

// isLockTimeOver reports whether the office's lock time has passed since a moment. With Abs, a clock
// that was set far back does not prolong that time.
func isLockTimeOver(w part.Env, since queue.Moment) bool {
	lockAfter := w.Auth.LockAfter()
	return lockAfter > 0 && w.Now.Since(since).Abs() >= lockAfter
}

// mayLock reports whether a PIN could unlock the window. At an open queue, it reports whether
// somebody is signed in.
func mayLock(w part.Env) bool {
	if w.IsQueueOpen() {
		return w.Access().Person != ""
	}

	isKnownPerson := w.IsSignedIn() && w.Seat.Person != ""
	return isKnownPerson && w.Auth.QueueNeedsPIN() && !finishesWithoutPIN(w)
}

// finishesWithoutPIN reports whether the clerk has not given a PIN, and is still in the visit during
// which PINs became required.
func finishesWithoutPIN(w part.Env) bool {
	d, _ := w.Office.Desk(w.Seat.Desk)
	return w.Auth.MayFinishWithoutPIN(d) && w.Auth.SignedInPerson() == ""
}

func (m *Model) lockWindow(w part.Env) {
	m.lock = locked
	m.deferredCall = deferredCall{}
	w.Auth = w.Auth.Begin(w.Seat.Person)
	w.Status = part.Status{}
	if w.Dialog.Kind == dialog.WithdrawAppointments { // hide the residents' contact details again
		w.EditInput(func(in *deskstatus.Input) { in.ShowsContacts = nil })
	}
}

func mayChangePIN(w part.Env) (phrase.Text, bool) {
	why, ok := w.MaySend()
	return why, ok && mayLock(w) && isStatusDialogOpen(w, deskstatus.OnLeaving)
}

func (m *Model) changePIN(w part.Env) {
	w.CloseDialog()
	m.lock = changingPIN
	w.Auth = w.Auth.BeginPINChange(w.Access().Person)
}

// checkAuthentication requires a new sign-in if the office no longer counts the clerk as signed in,
// or has started to require PINs and the running visit is over.
func (m *Model) checkAuthentication(w part.Env) {
	m.followQueueRules(w)
	if !w.IsSignedIn() {
		return
	}

	// The office's state says who is signed in on this computer, and may lag behind the window.
	// IsProven records that the state has once shown this clerk. Only after that does her absence
	// from the state mean that she was signed out.
	isPresent := w.Seat.Person != "" && w.Auth.SignedInPerson() == w.Seat.Person
	switch {
	case isPresent:
		w.Seat.IsProven = true
	case !w.Auth.QueueNeedsPIN(): // there is nothing to prove
	case finishesWithoutPIN(w):
		// The first time, this note displaces other information. Later it only fills an empty status line.
		replacesInfo := !w.Seat.IsWarned && w.Status.Severity == viewmodel.Info
		if w.Status.Text.Empty() || replacesInfo {
			w.Status = part.InfoStatus("desk.line_pins_after_visit")
			w.Seat.IsWarned = true
		}
	case w.Seat.Person == "": // she signed in by a typed name
		// PINs have become required. If her name is in the plan's staff, the window locks and asks
		// for that person's PIN. Otherwise she is signed out.
		for _, p := range w.Office.Plan.People {
			if p.Name == w.Seat.Clerk {
				w.Seat.Person = p.ID
				m.lockWindow(w)
				return
			}
		}
		w.Seat = station.Seat{}
		w.CloseDialog()
		w.Status = part.InfoStatus("desk.line_pins_began")
	case w.Seat.IsProven: // the office counted her as signed in, and no longer does
		w.Seat.IsProven = false
		if m.lock != locked { // if locked, someone else may be signing in
			m.lockWindow(w)
		}
	}
}
