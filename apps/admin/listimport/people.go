package listimport

import (
	"slices"
	"strings"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// A person's row gives a grant: a role, limited to some departments or units. A grant without
// limits applies everywhere, so an import must never widen somebody's rights by accident.

// Unchosen is a placeholder in a grant's departments or units until the user has chosen some, or
// all. No plan has such an ID, so a draft with it cannot be applied.
const Unchosen = "?"

// importPerson adds a row's person, or gives a further role to the person of that name.
func (in *importer) importPerson(t *list, r Row, departmentText string) {
	p := &in.plan
	entryName := t.cell(r, person)
	if entryName == "" {
		entryName = t.cell(r, firstName) + " " + t.cell(r, lastName)
	}
	in.result.Name = plan.Tidy(strings.Join(strings.Fields(entryName), " ")) // nobody types a no-break space to sign in
	if isNoName(in.result.Name) {
		in.skipNameless()
		return
	}

	grant, ok := in.readGrant(t, r, departmentText)
	if !ok {
		return
	}
	if i := in.people.first(in.result.Name, func(int) bool { return true }); i >= 0 {
		in.addGrant(&p.People[i], grant)
		return
	}

	// "Kowalska Anna" may be the "Anna Kowalska" of the plan. She is added, but with a warning.
	first, last, hasTwoParts := strings.Cut(in.result.Name, " ")
	reversed := last + " " + first
	if hasTwoParts && len(in.people[normalize(reversed)]) > 0 {
		in.remark("lists.similar_person", reversed)
	}

	in.people.add(len(p.People), plan.Names{PL: in.result.Name})
	in.result.Outcome = Added
	in.askForUnits(grant)
	grant = in.withFrontOfficeBooking(grant)
	p.People = append(p.People, plan.Person{ID: plan.PersonID(in.newID()), Name: in.result.Name, Grants: []plan.Grant{grant}})
}

// readGrant returns the role that a row gives, with its limits. ok is false if the row is skipped.
//
// Doubtful cells are read narrowly. "Manager" under "Job title" makes a clerk, and a clerk whose
// department is a dash is skipped.
func (in *importer) readGrant(t *list, r Row, departmentText string) (grant plan.Grant, ok bool) {
	p := &in.plan
	title := t.cell(r, role)
	grant.Role = in.findRole(title)
	isJobTitle := !t.namesRoles() && slices.Contains(commonJobs, normalize(title))
	if grant.Role == plan.Manager && isJobTitle {
		grant.Role = plan.Clerk
		in.remark("table.list.job_title", title)
	}
	if grant.Role == plan.Manager {
		departmentText = t.cell(r, department) // not inherited from above: an empty cell means the whole office
	}
	in.result.Role = grant.Role

	if granted, _ := p.Role(grant.Role); granted.ByUnit() && len(p.Units) > 0 { // a grant without units would cover all
		grant.Units = []plan.UnitID{Unchosen}
		departmentText = "" // units limit this role, not departments
	}

	saysNoDepartment := departmentText != "" && meansNothing(departmentText)
	if saysNoDepartment && grant.Role != plan.Manager {
		in.result.Outcome = Skipped
		in.remark("lists.no_department", departmentText)
		return grant, false
	}
	if !meansNothing(departmentText) {
		grant.Departments = in.departmentsIn(departmentText)
		in.result.Department = plan.Tidy(departmentText)
	}
	return grant, true
}

// addGrant gives a role to somebody who is in the plan, unless they have it already.
//
// A row without a department must not widen their rights. If a telephone list names a clerk of the tax department
// and no departments, she stays a clerk there alone. If it calls her a supervisor, the user must choose of what.
func (in *importer) addGrant(member *plan.Person, grant plan.Grant) {
	lacksLimit := len(grant.Departments)+len(grant.Units) == 0 && grant.Role != plan.Manager
	for _, held := range member.Grants {
		if held.Role == grant.Role && (lacksLimit || coversDepartments(held, grant)) {
			return
		}
	}

	granted, _ := in.plan.Role(grant.Role)
	if lacksLimit && !granted.ByUnit() && len(in.plan.Departments) > 1 {
		grant.Departments = []plan.DepartmentID{Unchosen}
	}
	member.Grants = append(slices.Clone(member.Grants), in.withFrontOfficeBooking(grant))
	in.remark("lists.same_person", member.Name)
	in.askForUnits(grant)
	in.markChanged(true)
}

// coversDepartments reports whether held has every department of wanted. An empty list stands for all.
func coversDepartments(held, wanted plan.Grant) bool {
	if len(held.Departments) == 0 {
		return true
	}
	isMissing := func(id plan.DepartmentID) bool { return !slices.Contains(held.Departments, id) }
	return len(wanted.Departments) > 0 && !slices.ContainsFunc(wanted.Departments, isMissing)
}

// commonJobs are job titles that happen to be names of the manager's role too.
// A Ukrainian "адміністратор" serves at a counter.
var commonJobs = []string{"manager", "адміністратор"}

// namesRoles reports whether the list's column of roles is headed as such, and not as job titles.
func (t *list) namesRoles() bool {
	i := slices.Index(t.columns, role)
	return 0 <= i && i < len(t.header) && matchesStem(strings.Fields(normalize(t.header[i])), "rola role uprawnien роль")
}

// askForUnits warns of a grant with which the plan is refused until its units are chosen.
func (in *importer) askForUnits(g plan.Grant) {
	if slices.Contains(g.Units, Unchosen) {
		in.remark("lists.no_units", in.result.Name)
	}
}

// withFrontOfficeBooking lets a new grant in the front office book everywhere, as Management's forms
// do, and says so in the row's result.
func (in *importer) withFrontOfficeBooking(g plan.Grant) plan.Grant {
	g.Books = in.plan.IsAtFrontOffice(g)
	if g.Books {
		in.remark("lists.front_office", in.result.Department)
	}
	return g
}

// findRole returns the role with the given name. Most job titles are not roles, so the default is
// plan.Clerk.
func (in *importer) findRole(text string) plan.RoleID {
	if text == "" {
		return plan.Clerk
	}
	for _, r := range in.plan.Roles {
		if hasName(text, r.Name) {
			return r.ID
		}
	}

	// The built-in roles match in any language, also by their first word. Roles that need units are
	// not tried, since a list names no units.
	for _, id := range []plan.RoleID{plan.Clerk, plan.Supervisor, plan.Manager} {
		for _, l := range i18n.Languages {
			roleName := normalize(i18n.Localize(l.Code, phrase.T("usualrole."+string(id))))
			firstWord, _, _ := strings.Cut(roleName, " ")
			if normalize(text) == roleName || normalize(text) == firstWord {
				return id
			}
		}
	}
	in.remark("lists.no_role", text)
	return plan.Clerk
}
