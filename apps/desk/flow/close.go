package flow

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/queue"
)

// CloseAsked reports that the user wants to close the window.
type CloseAsked struct{}

// CloseWindow asks to close the window.
type CloseWindow struct{}

// closeAsked asks for confirmation if a clerk is signed in, since the office and the hall would
// still treat the desk as staffed. The window closes at once on a second request, or if it is
// locked or cannot reach the office.
func (m Model) closeAsked() (Model, []Intent) {
	if !m.signedIn() || m.covered() || m.ask.about == closing || !m.contact.Current {
		return m, []Intent{CloseWindow{}}
	}
	return m.askAbout(closing, "")
}

// closingShown returns the question whether to leave the desk as well. Leaving finishes a ticket
// being served. A called ticket stays in hand until the window is reopened.
func (m Model) closingShown() Line {
	yes, only := m.item(Accept), m.item(CloseOnly)
	yes.Primary = true
	t, busy := m.hand()
	if !busy {
		yes.Label = phrase.T("desk.do.leave_and_close")
		text, weight := m.leaveText()
		return Line{Weight: weight, Text: text, Items: []screen.Item{yes, only, m.cancelItem()}}
	}
	l := Line{Weight: Warning, Text: phrase.T("desk.ask_close.serving", "Number", t.Number())}
	if !m.visiting(t) {
		l.Text = phrase.T("desk.ask_close.called", "Number", t.Number())
		yes.Label = phrase.T("desk.do.close_only")
		l.Items = []screen.Item{yes, m.cancelItem()}
		return l
	}
	if _, waiting := m.onlyHere(); waiting > 0 {
		l.Text = phrase.Plural("desk.ask_close.alone", waiting, "Number", t.Number())
	}
	yes.Label = phrase.T("desk.do.finish_and_leave")
	l.Items = []screen.Item{yes, only, m.cancelItem()}
	return l
}

// close leaves the desk if it can, and closes the window.
func (m Model) close() (Model, []Intent) {
	t, busy := m.hand()
	if busy && !m.visiting(t) {
		return m, []Intent{CloseWindow{}}
	}
	if why, ok := m.mayReach(); !ok {
		return m.explain(why), nil
	}
	commands := m.leaveCommands()
	if busy {
		commands = append([]office.Command{queue.FinishServing{Desk: m.seat.desk, Note: m.noteInHand()}}, commands...)
	}
	m, do := m.send(commands...)
	m.closes = true
	return m, do
}

// closeWhenLeft completes a pending close once the desk has been left. If the office refused or
// did not answer, the window stays open and shows why.
func (m Model) closeWhenLeft() (Model, []Intent) {
	if !m.closes || !m.pending.none() {
		return m, nil
	}
	m.closes = false
	if m.signedIn() {
		return m, nil
	}
	return m, []Intent{CloseWindow{}}
}
