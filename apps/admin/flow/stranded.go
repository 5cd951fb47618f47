package flow

import (
	"okienko/apps/admin/flow/displaced"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// The buttons that open lists of appointments.
const (
	strandedID  = "stranded"  // those that have no place
	unreachedID = "unreached" // those whose mail may not have arrived
	floodID     = "flooded"   // those that may be a robot's
)

func opensList(id string) bool { return id == strandedID || id == unreachedID || id == floodID }

// callList is the state of one of those lists.
type callList struct {
	displaced.Model
	shown bool
	which string // the button that opened it
}

// listed returns the appointments of the open list.
func (m Model) listed() displaced.List {
	l := m.stranded()
	switch m.calls.which {
	case unreachedID:
		l.People = l.Unreached(m.now)
	case floodID:
		l.People = l.Flooded(m.now)
	}
	return l
}

func (m Model) callsPage() page.Page {
	switch m.calls.which {
	case unreachedID:
		return m.calls.UnreachedPage(m.listed(), m.auth.forbids)
	case floodID:
		return m.calls.FloodPage(m.listed(), m.auth.forbids)
	}
	return m.calls.Page(m.listed(), m.auth.forbids)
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
		m.calls.Model, intents = m.calls.Update(msg, m.listed())
	}
	return m, intents
}

// forgetPrivate drops contacts and a typed password once the window is locked or signed out of.
func (m Model) forgetPrivate() Model {
	if m.needsSignIn() {
		m.calls, m.setup, m.online = callList{}, m.setup.WithoutContacts(), m.online.WithoutSecrets()
	}
	return m
}
