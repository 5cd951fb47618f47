package seating

import (
	"slices"

	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/station"
	"okienko/office/plan"
)

// The window remembers its last clerk, and offers her name each morning. At an open queue no PIN
// checks that name, so her successor would go on calling under it. The window therefore forgets a
// member of the staff once she has left: her last day is over, or the plan no longer lists her.

// staffNamed returns the ID of the present member of the staff with a name, or "" if there is none.
func staffNamed(w part.Env, name string) plan.PersonID {
	for _, person := range w.Office.Plan.Staff(w.Today()) {
		if person.Name == name {
			return person.ID
		}
	}
	return ""
}

// hasLastClerkLeft reports whether the last clerk was on the staff when she signed in, and no longer
// is. She counts as still there if only her name or only her ID has changed.
func (m *Model) hasLastClerkLeft(w part.Env) bool {
	isLastClerk := func(p plan.Person) bool { return p.ID == m.last.Person || p.Name == m.last.Name }
	return m.last.Person != "" && !slices.ContainsFunc(w.Office.Plan.Staff(w.Today()), isLastClerk)
}

// forgetLeaver takes the name of a clerk who has left out of the form. If the window is still signed
// in under that name, it returns to the sign-in, although never in the middle of a visit.
func (m *Model) forgetLeaver(w part.Env) {
	// An old state may lack somebody who was added lately.
	if w.Office == nil || !w.Contact.Current || !m.hasLastClerkLeft(w) {
		return
	}

	if w.Seat.Clerk == m.last.Name {
		if _, isBusy := w.CurrentTicket(); isBusy {
			return
		}
		w.Status = part.InfoStatus("desk.line_signed_out")
		m.loseSeat(w)
	}

	if m.form.name == m.last.Name {
		m.form.name = ""
		m.form.isNameAccepted = false
	}
	m.last = SaveLastSignIn{Desk: m.last.Desk}
}

// loseSeat returns to the sign-in although the clerk has not asked for that.
func (m *Model) loseSeat(w part.Env) {
	w.Seat = station.Seat{}
	w.CloseDialog()
	m.lock = unlocked
	w.Auth = w.Auth.Begin("")
}
