package flow

import (
	"okienko/apps/admin/flow/audit"
	"okienko/apps/admin/flow/section"
	"okienko/internal/ui/page"
)

func auditTab() tab {
	return tab{entries: []section.Entry{section.History}, update: Model.updateTrace, page: Model.tracePage}
}

// updateTrace passes a message to the audit trail pages.
func (m Model) updateTrace(msg Msg) (Model, []Intent) {
	var intents []Intent
	m.audit, intents = audit.Update(m.audit, msg, m.window())
	return m, intents
}

func (m Model) tracePage() (page.Page, bool) { return m.audit.Page(m.window()), true }

// guardTrace clears the audit search results when the user changes or loses the right to them.
func (m Model) guardTrace() Model {
	m.audit = m.audit.ForReader(m.auth.Present(), m.auth.forbids)
	return m
}
