package backups

import (
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/queue"
)

// maxAge is how old the newest backup may be. Backups are nightly, and a computer that was off may miss a night.
const maxAge = 36 * time.Hour

// Badge returns how many things are wrong.
func (m Model) Badge(w section.Window) int { return len(m.alarms(w)) }

func (m Model) newest() (at queue.Moment) {
	for _, s := range m.status {
		at = max(at, s.Newest)
	}
	return at
}

func (m Model) alarms(w section.Window) (all []page.Block) {
	add := func(t phrase.Text, items ...screen.Item) {
		all = append(all, page.Block{Kind: page.Note, Weight: page.Warning, Text: t, Items: items})
	}
	switch newest := m.newest(); {
	case m.computers == nil:
	case !m.hasKey:
		add(phrase.T("backups.no_key"), button(newKeyID, "", w))
	case m.status == nil || w.Now.Since(max(newest, m.founded)) <= maxAge: // a new office need have none yet
	case newest == 0:
		add(phrase.T("backups.alarm_none"))
	default:
		add(phrase.T("backups.alarm_old", "When", when(newest, w)))
	}
	for _, c := range m.computers {
		switch s := m.status[c.id]; {
		case s.Reachable && s.NoSpace:
			add(phrase.T("backups.alarm_space", "Name", c.name))
		case s.Reachable && s.Fails:
			add(phrase.T("backups.alarm_failed", "Name", c.name))
		}
	}
	return all
}

// allLocal reports whether there are backups, and all on the disks of those that made them.
func (m Model) allLocal() bool {
	for _, s := range m.status {
		if s.Newest > 0 && !s.Local {
			return false
		}
	}
	return m.newest() > 0
}
