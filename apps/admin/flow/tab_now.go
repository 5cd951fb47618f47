package flow

import (
	"slices"

	"okienko/apps/admin/flow/now"
	"okienko/apps/admin/flow/section"
	"okienko/internal/ui/page"
)

func nowTab() tab {
	return tab{entries: []section.Entry{section.Now}, update: Model.updateWatch, page: Model.watchPage}
}

// updateWatch passes a message to the live overview.
func (m Model) updateWatch(msg Msg) (Model, []Intent) {
	var intents []Intent
	m.watch, intents = now.Update(m.watch, msg, m.look.Lang)
	return m, intents
}

func (m Model) watchPage() (page.Page, bool) {
	p, first := m.watch.Page(), m.watch.Home()
	if first {
		p.Top = slices.Concat(m.webAlarm(), m.noDisplayAlarm(), m.mailAlarm(), m.bookingNotes(), p.Top)
	}
	return p, first
}
