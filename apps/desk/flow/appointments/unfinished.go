package appointments

import (
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/station"
)

// This file hides unfinished cards without losing them, and gives them back.

// startAfresh closes the diary, because the access before has ended or the window now works for
// another clerk. Unfinished cards are held for the person who was signed in.
func (m *Model) startAfresh(w part.Env, before station.Access, clerk string) []part.Intent {
	wasOpen := isOpen(w)
	wasBooking := wasOpen && m.diary.Card.IsFromScratch() && m.diary.Card.IsUnfinished()

	// A new booking needs no sign-in. It stays the clerk's if she typed it before the office's first
	// PIN, or after a colleague who signed in had left the desk to her.
	isFirstPIN := !before.NeedsPIN && w.LacksPIN()
	sparesNew := clerk == m.clerk && (isFirstPIN || w.LacksPIN() && w.Seat.HasClerkReturned)

	owner := before.Person
	if !w.IsSignedIn() { // she has left the desk
		owner = ""
	}
	holdsAny := m.diary.Hold(owner, sparesNew)

	m.clerk = clerk
	m.isShown = false
	if wasOpen {
		w.CloseDialog()
	}

	switch {
	case wasBooking && sparesNew:
		return m.book(w)
	case holdsAny && w.LacksPIN():
		w.Status = part.InfoStatus("deskpin.work_held")
	case wasOpen && isFirstPIN:
		w.Status = part.InfoStatus("deskpin.began")
	}
	return nil
}

// returnHeldCard gives the person who is signed in her unfinished cards back. One that was in sight
// opens again, unless she has turned to something else.
func (m *Model) returnHeldCard(w part.Env) []part.Intent {
	if !w.IsAtWork() || w.InEmergency() {
		return nil
	}

	wasInSight := m.diary.Release(m.access.Person)
	if !wasInSight || w.Dialog.IsOpen() || w.HasPending() {
		return nil
	}

	w.OpenDialog(dialog.Diary, "")
	m.isShown = true
	return intentsOf(w, m.diary.Resume(m.session(w)))
}

// HideIdleBooking is called while nobody is signed in and the window has had no input for the lock
// time. Anybody can type a new booking without a sign-in, but the next person at the desk must not
// read it.
//
// If the clerk has a PIN, the booking waits for her sign-in. Otherwise nobody could prove to be its
// owner, so it is erased. A ticket in hand does not put this off, since she may have left the desk.
func (m *Model) HideIdleBooking(w part.Env) {
	if !m.diary.HasUnfinishedBooking() {
		return
	}

	if owner := w.ClerkWithPIN(); owner != "" {
		m.diary.Hold(owner, false /* sparesNew */)
		w.Status = part.InfoStatus("deskpin.work_held")
	} else {
		m.diary.Reset()
		w.Status = part.InfoStatus("deskpin.booking_erased")
	}

	if isOpen(w) {
		w.CloseDialog()
	}
}
