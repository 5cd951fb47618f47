package overview

import (
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// The items of section.Open. The first three start an action, as the overview's buttons with these IDs do.
const (
	messageID      = "message"
	hoursID        = "hours"
	dayID          = "day"
	departmentItem = "department:" // and its ID
)

// officeActions returns the actions that concern the whole office, by their items.
func (m Model) officeActions() map[string]actionKind {
	return map[string]actionKind{messageID: showMessage, hoursID: changeHours, dayID: m.dayAction()}
}

// open shows the department, or begins the action, that an item of section.Open names.
func (m Model) open(item string) (Model, []Intent) {
	if item == "" {
		return m, nil
	}
	m.nav.GoHome()
	if id, found := strings.CutPrefix(item, departmentItem); found {
		m = m.openDepartment(plan.DepartmentID(id))
	} else if action, found := m.officeActions()[item]; found {
		return m.begin(action)
	}
	return m, nil
}

// Hits returns the search results of this section: the permitted actions on the whole office, and
// the departments.
func (m Model) Hits() (all []section.Hit) {
	if m.office == nil || len(m.office.Queue.Plan.Departments) == 0 {
		return nil
	}

	for _, item := range []string{messageID, hoursID, dayID} {
		if action := m.officeActions()[item]; m.isPossible(action) && m.whyForbiddenEverywhere(action).Empty() {
			all = append(all, section.Hit{Open: section.Open{NavItem: section.Now, Item: item}, Name: action.label()})
		}
	}
	for _, d := range m.office.Queue.Plan.Departments {
		all = append(all, section.Hit{
			Open:     section.Open{NavItem: section.Now, Item: departmentItem + string(d.ID)},
			Name:     phrase.T("now.queue_of", "Department", m.shortName(d)),
			Keywords: d.Name.In(m.lang),
			Family:   "queue",
		})
	}
	return all
}
