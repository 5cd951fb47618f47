package edit

import (
	"reflect"
	"slices"

	"okienko/office/plan"
)

// These functions remove an item from a plan together with the references to it, which
// [plan.Plan.Check] would otherwise report.

// RemoveService removes a service from the plan and from desks, tiles, offers and people. Groups and
// offers left empty are removed, and a desk left without services gets the rest of its department's.
// The people returned by ServeOnly would become unrestricted, so the caller should reassign them
// first.
func RemoveService(p *plan.Plan, id plan.ServiceID) {
	p.Services = without(p.Services, func(s plan.Service) bool { return s.ID == id })

	isService := func(s plan.ServiceID) bool { return s == id }
	isItsWeight := func(w plan.Weight) bool { return w.Service == id }
	for i := range p.Desks {
		d := &p.Desks[i]
		d.Services = without(d.Services, isService)
		d.Weights = without(d.Weights, isItsWeight)
		if len(d.Services) == 0 {
			d.Services = ServicesOf(p, d.Department)
		}
	}

	for i := range p.People {
		person := &p.People[i]
		person.Serves = without(person.Serves, isService)
		person.Weights = without(person.Weights, isItsWeight)
	}

	p.Menu = withoutTile(p.Menu, id)
	FitCalendar(p)
	removeFromOffers(p, func(_ plan.Offer, s plan.ServiceID) bool { return s == id })
	for i := range p.Services {
		if p.Services[i].Displaces == id {
			p.Services[i].Displaces = ""
		}
	}
}

// RemoveDesk removes a desk from the plan, with its absences. An offer loses the services that none
// of its other desks serves.
func RemoveDesk(p *plan.Plan, id plan.DeskID) {
	p.Desks = without(p.Desks, func(d plan.Desk) bool { return d.ID == id })
	p.Absences = without(p.Absences, func(a plan.Absence) bool { return a.Desk == id })
	FitCalendar(p)

	// This must come before the desk leaves the offers' lists, since an offer with an empty list includes all desks.
	removeFromOffers(p, func(o plan.Offer, s plan.ServiceID) bool {
		return !slices.ContainsFunc(p.Desks, func(d plan.Desk) bool { return o.Includes(&d) && d.Offers(s) })
	})
	for i := range p.Appointments {
		o := &p.Appointments[i]
		o.Desks = without(o.Desks, func(d plan.DeskID) bool { return d == id })
	}
}

// removeFromOffers removes the matching services from offers, and the offers that are left without any.
func removeFromOffers(p *plan.Plan, match func(plan.Offer, plan.ServiceID) bool) {
	for i, o := range p.Appointments {
		p.Appointments[i].Services = without(o.Services, func(s plan.ServiceID) bool { return match(o, s) })
	}
	p.Appointments = without(p.Appointments, func(o plan.Offer) bool { return len(o.Services) == 0 })
}

// ServeOnly returns the people who are restricted to this one service.
func ServeOnly(p *plan.Plan, id plan.ServiceID) (all []plan.Person) {
	for _, person := range p.People {
		if len(person.Serves) == 1 && person.Serves[0] == id {
			all = append(all, person)
		}
	}
	return all
}

// withoutTile returns menu without a service's tiles, and without empty groups.
func withoutTile(menu []plan.MenuItem, id plan.ServiceID) []plan.MenuItem {
	menu = without(menu, func(item plan.MenuItem) bool { return item.Service == id })
	for i := range menu {
		menu[i].Items = withoutTile(menu[i].Items, id)
	}
	return without(menu, func(item plan.MenuItem) bool { return item.Service == "" && len(item.Items) == 0 })
}

// RemoveDepartment removes a department from the plan, from overflow and from people's grants. Its
// services and desks must have been moved already.
func RemoveDepartment(p *plan.Plan, id plan.DepartmentID) {
	p.Departments = without(p.Departments, func(d plan.Department) bool { return d.ID == id })
	FitCalendar(p)
	if p.FrontOffice == id {
		p.FrontOffice = ""
	}

	for i := range p.Departments {
		d := &p.Departments[i]
		d.Helps = without(d.Helps, func(h plan.Help) bool { return h.Department == id })
		d.CanHelp = without(d.CanHelp, func(helped plan.DepartmentID) bool { return helped == id })
	}
	for i := range p.People {
		p.People[i].Grants = withoutDepartment(p.People[i].Grants, id)
	}
}

// withoutDepartment removes a department from grants. A grant for that department alone is
// dropped, since an empty list would mean all departments. A grant that also names units stays, and
// then applies only in those units.
func withoutDepartment(grants []plan.Grant, id plan.DepartmentID) []plan.Grant {
	same := func(d plan.DepartmentID) bool { return d == id }
	grants = without(grants, func(g plan.Grant) bool {
		return len(g.Units) == 0 && len(g.Departments) == 1 && same(g.Departments[0])
	})
	for i := range grants {
		grants[i].Departments = without(grants[i].Departments, same)
	}
	return grants
}

// RemoveHall removes a hall from the plan and from the desks that call into it.
func RemoveHall(p *plan.Plan, id plan.HallID) {
	p.Halls = without(p.Halls, func(h plan.Hall) bool { return h.ID == id })
	for i := range p.Desks {
		p.Desks[i].Halls = without(p.Desks[i].Halls, func(h plan.HallID) bool { return h == id })
	}
}

// Uses counts the references to id, such as the services and desks of a department. It does not
// cover series, whose services are counted separately. It ignores the calendar, which [FitCalendar]
// adapts to a removal.
func Uses[T ~string](p *plan.Plan, id T) int {
	n := 0
	kind := reflect.TypeFor[T]()
	rest := *p
	rest.Calendar = nil

	eachID(&rest, func(k reflect.Type, s string) string {
		if k == kind && s == string(id) {
			n++
		}
		return s
	})

	return max(0, n-1) // one occurrence is the definition itself
}

// without returns list without the matching elements, or nil if none remain.
func without[T any](list []T, match func(T) bool) []T {
	var kept []T
	for _, v := range list {
		if !match(v) {
			kept = append(kept, v)
		}
	}
	return kept
}
