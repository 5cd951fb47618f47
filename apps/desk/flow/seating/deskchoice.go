package seating

import (
	"slices"
	"strconv"

	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

// preselectLastSignIn preselects the name and desk that were last used on this computer. It repeats
// this for each state until the window has caught up with the office, because an old state may not
// have that person or desk yet.
func (m *Model) preselectLastSignIn(w part.Env) {
	caughtUp := w.Contact.Current || w.Contact.Since > 0 // Since is when it was last up to date, if ever
	isSettled := m.form.isPreselected && caughtUp
	if isSettled || w.Office.Plan.Revision == 0 { // at revision 0 the office has no plan yet
		return
	}

	m.form.isPreselected = true
	w.Auth = w.Auth.Suggest(m.last.Name)
	for _, d := range w.Office.Plan.Desks {
		if d.Number == m.last.Desk {
			m.form.desk = d.ID
		}
	}
}

// offeredDesks returns the desks that the sign-in form lists. During a handover that is only the desk
// on offer, unless the chosen person may not work there.
func (m *Model) offeredDesks(w part.Env) []plan.Desk {
	all := allowedDesks(w)
	if at := slices.IndexFunc(all, func(d plan.Desk) bool { return m.isOnOffer(d.ID) }); at >= 0 {
		return all[at : at+1]
	}
	return all
}

// allowedDesks returns the desks where the chosen person may work. If the queue needs no PINs, or
// nobody is chosen yet, it returns all desks.
func allowedDesks(w part.Env) []plan.Desk {
	all := w.Office.Plan.Desks
	who, known := w.Auth.ChosenPerson()
	if !known || !w.Auth.QueueNeedsPIN() {
		return all
	}

	allowed := slices.DeleteFunc(slices.Clone(all), func(d plan.Desk) bool {
		return !w.Office.Plan.May(who.ID, plan.Serve, d.Department)
	})
	if len(allowed) == 0 {
		return all // she may work nowhere, and is told so when she tries to take one
	}
	return allowed
}

// ChosenDesk returns the desk that is chosen in the form, or the only desk listed. It returns "" if
// the clerk has yet to choose.
func (m *Model) ChosenDesk(w part.Env) plan.DeskID {
	all := m.offeredDesks(w)
	if len(all) == 1 {
		return all[0].ID
	}
	if slices.ContainsFunc(all, func(p plan.Desk) bool { return p.ID == m.form.desk }) {
		return m.form.desk
	}
	return ""
}

// heldDesk returns the desk that whoever has just signed in still holds, as after a power cut.
func (m *Model) heldDesk(w part.Env) (plan.Desk, bool) {
	hasGivenPIN := m.form.signedIn != "" && w.Auth.QueueNeedsPIN()
	for _, planned := range m.offeredDesks(w) {
		if d, _ := w.Office.Desk(planned.ID); hasGivenPIN && d.Person == string(m.form.signedIn) {
			return planned, true
		}
	}
	return plan.Desk{}, false
}

// soleFreeDesk returns the only desk listed and reports whether it is free, so that no choice is
// needed.
func (m *Model) soleFreeDesk(w part.Env) (plan.Desk, bool) {
	all := m.offeredDesks(w)
	if len(all) != 1 {
		return plan.Desk{}, false
	}
	d, _ := w.Office.Desk(all[0].ID)
	return all[0], !m.isInUse(w, d)
}

// ChooseDesk selects a desk in the sign-in form.
func (m *Model) ChooseDesk(w part.Env, id plan.DeskID) {
	if w.Office == nil {
		return
	}
	if d, ok := w.Office.Desk(id); ok {
		m.form.desk = d.ID
		m.form.cancelPending()
		w.Status = part.Status{}
	}
}

// moveDeskChoice moves the selection among the desks that are not barred. If no desk is selected
// yet, it selects the first desk that no other clerk has taken.
func (m *Model) moveDeskChoice(w part.Env, by int) {
	available := slices.DeleteFunc(slices.Clone(m.offeredDesks(w)), func(p plan.Desk) bool {
		d, _ := w.Office.Desk(p.ID)
		return m.isBarred(w, d)
	})
	if len(available) == 0 {
		return
	}

	at := slices.IndexFunc(available, func(p plan.Desk) bool { return p.ID == m.ChosenDesk(w) })
	if at < 0 {
		firstUntaken := slices.IndexFunc(available, func(p plan.Desk) bool {
			d, _ := w.Office.Desk(p.ID)
			return !m.isTakenByOther(w, d)
		})
		at = max(0, firstUntaken)
		by = 0 // the first press only selects
	}
	m.ChooseDesk(w, available[max(0, min(at+by, len(available)-1))].ID)
}

// ExplainBarredDesk shows why the clerk cannot take a barred desk that she has clicked.
func (m *Model) ExplainBarredDesk(w part.Env, id plan.DeskID) {
	if w.Office == nil {
		return
	}
	if d, ok := w.Office.Desk(id); ok && m.isBarred(w, d) {
		m.form.cancelPending() // the explanation takes their place
		w.Status = part.Status{Severity: viewmodel.Warning, Text: whyBarred(w, d)}
	}
}

// takeDesk asks the office for the chosen desk. Taking over another clerk's desk requires
// [Model.mayFree] and, except in a handover, a confirmation.
func (m *Model) takeDesk(w part.Env) []part.Intent {
	d, ok := w.Office.Desk(m.ChosenDesk(w))
	w.Status = part.Status{}
	switch {
	case !ok:
		w.Status = part.Status{Severity: viewmodel.Info, Text: phrase.T("desk.reason_no_desk")}
		if held, holds := m.heldDesk(w); holds {
			w.Status.Text = phrase.T("deskhints.back_to_desk", "Desk", strconv.Itoa(held.Number))
		}
		return nil
	case m.isBarred(w, d):
		w.Status = part.Status{Severity: viewmodel.Warning, Text: whyBarred(w, d)}
		return nil
	case m.isInUse(w, d) && !m.form.askedToFree: // the first press asks, and the second takes the desk
		m.form.askedToFree = true
		w.Status = part.Status{Severity: viewmodel.Warning, Text: phrase.T("desk.ask_free", "Clerk", d.Clerk)}
		if t, busy := w.Office.InHand(d.ID); busy {
			w.Status.Text = phrase.T("desk.ask_free_in_hand", "Clerk", d.Clerk, "Number", t.Number())
		}
		return nil
	}

	take := queue.TakeDesk{Desk: d.ID, Clerk: m.clerkName(w)}
	if m.isTakenByOther(w, d) {
		return w.Send(queue.LeaveDesk{Desk: d.ID, LetGo: d.Ticket != ""}, take)
	}
	return w.Send(take)
}

func (m *Model) isTakenByOther(w part.Env, d queue.Desk) bool {
	return d.Taken() && d.Clerk != m.clerkName(w)
}

// mayFree reports whether the user may sign another clerk out of desk d. Anybody may if that clerk took the desk on this
// computer. Otherwise the user must have signed in with a PIN, and have the right to manage the queue of the desk's
// department, which is named StopIssuing.
func (m *Model) mayFree(w part.Env, d queue.Desk) bool {
	// Older releases have a stricter rule for offices with PINs, which holds until the feature level
	// reaches feature.DeskHandover: even on this computer, the other clerk's window must have stopped
	// sending heartbeats first. d.Silent is zero until they have timed out.
	awaitsTimeout := w.Auth.QueueNeedsPIN() && d.Silent == 0 && w.Level < feature.DeskHandover
	if d.On(w.Machine) && !awaitsTimeout {
		return true
	}
	planned, _ := w.Office.Plan.Desk(d.ID)
	return w.Auth.QueueNeedsPIN() && w.Office.Plan.May(m.form.signedIn, plan.StopIssuing, planned.Department)
}

// isBarred reports whether a desk is another clerk's, and cannot be freed from here.
func (m *Model) isBarred(w part.Env, d queue.Desk) bool {
	return m.isTakenByOther(w, d) && !m.mayFree(w, d)
}

// whyBarred returns the text that says who has a desk, and how it can be freed.
func whyBarred(w part.Env, d queue.Desk) phrase.Text {
	// A desk taken on this computer is barred only until its heartbeats time out. d.Heard is zero if its window sends
	// none.
	if d.On(w.Machine) && d.Heard != 0 {
		return phrase.T("takendesk.times_out", "Clerk", d.Clerk)
	}
	return phrase.T("desk.reason_taken", "Clerk", d.Clerk)
}
