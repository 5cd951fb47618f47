package flow

// One person usually works at a Management window, so the sign-in begins at the PIN of whoever
// signed in last, even after a restart. The button Somebody else leads to the list of names.

// SaveLastSignIn asks to store who has signed in. It comes back in [Config] at the next start.
type SaveLastSignIn struct {
	Name string `json:"Name"`
}

// lastSignIn is the person who has signed in last at this computer.
type lastSignIn struct {
	name      string
	isOffered bool // since the last sign-in, the name has been preselected or the user has acted
}

// syncLastSignIn runs after every message. It notes the name of a person who is signed in, and
// preselects that name once nobody is.
func (m Model) syncLastSignIn() (Model, []Intent) {
	if !m.auth.NeedsPIN() {
		return m, nil
	}
	if m.auth.who == "" {
		return m.offerLastName(), nil
	}

	person, isListed := m.office.plan.Person(m.auth.who)
	m.lastSignIn.isOffered = false
	if !isListed || person.Name == m.lastSignIn.name {
		return m, nil
	}
	m.lastSignIn.name = person.Name
	return m, []Intent{SaveLastSignIn{Name: person.Name}}
}

// offerLastName asks for the last person's PIN, unless that person has left or has no PIN. In that
// case it tries again later, since a starting window may have only an old copy of the office.
func (m Model) offerLastName() Model {
	if m.lastSignIn.isOffered || m.lastSignIn.name == "" {
		return m
	}

	suggested := m.auth.Suggest(m.lastSignIn.name)
	if person, isChosen := suggested.ChosenPerson(); isChosen && suggested.PINOf(person.ID).Person != "" {
		m.auth.Model = suggested
		m.lastSignIn.isOffered = true
	}
	return m
}
