package overview

import (
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// Warnings returns a warning for each department in which residents wait and nobody calls them.
func (m Model) Warnings(env section.Env) (all []section.Warning) {
	if m.office == nil || !env.IsConnected {
		return nil
	}

	m.lang = env.Lang
	for _, status := range m.statuses() {
		if !status.isUnnoticed { // the rule by which the front office is notified
			continue
		}
		item := departmentItem + string(status.ID)
		text := phrase.T("attention.nobody_calls", "Department", m.shortName(status.Department))
		all = append(all, section.NewWarning(item, section.Broken, text, section.Link("attention.do_queue", section.Now, item)))
	}
	return all
}

// unnoticed returns the departments in which somebody has waited too long for a desk that nobody attends.
func (m Model) unnoticed() map[plan.DepartmentID]bool {
	due := make(map[plan.DepartmentID]bool)
	for _, u := range m.office.Queue.Unnoticed(m.now) {
		if u.Due <= m.now {
			due[u.Department] = true
		}
	}
	return due
}
