package flow

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/internal/ui/signin"
	"okienko/office/people"
)

// Named carries the window's client ID.
type Named struct{ Client string }

// updateAuth passes a message to the sign-in and acts on its outcome.
func (m Model) updateAuth(msg signin.Msg) (Model, []Intent) {
	var asked []signin.Intent
	var came signin.Outcome
	m.auth, asked, came = m.auth.Tick(m.now, m.contact.Current).Update(msg)
	var intents []Intent
	for _, i := range asked {
		intents = append(intents, i)
	}
	var more []Intent
	switch came {
	case signin.Entered:
		m, more = m.entered()
	case signin.GaveUp:
		if m.cover == changing { // the seated clerk was changing their PIN
			m.cover = open
		} else {
			m.auth = m.auth.Begin(m.seat.person)
		}
	}
	return m, append(intents, more...)
}

// entered continues after authentication: it unlocks the window, or takes the chosen desk.
func (m Model) entered() (Model, []Intent) {
	who, _ := m.auth.Who()
	m.touched = m.now
	if m.signedIn() && who.ID == m.seat.person {
		changed := m.cover == changing
		m.cover, m.line = open, status{}
		if changed {
			m.line = note("desk.line_new_pin")
		}
		return m, nil
	}
	if m.signedIn() { // somebody else came to a locked window
		m.form.desk, m.seat, m.ask, m.cover = m.seat.desk, seat{}, ask{}, open
	}
	m.form.inside = who.ID
	return m.sit()
}

// signOut signs out a person who has no desk.
func (m Model) signOut() (Model, []Intent) {
	m.form.inside, m.form.frees, m.auth = "", false, m.auth.Begin("")
	return m.send(people.SignOut{})
}

// stepBack handles Esc on the sign-in and lock screens.
func (m Model) stepBack() (Model, []Intent) {
	m.line, m.form.frees = status{}, false
	switch {
	case m.auth.Running():
		return m, nil
	case m.covered() && m.auth.Step() == signin.Name:
		m.auth = m.auth.Begin(m.seat.person)
		return m, nil
	case m.auth.Step() == signin.New && !m.auth.Changing():
		return m.updateAuth(signin.Later{})
	case m.form.inside != "":
		return m.signOut()
	}
	return m.updateAuth(signin.Back{})
}

// submitAuth handles Enter on the sign-in and lock screens.
func (m Model) submitAuth() (Model, []Intent) {
	if m.form.inside != "" && m.auth.Step() == signin.PIN {
		if why, ok := m.mayReach(); !ok {
			return m.explain(why), nil
		}
		return m.sit()
	}
	m.line = status{}
	return m.updateAuth(signin.Enter{})
}

// typedAtSignIn handles a character typed outside the fields during sign-in.
func (m Model) typedAtSignIn(r rune) (Model, []Intent) {
	m.line = status{}
	if m.auth.Step() == signin.Name {
		return m.updateAuth(signin.Typed{Text: m.auth.Typed() + string(r)})
	}
	return m.updateAuth(signin.Digit{Rune: r})
}

// fillSignInForm fills in the sign-in form for an office whose plan lists its staff.
func (m Model) fillSignInForm(f *Form) {
	f.Asks, f.Name = true, m.auth.Typed()
	if m.auth.Step() == signin.Name {
		for _, one := range m.auth.Names() {
			f.People = append(f.People, Choice{
				ID: string(one.ID), Glyph: "people", Text: phrase.Words(one.Name), Detail: one.Note, On: one.On,
			})
		}
		return
	}
	who, _ := m.auth.Who()
	f.Who = phrase.Words(who.Name)
	if m.auth.Guarded() && m.form.inside == "" {
		f.PIN = PIN{Label: m.auth.Label(), Typed: m.auth.Digits()}
	}
}

// signInItems returns the forward and back buttons of the sign-in.
func (m Model) signInItems() []screen.Item {
	on := m.item(SignIn)
	on.Label, on.Off, on.Primary = phrase.T(m.onward()), false, true
	on.Detail = nil
	items := []screen.Item{on}
	if key := m.backward(); key != "" {
		back := m.item(Stay)
		back.Label = phrase.T(key)
		items = append(items, back)
	}
	return items
}

// onward returns the catalogue key of the label for Enter.
func (m Model) onward() string {
	step := m.auth.Step()
	switch {
	case m.form.frees:
		return "desk.do.free"
	case step == signin.Again:
		return "desk.do.keep_pin"
	case step == signin.Name, step == signin.New, m.auth.Changing():
		return "desk.do.onward"
	case m.covered():
		return "desk.do.unlock"
	}
	return "desk.do.sign_in"
}

// backward returns the catalogue key of the label for Esc, or "" if Esc does nothing.
func (m Model) backward() string {
	switch step := m.auth.Step(); {
	case m.auth.Changing():
		return "desk.do.same_pin"
	case step == signin.Name && !m.covered():
		return ""
	case step == signin.New:
		return "desk.do.later"
	case step == signin.Again, step == signin.Name:
		return "desk.do.back"
	}
	return "desk.do.somebody_else"
}

// authLine returns the status line during sign-in.
func (m Model) authLine() Line {
	says := m.auth.Says()
	switch {
	case m.auth.Running():
		return Line{Text: phrase.T("pin.checking")}
	case !m.line.text.Empty() && !says.Warn:
		return Line{Weight: m.line.weight, Text: m.line.text}
	case len(says.Texts) == 0:
		return Line{Quiet: true}
	}
	l := Line{Text: says.Texts[0], Also: says.Texts[1:]}
	if says.Warn {
		l.Weight = Warning
	}
	return l
}
