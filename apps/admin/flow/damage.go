package flow

import (
	"strings"

	"okienko/internal/feed"
	"okienko/internal/phrase"
)

// stoppedByDamage reports whether this computer has lost its data and no office answers to reload
// it from. If it cast the only vote, that does not pass by waiting.
func (m Model) stoppedByDamage() bool {
	damaged := m.contact.Trouble == feed.BeingRepaired || m.contact.Trouble == feed.DataDamaged
	return damaged && !m.contact.Current && !m.starting() && m.cfg.CanRescue
}

// damage says which computers have a copy of the data, and what to do. Only the survey can tell
// whether they are on.
func (m Model) damage() phrase.Text {
	var names []string
	for _, one := range m.list() {
		if one.Keeps && one.ID != m.cfg.Self {
			names = append(names, nameOf(one))
		}
	}
	switch {
	case len(names) > 0:
		return phrase.T("admin.damaged_names", "Names", strings.Join(names, ", "))
	case len(m.list()) > 0:
		return phrase.T("admin.damaged_alone")
	}
	return phrase.T("admin.damaged")
}
