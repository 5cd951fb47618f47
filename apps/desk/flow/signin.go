package flow

import (
	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
)

// maySignIn reports whether the sign-in can be submitted and, if not, what is missing.
func (m Model) maySignIn() (phrase.Text, bool) {
	if m.signedIn() {
		return phrase.Text{}, false
	}
	if why, ok := m.mayReach(); !ok {
		return why, false
	}
	d, ok := m.office.Desk(m.wanted())
	switch {
	case m.name() == "":
		return phrase.T("desk.reason_no_name"), false
	case !ok:
		return phrase.T("desk.reason_no_desk"), false
	case m.barred(d):
		return m.whyBarred(d), false
	}
	return phrase.Text{}, true
}

// signIn takes the desk. Without contact it defers the request, since clerks press Enter before a
// new window has connected. It asks before moving a clerk from another desk, because two people
// may share a name.
func (m Model) signIn() (Model, []Intent) {
	if !m.contact.Current {
		m.form.soon, m.line = true, note("desk.line_sign_in_soon")
		return m, nil
	}
	if other, sits := m.sitsElsewhere(); sits && !m.form.moves {
		m.form.moves = true
		m.line = status{weight: Warning, text: phrase.T("desk.ask_move", "Clerk", m.name(), "Desk", decimal(other.Number))}
		return m, nil
	}
	return m.sit()
}

// sitsElsewhere returns another desk taken under the same name, if any.
func (m Model) sitsElsewhere() (plan.Desk, bool) {
	for _, d := range m.office.Desks {
		if d.ID != m.wanted() && d.Clerk == m.name() {
			return m.office.Plan.Desk(d.ID)
		}
	}
	return plan.Desk{}, false
}

// maySoon reports whether the sign-in lacks only contact with the office.
func (m Model) maySoon() bool {
	if m.office == nil || m.contact.Current || m.contact.Trouble.TurnedAway() {
		return false
	}
	m.contact.Current = true
	_, ok := m.maySignIn()
	return ok
}

// resumeSignIn resumes a sign-in that was deferred until contact.
func (m Model) resumeSignIn() (Model, []Intent) {
	if !m.form.soon || !m.contact.Current {
		return m, nil
	}
	m.form.soon, m.line = false, status{}
	if why, ok := m.allows(SignIn); !ok {
		return m.explain(why), nil
	}
	return m.do(SignIn)
}

// asksWho reports whether the window shows the sign-in with a list of staff.
func (m Model) asksWho() bool { return !m.signedIn() && m.office != nil && m.auth.Asks() }

// leave leaves the desk and signs out.
func (m Model) leave() (Model, []Intent) { return m.send(m.leaveCommands()...) }

// leaveCommands returns the commands that leave sends.
func (m Model) leaveCommands() []office.Command {
	if m.seat.person == "" {
		return []office.Command{queue.LeaveDesk{Desk: m.seat.desk}}
	}
	return []office.Command{queue.LeaveDesk{Desk: m.seat.desk}, people.SignOut{}}
}

func (m Model) takenByOther(d queue.Desk) bool { return d.Taken() && d.Clerk != m.name() }
