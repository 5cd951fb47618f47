package flow

import (
	"okienko/apps/admin/flow/displaced"
	"okienko/internal/page"
	"okienko/internal/phrase"
	"okienko/internal/screen"
)

// strandedID is the button that opens the list of people whose appointment has no place.
const strandedID = "stranded"

// callList is the state of that list.
type callList struct {
	displaced.Model
	shown bool
}

func (m Model) stranded() displaced.List {
	c := m.watch.Calendar()
	return displaced.List{Calendar: c, People: c.Stranded(m.now), Now: m.now, Lang: m.look.Lang}
}

// strandedNote draws attention to the list while anybody is on it.
func (m Model) strandedNote() []page.Block {
	n := len(m.stranded().People)
	if n == 0 {
		return nil
	}
	return []page.Block{
		{Kind: page.Note, ID: "stranded_note", Weight: page.Warning, Text: phrase.Plural("displaced.are", n)},
		{Kind: page.Actions, Items: []screen.Item{page.Button(strandedID, phrase.T("displaced.do_open"), "phone")}},
	}
}

// updateCalls passes a message to the list, while it is shown.
func (m Model) updateCalls(msg Msg) (_ Model, intents []Intent) {
	switch {
	case msg == page.Pressed{ID: displaced.BackID}:
		m.calls = callList{}
	case m.calls.shown:
		m.calls.Model, intents = m.calls.Update(msg, m.stranded())
	}
	return m, intents
}

// forgetPrivate drops contacts and a typed password once the window is locked or signed out of.
func (m Model) forgetPrivate() Model {
	if m.needsSignIn() {
		m.calls, m.setup, m.mail.form.password = callList{}, m.setup.WithoutContacts(), ""
	}
	return m
}
