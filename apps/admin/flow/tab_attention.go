package flow

import (
	"okienko/apps/admin/flow/attention"
	"okienko/apps/admin/flow/section"
	"okienko/internal/ui/page"
)

// This file connects the list of what needs attention to the window. The list has no line in the
// sidebar: the status line opens it. warnings.go collects its entries.

func attentionTab() tab {
	return tab{
		entries: []section.NavItem{section.Attention},
		update: func(m Model, msg Msg) (_ Model, intents []Intent) {
			m.attention, intents = attention.Update(m.attention, msg, m.env())
			return m, intents
		},
		page:        func(m Model) (page.Page, bool) { return m.attention.Page(m.env()), false },
		worksAtDesk: true,
	}
}

// syncWarnings keeps the list of warnings up to date while it is shown, and empties it otherwise.
func (m Model) syncWarnings() Model {
	if m.tab == section.Attention && !m.isSignedOut() {
		awaitsHealth := m.runsOffice() && !m.computers.KnowsHealth()
		isKnown := m.contact.Current && !m.contact.RunsTwice() && !awaitsHealth
		m.attention = m.attention.WithPending(m.warnings(), isKnown, m.runsOffice())
	} else {
		m.attention = m.attention.Closed()
	}
	return m
}
