package flow

import (
	"slices"

	"okienko/apps/admin/flow/computers"
	"okienko/apps/admin/flow/online"
	"okienko/apps/admin/flow/section"
	"okienko/internal/ui/page"
)

func onlineTab() tab {
	return tab{
		entries: []section.NavItem{section.Online},
		update: func(m Model, msg Msg) (_ Model, intents []Intent) {
			if programs, is := msg.(computers.Programs); is {
				msg = online.RunningPrograms(programs.Running)
			}
			m.online, intents = online.Update(m.online.WithDraft(m.setup.Draft()), msg, m.env())
			return m, intents
		},
		page: func(m Model) (page.Page, bool) {
			p := m.online.WithDraft(m.setup.Draft()).Page(m.env())
			if m.online.ShowsFirstStep() {
				p.Right = append(p.Right, m.computers.NightNote(m.env()))
			}
			return p, p.Breadcrumbs == nil
		},
		hits: func(m Model) []section.Hit { return online.Hits(m.prefs.Lang) },
		warnings: warningSource{
			entry:    section.Online,
			priority: 70,
			list: func(m Model, w section.Env) []section.Warning {
				return slices.Concat(m.online.Warnings(w), m.abuseWarnings())
			},
		},
		blocksRestart: true,
	}
}
