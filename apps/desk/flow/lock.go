package flow

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/internal/ui/signin"
)

// cover is the screen that hides the desk during authentication. The state beneath is preserved,
// so the clerk can resume.
type cover int

// The covers.
const (
	open     cover = iota
	locked         // asks for the PIN
	changing       // asks for a new PIN
)

func (m Model) covered() bool { return m.cover != open && m.signedIn() }

// isUserInput reports whether a message is user input.
func isUserInput(msg Msg) bool {
	switch msg.(type) {
	case Acted, Typed, ChoseDesk, Selected, Focused, Menu, Struck, Wrote, Moved, Chose, LanguageChosen,
		signin.Chose, signin.Digit:
		return true
	}
	return false
}

// lockIfIdle locks an idle window and discards an unfinished sign-in, which would admit the next
// person. A window is not idle while it is unlocked with a ticket in hand, or while it could not
// verify a PIN with the office.
func (m Model) lockIfIdle() (Model, []Intent) {
	if _, busy := m.hand(); busy && m.cover != locked || m.emergency.on || !m.pending.none() || !m.contact.Current {
		m.touched = max(m.touched, m.now)
		return m, nil
	}
	if m.office == nil || !m.auth.Guarded() {
		return m, nil
	}
	if after := m.office.Plan.Rules.LockAfter(); after <= 0 || m.now.Since(m.touched) < after {
		return m, nil
	}
	switch {
	case m.cover == locked && m.auth.Choosing():
		m.auth = m.auth.Begin(m.seat.person)
	case m.cover != locked && m.mayCover():
		return m.lock(), nil
	case !m.signedIn() && (m.form.inside != "" || m.auth.Choosing()):
		return m.signOut()
	}
	return m, nil
}

// mayCover reports whether a PIN could unlock the window.
func (m Model) mayCover() bool {
	return m.signedIn() && m.auth.Guarded() && m.seat.person != "" && !m.finishesWithoutPIN()
}

// finishesWithoutPIN reports whether the clerk has not given a PIN, and is still in the visit during
// which PINs became required.
func (m Model) finishesWithoutPIN() bool {
	d, _ := m.office.Desk(m.seat.desk)
	return m.auth.Finishes(d) && m.auth.Present() == ""
}

func (m Model) lock() Model {
	m.cover, m.auth, m.line = locked, m.auth.Begin(m.seat.person), status{}
	m.ask = m.ask.withoutContacts()
	return m
}

// checkProof requires a new sign-in if the office no longer counts the clerk as signed in, or has
// started to require PINs and the running visit is over.
func (m Model) checkProof() Model {
	if !m.signedIn() {
		return m
	}
	here := m.seat.person != "" && m.auth.Present() == m.seat.person
	switch {
	case here:
		m.seat.proven = true
	case !m.auth.Guarded():
	case m.finishesWithoutPIN():
		if m.line.text.Empty() || !m.seat.warned && m.line.weight == Info { // an old explanation must not hide it
			m.line, m.seat.warned = note("desk.line_pins_after_visit"), true
		}
	case m.seat.person == "":
		for _, p := range m.office.Plan.People {
			if p.Name == m.seat.clerk {
				m.seat.person = p.ID
				return m.lock()
			}
		}
		m.seat, m.ask = seat{}, ask{}
		m.line = note("desk.line_pins_began")
	case m.seat.proven:
		if m.seat.proven = false; m.cover != locked { // if locked, someone else may be signing in
			return m.lock()
		}
	}
	return m
}

// actedCovered handles actions on a locked window: PIN entry and calls for help.
func (m Model) actedCovered(a Action) (Model, []Intent) {
	switch a {
	case Stay:
		return m.stepBack()
	case SignIn:
		return m.submitAuth()
	case Erase:
		return m.updateAuth(signin.Erase{})
	case Help:
		if why, ok := m.allows(Help); !ok {
			return m.explain(why), nil
		}
		return m.help()
	}
	return m, nil
}

// coverShown fills in the lock screen, which hides the desk's contents.
func (m Model) coverShown(s *Screen) {
	place, _ := m.office.Plan.Desk(m.seat.desk)
	s.Name, s.Title = Covered, phrase.T("desk.title_locked", "Number", decimal(place.Number))
	if m.cover == changing {
		s.Title = phrase.T("desk.title_change")
	}
	s.Under = phrase.Words(m.seat.clerk)
	s.Form = Form{NameLabel: phrase.T("desk.form_name")}
	m.fillSignInForm(&s.Form)
	if s.Items = append(s.Items, m.helpItem()); !m.asksAlarmEnd() { // the question has their keys
		s.Items = append(s.Items, m.signInItems()...)
	}
}

// askLeaving asks before leaving if the window could be locked instead, or if people are waiting
// whom no other desk serves. Otherwise it leaves at once.
func (m Model) askLeaving() (Model, []Intent) {
	_, waiting := m.onlyHere()
	if m.ask.about == leaving || !m.mayCover() && waiting == 0 {
		return m.leave()
	}
	return m.askAbout(leaving, "")
}

// leavingShown returns the question about leaving, with its answers.
func (m Model) leavingShown() Line {
	yes := m.item(Leave)
	yes.Primary = !yes.Off
	l := Line{Items: []screen.Item{yes}}
	l.Text, l.Weight = m.leaveText()
	if stop := m.item(StopLeave); !stop.Off {
		l.Items = append(l.Items, stop)
	}
	if m.mayCover() {
		l.Items = append(l.Items, m.item(Lock), m.item(NewPIN))
	}
	l.Items = append(l.Items, m.cancelItem())
	return l
}

// allowedWhenLocked reports whether a locked window accepts the input.
func allowedWhenLocked(msg Msg) bool {
	switch msg.(type) {
	case Acted, Typed, Struck, Moved, LanguageChosen, signin.Chose, signin.Digit:
		return true
	}
	return false
}
