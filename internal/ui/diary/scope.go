package diary

import (
	"cmp"
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/session"
	"okienko/office/booking"
	"okienko/office/plan"
)

// scope says whose appointments the diary shows. It is a department's ID, or one of the two constants below.
type scope string

const (
	defaultScope scope = ""  // at a desk, the residents whom it receives or takes over; in Management, everybody
	wholeScope   scope = "*" // every appointment that the viewer may see
)

// scopeOf returns the scope that shows one department.
func scopeOf(s session.Session, id plan.DepartmentID) scope {
	if own, hasOwn := defaultScope.department(s); hasOwn && own.ID == id {
		return defaultScope
	}
	return scope(id)
}

// has reports whether an appointment belongs to the scope.
//
// At a desk, the default scope has the appointments that the desk receives (those of its own
// services, or all if it is in the front office), and those that it takes over from an absent
// colleague. Any other scope has the appointments that the viewer's rights let her see at least in
// outline, limited to one department if the scope names one.
func (c scope) has(s session.Session, b booking.Booking) bool {
	p := &s.Office.Plan
	switch {
	case c == defaultScope && s.AtDesk():
		return s.Viewer.Receives(p, b.Service) || s.Viewer.TakesOver(p, b)
	case c != defaultScope && c != wholeScope:
		if service, _ := p.Service(b.Service); service.Department != plan.DepartmentID(c) {
			return false
		}
	}
	return s.Sees(b) >= booking.InOutline
}

// isChosen reports whether the clerk has explicitly chosen to see a department, alone or with all
// others.
func (c scope) isChosen(id plan.DepartmentID) bool { return c == wholeScope || c == scope(id) }

// services returns the services whose appointments belong to the scope.
func (c scope) services(s session.Session) []plan.Service {
	return slices.DeleteFunc(slices.Clone(s.Office.Plan.Services), func(v plan.Service) bool {
		// A blank booking of the service stands for all its appointments.
		return !c.has(s, booking.Booking{Service: v.ID})
	})
}

// department returns the one department that the scope stands for, if any. The default scope stands for the desk's own, except
// in the front office, which receives everybody.
func (c scope) department(s session.Session) (plan.Department, bool) {
	id := plan.DepartmentID(c) // the two constants match no department
	if c == defaultScope {
		if front, _ := s.Office.Plan.FrontDepartment(); front.ID != s.Viewer.Desk.Department {
			id = s.Viewer.Desk.Department
		}
	}
	return s.Office.Plan.Department(id)
}

// name returns the scope's label in the drop-down.
func (c scope) name(s session.Session) phrase.Text {
	switch d, isOne := c.department(s); {
	case isOne && c == defaultScope:
		return phrase.T("diary.my_department")
	case isOne:
		return phrase.Literal(cmp.Or(d.Short.In(s.Lang), d.Name.In(s.Lang)))
	case len(c.services(s)) < len(s.Office.Plan.Services):
		return phrase.T("diary.my_departments")
	}
	return phrase.T("diary.all_departments")
}

// scopes returns the scopes among which the viewer can choose, or nil if there is no choice.
func scopes(s session.Session) []scope {
	own, hasOwn := defaultScope.department(s)
	var others []scope
	for _, v := range wholeScope.services(s) {
		if v.Department != own.ID && !slices.Contains(others, scope(v.Department)) {
			others = append(others, scope(v.Department))
		}
	}

	switch {
	case hasOwn && len(others) > 0: // her own department, all departments, and each of the others
		return append([]scope{defaultScope, wholeScope}, others...)
	case len(others) > 1: // the viewer has no department of her own, so the default scope shows all already
		return append([]scope{defaultScope}, others...)
	}
	return nil
}
