package flow

import (
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/statistics"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

func statisticsTab() tab {
	return tab{
		entries: []section.NavItem{section.Statistics},
		update: func(m Model, msg Msg) (_ Model, intents []Intent) {
			m.statistics, intents = statistics.Update(m.statistics, msg, m.env())
			return m, intents
		},
		page: func(m Model) (page.Page, bool) { return m.statistics.Page(m.env()), true },
		hits: func(m Model) []section.Hit {
			return append(statistics.Hits(m.prefs.Lang, m.mayAny(plan.SeePersons)), m.statistics.BeginningHits(m.env())...)
		},
		worksAtDesk: true,
	}
}
