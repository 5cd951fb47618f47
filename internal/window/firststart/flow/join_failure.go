package flow

import (
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
)

// A failed join reports only a code, such as "nobody answers". This file adds what the window knows
// besides: where it has called, and which offices the network has.

// failureText returns the reason of a failure, with its remedy.
func (m Model) failureText() phrase.Text {
	if m.failureKey == "joining.nobody_there" && len(m.addresses()) == 0 {
		return phrase.T("welcome.none_answers")
	}
	if office, is := m.wrongOffice(); is {
		return phrase.T("welcome.unknown_there", "Name", office.Name)
	}
	return phrase.T(m.failureKey)
}

// wrongOffice returns the office that has refused the code as wrong, if the code may be right for
// another office on this network.
func (m Model) wrongOffice() (Office, bool) {
	selected := slices.IndexFunc(m.discovered, func(o Office) bool { return o.ID == m.selectedOffice })
	calledOneOfSeveral := len(m.discovered) > 1 && selected >= 0 && m.field(addressID) == ""
	if m.failureKey != "joining.wrong_code" || !calledOneOfSeveral {
		return Office{}, false
	}
	return m.discovered[selected], true
}

// whereCalled returns a note about the addresses or the office that a failed join has called, if
// they may be the cause.
func (m Model) whereCalled() []page.Block {
	note := func(text phrase.Text) []page.Block {
		return []page.Block{{Kind: page.Note, ID: "called", Severity: page.Warning, Text: text}}
	}

	if m.failureKey == "joining.nobody_there" && len(m.addresses()) > 0 {
		return note(phrase.T("welcome.called", "Addresses", strings.Join(m.addresses(), ", ")))
	}
	if _, is := m.wrongOffice(); is {
		return note(phrase.T("welcome.several_offices"))
	}
	return nil
}

// needsOtherAddress reports whether a join has failed because nobody answers at the typed address,
// or because no address was typed and no office was found. The code has not been tried then.
func (m Model) needsOtherAddress() bool {
	calledListedOffice := m.field(addressID) == "" && len(m.addresses()) > 0
	return m.failureKey == "joining.nobody_there" && !calledListedOffice
}
