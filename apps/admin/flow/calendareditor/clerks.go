package calendareditor

import (
	"slices"
	"strings"

	"okienko/internal/text/periodtext"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// An absence is entered for a desk, but the manager knows the absent clerk's name. So the lists of desks
// name their clerks, and typing a name finds the desk. The office assigns nobody to a desk: it knows only
// who is signed in where, and who works in which department.

// deskDetail returns the text beside a desk in a list: its department, and who may be its clerk.
func (m *Model) deskDetail(desk subject) string {
	department, _ := desk.parent(m.plan)
	clerks := clerksOf(plan.DeskID(desk.id), m.plan, m.desks, m.today())
	return periodtext.Join(": ", m.wording().nameOf(department), strings.Join(clerks, ", "))
}

// clerksOf returns the name of the clerk who is signed in at a desk. For an empty desk, it returns the
// people of its department who are signed in nowhere. desks is the live state of all desks.
func clerksOf(id plan.DeskID, p *plan.Plan, desks []queue.Desk, today calendar.Date) (names []string) {
	for _, d := range desks {
		if d.ID == id && d.Taken() {
			return []string{d.Clerk}
		}
	}

	desk, _ := p.Desk(id)
	namesDepartment := func(g plan.Grant) bool { return slices.Contains(g.Departments, desk.Department) }
	for _, person := range p.People {
		if !slices.ContainsFunc(person.Grants, namesDepartment) || person.HasLeft(today) {
			continue
		}
		if !slices.ContainsFunc(desks, func(d queue.Desk) bool { return d.Clerk == person.Name }) {
			names = append(names, person.Name)
		}
	}
	return names
}
