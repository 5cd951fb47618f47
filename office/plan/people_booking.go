package plan

// MayBook reports whether a person may book, change and cancel a department's appointments, and see
// their contacts. The person needs the right [Issue] in that department. If a grant has Books set,
// as in a front office, that right in any department is enough.
func (p *Plan) MayBook(id PersonID, d DepartmentID) bool {
	person, _ := p.Person(id)
	for _, g := range person.Grants {
		role, _ := p.Role(g.Role)
		if g.Books && contains(role.Rights, Issue) && g.appliesIn(Issue, "") {
			return true
		}
	}
	return p.May(id, Issue, d)
}

// IsAtFrontOffice reports whether a grant names the front department, and gives the right [Issue]
// there. Books is meant for such a grant.
func (p *Plan) IsAtFrontOffice(g Grant) bool {
	front, exists := p.FrontDepartment()
	role, _ := p.Role(g.Role)
	return exists && contains(g.Departments, front.ID) && contains(role.Rights, Issue)
}
