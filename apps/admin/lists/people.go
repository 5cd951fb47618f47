package lists

import (
	"slices"
	"strings"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// Unchosen stands in a grant's departments or units until the user has chosen some, or all. No plan has such an
// identifier, so a draft with it cannot be applied.
const Unchosen = "?"

func (in *importer) importPerson(t *list, r Row, departmentText string) {
	p := &in.plan
	entryName := t.cell(r, person)
	if entryName == "" {
		entryName = t.cell(r, firstName) + " " + t.cell(r, lastName)
	}
	in.line.Name = plan.Tidy(strings.Join(strings.Fields(entryName), " ")) // nobody types a no-break space to sign in
	if isNoName(in.line.Name) {
		in.skipNameless()
		return
	}
	grant := plan.Grant{Role: in.findRole(t.cell(r, role))}
	if title := t.cell(r, role); grant.Role == plan.Manager && !t.namesRoles() && slices.Contains(commonJobs, folded(title)) {
		grant.Role = plan.Clerk
		in.remark("table.list.job_title", title)
	}
	if grant.Role == plan.Manager {
		departmentText = t.cell(r, department) // a manager of the whole office has no department
	}
	in.line.Role = grant.Role
	if r, _ := p.Role(grant.Role); r.ByUnit() && len(p.Units) > 0 { // a grant without units would cover all
		departmentText, grant.Units = "", []plan.UnitID{Unchosen}
	}
	if departmentText != "" && meansNothing(departmentText) && grant.Role != plan.Manager { // a grant without departments would cover all
		in.line.Fate = Left
		in.remark("lists.no_department", departmentText)
		return
	}
	if !meansNothing(departmentText) {
		grant.Departments = in.departmentsIn(departmentText)
		in.line.Of = plan.Tidy(departmentText)
	}
	i := in.people.first(in.line.Name, func(int) bool { return true })
	if first, last, two := strings.Cut(in.line.Name, " "); i < 0 && two && len(in.people[folded(last+" "+first)]) > 0 {
		in.remark("lists.similar_person", last+" "+first)
	}
	if i < 0 {
		in.people.add(len(p.People), plan.Names{PL: in.line.Name})
		in.line.Fate = Added
		in.askForUnits(grant)
		p.People = append(p.People, plan.Person{ID: plan.PersonID(in.newID()), Name: in.line.Name, Grants: []plan.Grant{grant}})
		return
	}
	one := &p.People[i]
	// A row without a department must not widen the rights of somebody who is listed.
	lacksLimit := len(grant.Departments)+len(grant.Units) == 0 && grant.Role != plan.Manager
	for _, g := range one.Grants {
		lacks := func(id plan.DepartmentID) bool { return !slices.Contains(g.Departments, id) }
		if g.Role == grant.Role && (lacksLimit || len(g.Departments) == 0 || len(grant.Departments) > 0 && !slices.ContainsFunc(grant.Departments, lacks)) {
			return // has it already
		}
	}
	if r, _ := p.Role(grant.Role); lacksLimit && !r.ByUnit() && len(p.Departments) > 1 {
		grant.Departments = []plan.DepartmentID{Unchosen}
	}
	one.Grants = append(slices.Clone(one.Grants), grant)
	in.remark("lists.same_person", one.Name)
	in.askForUnits(grant)
	in.markChanged(true)
}

// commonJobs are also names of the manager's role. A Ukrainian "адміністратор" serves at a counter.
var commonJobs = []string{"manager", "адміністратор"}

// namesRoles reports whether the list's column of roles is headed as such, and not as job titles.
func (t *list) namesRoles() bool {
	i := slices.Index(t.columns, role)
	return 0 <= i && i < len(t.header) && matchesStem(strings.Fields(folded(t.header[i])), "rola role uprawnien роль")
}

// askForUnits warns of a grant with which the plan is refused until its units are chosen.
func (in *importer) askForUnits(g plan.Grant) {
	if slices.Contains(g.Units, Unchosen) {
		in.remark("lists.no_units", in.line.Name)
	}
}

// findRole returns the role with the given name. Most job titles are not roles, so the default is
// plan.Clerk.
func (in *importer) findRole(text string) plan.RoleID {
	if text == "" {
		return plan.Clerk
	}
	for _, r := range in.plan.Roles {
		if isCalled(text, r.Name) {
			return r.ID
		}
	}
	for _, id := range []plan.RoleID{plan.Clerk, plan.Supervisor, plan.Manager} { // a list names no units for the others
		for _, l := range i18n.Languages {
			roleName := folded(i18n.Say(l.Code, phrase.T("usualrole."+string(id))))
			if first, _, _ := strings.Cut(roleName, " "); folded(text) == roleName || folded(text) == first {
				return id
			}
		}
	}
	in.remark("lists.no_role", text)
	return plan.Clerk
}
