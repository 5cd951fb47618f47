package plan

import "slices"

// DeskLocation returns where a desk stands.
func (d Day) DeskLocation(desk Desk) Location { return d.plan.DeskLocation(desk) }

// Located returns a desk with the room and floor in which it stands.
func (d Day) Located(desk Desk) Desk {
	at := d.DeskLocation(desk)
	desk.Room, desk.Floor = at.Room, at.Floor
	return desk
}

// DepartmentLocation returns a department's room and floor.
func (d Day) DepartmentLocation(department Department) Location {
	return d.plan.DepartmentLocation(department)
}

// Desks returns the desks that are expected to call a service, in the plan's order, each with its room and floor.
// Those that only help count while they stand in, or if all of its own are absent.
func (d Day) Desks(id ServiceID) []Desk {
	today, _ := d.today.service(id)
	desks := d.presentDesks(func(desk *Desk) bool { return desk.Offers(id) || slices.Contains(today.Helpers, desk.ID) })
	if len(desks) > 0 {
		return desks
	}
	service, _ := d.plan.Service(id)
	return d.presentDesks(func(desk *Desk) bool { return d.plan.helps(desk, service.Department) })
}

func (d Day) presentDesks(match func(*Desk) bool) (list []Desk) {
	for i := range d.plan.Desks {
		if desk := &d.plan.Desks[i]; match(desk) && !d.Absent(desk.ID) {
			list = append(list, d.Located(*desk))
		}
	}
	return list
}

// helps reports whether the plan lets a desk help a department.
func (p *Plan) helps(desk *Desk, id DepartmentID) bool {
	own, _ := p.Department(desk.Department)
	return own.MayHelp(id)
}

// Place is the one place to which those who come for a service are sent.
type Place struct {
	Site SiteID
	Location
	Moved bool // it is not the usual one
}

// Place returns where a service is served. That is its usual place, unless absences have emptied that: then it is
// what the remaining desks share. Those in its own building come first.
func (d Day) Place(id ServiceID) Place {
	p := d.plan
	service, _ := p.Service(id)
	department, _ := p.Department(service.Department)
	usual := Place{Site: department.Site, Location: p.ServiceLocation(service)}
	var hasDesk, isAnyAbsent bool
	for i := range p.Desks {
		if desk := &p.Desks[i]; slices.Contains(desk.Services, id) {
			hasDesk, isAnyAbsent = true, isAnyAbsent || d.Absent(desk.ID)
		}
	}
	if hasDesk && !isAnyAbsent {
		return usual
	}
	desks := d.Desks(id)
	if len(desks) == 0 {
		return usual
	}
	siteOf := func(desk Desk) SiteID { in, _ := p.Department(desk.Department); return in.Site }
	isOwn := func(desk Desk) bool { return desk.Department == department.ID }
	place := usual
	if !slices.ContainsFunc(desks, func(desk Desk) bool { return siteOf(desk) == usual.Site }) {
		place.Site = siteOf(desks[0])
	}
	var open []Location
	for _, desk := range desks {
		if siteOf(desk) == place.Site {
			open = append(open, Location{desk.Room, desk.Floor})
		}
	}
	hasOwn, isInUse := slices.ContainsFunc(desks, isOwn), place.Site == usual.Site && slices.ContainsFunc(open, usual.Includes)
	if isInUse && (usual.Room != "" || hasOwn) || hasOwn && p.ApartFromDesks(department) {
		return usual
	}
	place.Location = sharedLocation(open)
	place.Moved = hasDesk && place != usual // without one, its helpers are its usual place
	return place
}
