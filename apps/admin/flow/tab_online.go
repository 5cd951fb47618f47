package flow

import (
	"okienko/apps/admin/flow/online"
	"okienko/apps/admin/flow/section"
	"okienko/internal/ui/page"
)

func onlineTab() tab {
	return tab{
		entries: []section.Entry{section.Online},
		update: func(m Model, msg Msg) (_ Model, intents []Intent) {
			m.online, intents = online.Update(m.online, msg, m.window())
			return m, intents
		},
		page: func(m Model) (page.Page, bool) {
			p := m.online.Page(m.window())
			return p, p.Path == nil
		},
	}
}

// mailAlarm returns a warning while mail to residents is stuck.
func (m Model) mailAlarm() []page.Block { return m.online.Alarms(m.window()) }
