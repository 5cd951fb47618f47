package edit

import (
	"slices"

	"okienko/office/plan"
)

// This file puts a new or moved service where the rest of its department is: at desks, with people
// and on the kiosk's menu. The manager then need not edit each of these by hand.

// PlaceService adds a new service to the desks and people that serve the rest of its department,
// and to the kiosk page with most of that department's tiles.
func PlaceService(p *plan.Plan, id plan.ServiceID) {
	StaffService(p, id)
	AddTiles(p, id)
}

// StaffService is the part of [PlaceService] that concerns desks and people.
func StaffService(p *plan.Plan, id plan.ServiceID) {
	service, _ := p.Service(id)
	for _, i := range desksFor(p, service) {
		Serve(p, i, id)
	}
	for _, i := range peopleFor(p, service) {
		p.People[i].Serves = append(slices.Clone(p.People[i].Serves), id)
	}
}

// AddTiles is the part of [PlaceService] that concerns the kiosk's menu. One call for many services
// is much quicker than a call for each.
func AddTiles(p *plan.Plan, ids ...plan.ServiceID) {
	index := indexDepartments(p)
	hasTile := Tiles(p.Menu)

	var page *[]plan.MenuItem // where the previous tile went, if that page had room
	var department plan.DepartmentID
	for _, id := range ids {
		if hasTile[id] {
			continue
		}

		// A page that has just gained a tile of a department stays its best page while it has room.
		if page == nil || index[id] != department || len(*page) >= plan.MaxTiles {
			department = index[id]
			page = bestPage(p, index, department)
		}
		addTile(p, index, page, id)
	}
}

// desksFor returns the indexes of the desks of the service's department, preferring those that
// offer all its other services. If the department has no desks, it returns other departments'
// desks that do.
func desksFor(p *plan.Plan, service plan.Service) []int {
	// own has the department's desks, and whole the subset that offers all its other services.
	var own, whole, elsewhere []int
	rest := slices.DeleteFunc(ServicesOf(p, service.Department), func(s plan.ServiceID) bool { return s == service.ID })

	for i, d := range p.Desks {
		offersRest := !slices.ContainsFunc(rest, func(s plan.ServiceID) bool { return !d.Offers(s) })
		switch {
		case d.Department != service.Department:
			if offersRest && len(rest) > 0 {
				elsewhere = append(elsewhere, i)
			}
			continue
		case offersRest:
			whole = append(whole, i)
		}
		own = append(own, i)
	}

	switch {
	case len(own) == 0:
		return elsewhere
	case len(whole) == 0:
		return own
	}
	return whole
}

// peopleFor returns the indexes of the people whose restricted service lists should gain a new
// service: those who serve all the rest of its department or, if nobody could serve it otherwise,
// those who serve some of it.
func peopleFor(p *plan.Plan, service plan.Service) []int {
	var whole, part []int
	unrestricted := false
	rest := slices.DeleteFunc(ServicesOf(p, service.Department), func(s plan.ServiceID) bool { return s == service.ID })

	for i, person := range p.People {
		switch {
		case person.MayServe(service.ID):
			unrestricted = true
		case len(rest) > 0 && !slices.ContainsFunc(rest, func(s plan.ServiceID) bool { return !person.MayServe(s) }):
			whole = append(whole, i)
		case slices.ContainsFunc(rest, person.MayServe):
			part = append(part, i)
		}
	}

	if unrestricted || len(whole) > 0 {
		return whole
	}
	return part
}

// ServicesOf returns a department's services in plan order.
func ServicesOf(p *plan.Plan, id plan.DepartmentID) (all []plan.ServiceID) {
	for i := range p.Services {
		if s := &p.Services[i]; s.Department == id {
			all = append(all, s.ID)
		}
	}
	return all
}

// Serve adds a service to p.Desks[desk], at its position in plan order.
func Serve(p *plan.Plan, desk int, id plan.ServiceID) {
	d := &p.Desks[desk]
	if d.Offers(id) {
		return
	}

	// The service goes before the first of the desk's services that follows it in the plan.
	at := len(d.Services)
	for i := len(p.Services) - 1; i >= 0 && p.Services[i].ID != id; i-- {
		if n := slices.Index(d.Services, p.Services[i].ID); n >= 0 {
			at = min(at, n)
		}
	}
	d.Services = slices.Insert(slices.Clone(d.Services), at, id)
}

// MoveService moves a service to another department and its desks. A desk that has no other
// service keeps it, since every desk needs one. The service takes that department's letter, unless it has one of its own.
func MoveService(p *plan.Plan, id plan.ServiceID, to plan.DepartmentID) {
	i := slices.IndexFunc(p.Services, func(s plan.Service) bool { return s.ID == id })
	if i < 0 || p.Services[i].Department == to {
		return
	}

	for j := range p.Desks {
		if d := &p.Desks[j]; d.Department == p.Services[i].Department && len(d.Services) > 1 {
			d.Services = without(d.Services, func(s plan.ServiceID) bool { return s == id })
			d.Weights = without(d.Weights, func(w plan.Weight) bool { return w.Service == id })
		}
	}

	if !IsNew(string(id)) { // letterAfterMove must still see the old department
		p.Services[i].Series = letterAfterMove(p, p.Services[i], to)
	}
	p.Services[i].Department = to
	if IsNew(string(id)) { // it has not been saved yet, so it is placed afresh, as if it had been created there
		p.Menu = withoutTile(p.Menu, id)
		for j := range p.People {
			if person := &p.People[j]; len(person.Serves) > 1 {
				person.Serves = without(person.Serves, func(s plan.ServiceID) bool { return s == id })
			}
		}
		p.Services[i].Series = seriesFor(p, p.Services[i])
	}
	PlaceService(p, id)
}

// CallNear makes the desks of a building call into that building. Each of its desks that calls into
// none of its halls gets all of them instead of its present halls.
func CallNear(p *plan.Plan, site plan.SiteID) {
	var near []plan.HallID
	for _, h := range p.Halls {
		if h.Site == site {
			near = append(near, h.ID)
		}
	}

	for i := range p.Desks {
		d := &p.Desks[i]
		department, _ := p.Department(d.Department)
		if department.Site == site && len(near) > 0 && !slices.ContainsFunc(near, d.CallsInto) {
			d.Halls = slices.Clone(near)
		}
	}
}
