package forms

import (
	"reflect"
	"slices"
	"strings"

	"okienko/apps/admin/listimport"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// A grant gives a person a role. Its limits are the departments and units in which the role
// applies, and a grant without limits applies everywhere. A unit is an institution with its own
// screens, such as a library. Rights to the screens are limited by unit, and the other rights by
// department. The functions here make sure that nobody gets rights everywhere by accident, as when
// a role is changed or the last department is unticked.

const (
	// unchosen is a placeholder in a limit until the user chooses. A draft with it cannot be applied.
	unchosen = listimport.Unchosen
	// everywhereID is the option for all departments, or all units.
	everywhereID = string(plan.AllUnits)
)

// isScreenRole reports whether all the rights of a role are limited by unit, and not by department.
func isScreenRole(p *plan.Plan, id plan.RoleID) bool {
	role, _ := p.Role(id)
	return role.ByUnit()
}

// isComputerRole reports whether a role manages the computers, and at most the screens besides. The
// right to manage computers applies only in the whole office, so a choice of departments would
// merely take it away.
func isComputerRole(p *plan.Plan, id plan.RoleID) bool {
	role, _ := p.Role(id)
	isOtherRight := func(r plan.Right) bool { return r != plan.EditMachines && r != plan.EditDisplays }
	return slices.Contains(role.Rights, plan.EditMachines) && !slices.ContainsFunc(role.Rights, isOtherRight)
}

// hasScreenRights reports whether any right of a role is limited by unit.
func hasScreenRights(p *plan.Plan, id plan.RoleID) bool {
	role, _ := p.Role(id)
	return slices.ContainsFunc(role.Rights, plan.Right.ByUnit)
}

func isLimited(g plan.Grant) bool { return len(g.Departments)+len(g.Units) > 0 }

// newGrant returns a grant of a role, whose limit the user may still have to choose.
func newGrant(p *plan.Plan, role plan.RoleID) plan.Grant {
	return askingForLimit(p, plan.Grant{Role: role})
}

// storedGrant returns the grant in force from which a person's grant j was made. Grants have no
// IDs, so it is found by eliminating the person's other grants. If that leaves any doubt, the
// result is the zero value.
func storedGrant(base *plan.Plan, person plan.Person, j int) plan.Grant {
	stored, _ := base.Person(person.ID)
	others := slices.Delete(slices.Clone(person.Grants), j, j+1)
	left := slices.DeleteFunc(slices.Clone(stored.Grants), func(g plan.Grant) bool {
		return slices.ContainsFunc(others, func(other plan.Grant) bool { return reflect.DeepEqual(g, other) })
	})
	if len(left) != 1 || len(stored.Grants) != len(person.Grants) {
		return plan.Grant{}
	}

	g := left[0]
	g.Departments = slices.Clone(g.Departments)
	g.Units = slices.Clone(g.Units)
	return g
}

// withRole returns a draft's grant with another role. It keeps the limits that suit the role: those chosen in the draft,
// or else the stored ones, so that a role which was only tried leaves no trace.
//
// For example, a clerk of the tax department is made a manager, which drops her department. If she is then made a
// supervisor before the draft is applied, she supervises the tax department, and not the whole office.
func withRole(p *plan.Plan, draft, stored plan.Grant, role plan.RoleID) plan.Grant {
	if role == draft.Role {
		return draft
	}

	// untouched is what the draft's grant would be if the user had changed only its role. If the grant
	// differs from that, the user has chosen its limits herself.
	untouched := askingForLimit(p, carriedOver(p, stored, draft.Role))
	hasEditedLimits := !reflect.DeepEqual(draft, untouched)
	carried := carriedOver(p, draft, role)
	switch {
	case hasEditedLimits && isLimited(carried): // her limits suit the new role too
		return askingForLimit(p, carried)
	case role == stored.Role: // she has gone back to the role in force
		return stored
	}
	return askingForLimit(p, carriedOver(p, stored, role))
}

// carriedOver returns a grant of the role id, with each limit of the grant from that is meaningful
// for that role. A manager may do everything, and a technician manages all the computers, so they
// keep no limit.
func carriedOver(p *plan.Plan, from plan.Grant, id plan.RoleID) plan.Grant {
	g := plan.Grant{Role: id}
	if id == plan.Manager || isComputerRole(p, id) {
		return g
	}

	role, _ := p.Role(id)

	// Books lets the person book appointments in all departments, and Outages lets her publish
	// outages for all units. Each is kept only if the new role has the right that it extends.
	if !role.ByUnit() && !slices.Contains(from.Departments, unchosen) {
		g.Departments = from.Departments
		g.Books = from.Books && slices.Contains(role.Rights, plan.Issue)
	}
	if hasScreenRights(p, id) && !slices.Contains(from.Units, unchosen) {
		g.Units = from.Units
		g.Outages = from.Outages && slices.Contains(role.Rights, plan.PublishContent)
	}
	return g
}

// askingForLimit returns g with the limit that it lacks set to unchosen, since the grant would
// otherwise apply everywhere. It leaves alone a manager, a technician, and a grant for which every
// choice means the same.
func askingForLimit(p *plan.Plan, g plan.Grant) plan.Grant {
	unitsMatter := len(p.Units) > 0 && hasScreenRights(p, g.Role)
	switch {
	case g.Role == plan.Manager, isComputerRole(p, g.Role), len(g.Departments) > 0: // nothing to ask
	case isScreenRole(p, g.Role):
		if unitsMatter && len(g.Units) == 0 {
			g.Units = []plan.UnitID{unchosen}
		}
	case len(p.Departments) > 1 || unitsMatter || len(g.Units) > 0:
		// Any other role needs its departments chosen. Only in an office with at most one department,
		// and with no units to consider, is "everywhere" the same as any choice.
		g.Departments = []plan.DepartmentID{unchosen}
	}
	return g
}

func (f *form) departments(at func(*plan.Plan) *plan.Grant) {
	f.limitField("departments", phrase.T("setup.everywhere"), DepartmentOptions, at, func(g *plan.Grant) *[]plan.DepartmentID { return &g.Departments })

	added := f.last()
	chooseDepartment := added.choose
	added.choose = func(p *plan.Plan, id string) {
		wasAtFrontOffice := p.IsAtFrontOffice(*at(p))
		chooseDepartment(p, id)
		followFrontOffice(p, at(p), wasAtFrontOffice)
	}
}

func (f *form) units(at func(*plan.Plan) *plan.Grant) {
	f.limitField("units", phrase.T("setup.all_units"), unitOptions, at, func(g *plan.Grant) *[]plan.UnitID { return &g.Units })
}

// limitField adds the field for one of a grant's two limits. each returns its options, which are
// followed by one for "everywhere", labelled all. at finds the grant in a plan, and limit finds the
// limit in the grant.
func (f *form) limitField[ID ~string](label string, all phrase.Text, each func(*plan.Plan) []Option, at func(*plan.Plan) *plan.Grant, limit func(*plan.Grant) *[]ID) {
	options := func(p *plan.Plan) []Option { return append(each(p), Option{ID: everywhereID, Text: all}) }
	added := f.selectMany(label, options, func(p *plan.Plan) *[]ID { return limit(at(p)) })

	tickedIDs := added.Chosen
	added.Chosen = func(p *plan.Plan) []string {
		if !isLimited(*at(p)) {
			return []string{everywhereID}
		}
		return tickedIDs(p)
	}

	added.choose = func(p *plan.Plan, id string) {
		g := at(p)
		ids := limit(at(p))
		choosesAll := id == everywhereID && isLimited(*g)

		// A single option is toggled. Unticking "everywhere" or the last option leaves the grant
		// without limits, so askingForLimit puts the placeholder back.
		if !choosesAll {
			*ids = toggled(*ids, ID(id), each(p))
			*g = askingForLimit(p, *g)
			return
		}

		*ids = nil
		if isLimited(*g) { // the other limit remains, and beside it an empty list means none, so each is named
			for _, o := range each(p) {
				*ids = append(*ids, ID(o.ID))
			}
		}
	}
}

// withLimitRequests turns the problem of a limit that is not chosen yet into a request to choose it.
func withLimitRequests(problems []plan.Problem) []plan.Problem {
	for i, p := range problems {
		// The plan's check takes unchosen for an unknown ID, at a path such as "people[2].grants[0].departments[0]".
		if p.Fault == plan.Unknown && strings.Contains(p.Path, ".grants[") && strings.HasSuffix(p.Path, "[0]") {
			problems[i].Path = strings.TrimSuffix(p.Path, "[0]")
			problems[i].Fault = plan.NoneListed
		}
	}
	return problems
}

// followFrontOffice ticks "books everywhere" in a grant that has just joined the front office, and
// unticks it in a grant that has just left. Any other change keeps the manager's choice. The kiosk
// sends a resident without her code to the front office, whose clerks need the tick to find her.
func followFrontOffice(p *plan.Plan, g *plan.Grant, wasAtFrontOffice bool) {
	if isAtFrontOffice := p.IsAtFrontOffice(*g); isAtFrontOffice != wasAtFrontOffice {
		g.Books = isAtFrontOffice
	}
}
