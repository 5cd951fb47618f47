package now

import (
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
)

// Concerns names the departments whose people nobody calls. That is only a notice at first, since a clerk may be on
// the way.
func (m Model) Concerns(w section.Window) (all []section.Concern) {
	if m.office == nil || !w.Current {
		return nil
	}
	m.lang = w.Lang
	for _, status := range m.statuses() {
		if status.state != nobodyCalls {
			continue
		}
		severity := section.Notice
		if status.longest >= idleAfter {
			severity = section.Broken
		}
		item := departmentItem + string(status.ID)
		text := phrase.T("attention.nobody_calls", "Department", m.shortName(status.Department))
		all = append(all, section.NewConcern(item, severity, text, section.Link("attention.do_queue", section.Now, item)))
	}
	return all
}
