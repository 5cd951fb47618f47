package plan

import "okienko/office/calendar"

// A person may have a last day, after which she cannot sign in. She stays in the plan with her
// roles and her PIN, so that a later date, or the correction of a wrong clock, lets her in again.
// [Plan.May] knows no date: rights are used only through a sign-in.

// HasLeft reports whether the person's last day is over.
func (p Person) HasLeft(today calendar.Date) bool {
	return !p.LastDay.IsZero() && p.LastDay.Before(today)
}

// Staff returns the people who have not left, in the plan's order.
func (p *Plan) Staff(today calendar.Date) []Person {
	var staff []Person
	for _, person := range p.People {
		if !person.HasLeft(today) {
			staff = append(staff, person)
		}
	}
	return staff
}

// IsPermanentManager reports whether a listed person may edit people everywhere, and has no last
// day. An office relies only on such people, so that no date can lock it out.
func (p *Plan) IsPermanentManager(id PersonID) bool {
	person, isListed := p.Person(id)
	return isListed && person.LastDay.IsZero() && p.MayEverywhere(id, EditPeople)
}
