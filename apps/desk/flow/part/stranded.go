package part

import (
	"slices"
	"strings"

	"okienko/office/plan"
	"okienko/office/queue"
)

// IsStranded reports whether a ticket waits for a service that neither this desk nor any staffed
// desk serves. A desk whose clerk is on a break counts as staffed.
func (w Env) IsStranded(t queue.Ticket) bool {
	if t.Phase != queue.Waiting || w.Serves(t.Service) {
		return false
	}

	isStaffed := func(desk plan.Desk) bool {
		d, _ := w.Office.Desk(desk.ID)
		return d.There()
	}
	return !slices.ContainsFunc(w.Office.DesksOf(t.Service), isStaffed)
}

// maxColleagueNames is how many colleagues a hint names.
const maxColleagueNames = 3

// ColleaguesWithRight returns the names of a few colleagues who have a right in a department,
// separated by commas. The department's own staff come first. If service is not empty, the
// colleagues must be allowed to serve it.
func (w Env) ColleaguesWithRight(right plan.Right, department plan.DepartmentID, service plan.ServiceID) string {
	var own, others []string
	for _, p := range w.Office.Plan.Staff(w.Today()) {
		if p.ID == w.Seat.Person || !w.Office.Plan.May(p.ID, right, department) {
			continue
		}
		if service != "" && !p.MayServe(service) {
			continue
		}

		worksThere := slices.ContainsFunc(p.Grants, func(g plan.Grant) bool { return slices.Contains(g.Departments, department) })
		if worksThere {
			own = append(own, p.Name)
		} else {
			others = append(others, p.Name)
		}
	}

	all := slices.Concat(own, others)
	return strings.Join(all[:min(len(all), maxColleagueNames)], ", ")
}
