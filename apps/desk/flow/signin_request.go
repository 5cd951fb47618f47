package flow

import (
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/part"
	"okienko/internal/text/phrase"
)

// At an open queue, a clerk gives her PIN only for personal data and for changes to appointments.
// When she asks for one of those, the window asks for the PIN at once, and then does what she asked.

// lacksOnlyPIN reports whether why, the reason against an action, is a sign-in that the clerk can give now.
func (m *Model) lacksOnlyPIN(why phrase.Text) bool {
	w := m.env()
	return w.LacksPIN() && w.Contact.Current && part.IsAboutSignIn(why)
}

// askForPIN begins a sign-in, and stores the request that waits for it.
func (m *Model) askForPIN(request part.Request) []Intent {
	if why, ok := m.allows(action.Lock); !ok {
		m.env().ExplainDisabled(why)
		return nil
	}

	m.awaitsPIN = &request
	return m.perform(action.Lock)
}

// resumeAfterSignIn carries out the stored request once somebody has signed in. It drops the request
// if the sign-in was abandoned, or if msg shows that the clerk has turned to something else.
func (m *Model) resumeAfterSignIn(msg Msg) []Intent {
	w := m.env()
	if m.awaitsPIN == nil || w.IsLocked() {
		return nil
	}

	// The office may accept the PIN before the window's copy of the state shows the sign-in.
	isLagging := w.Seat.Reader != "" && w.LacksPIN()
	if isLagging && !isUserInput(msg) {
		return nil
	}

	request := *m.awaitsPIN
	m.awaitsPIN = nil
	if w.Access().Person == "" || !w.IsAtWork() {
		return nil
	}

	// The request repeats a key or a click, and must not be taken for an accidental double.
	w.LastPress = part.Press{}
	w.LastClick = part.Press{}
	switch {
	case request.Action != "":
		return m.press(request.Action)
	case request.Choice != "":
		return m.onChoiceClicked(request.Choice)
	}
	return m.appointments.Repeat(w, request.DiaryInput)
}
