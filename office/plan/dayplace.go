package plan

import (
	"slices"

	"okienko/office/calendar"
)

// move returns the strongest entry that gives a subject a place, if any does, and the address of that place. A room
// that is given after a move is at the new address, and one from before it stays behind.
//
// For example, a department is at another address from 1 March. "Room 5 on 10 March" is a room there. "Room 5 from
// 20 February" was one in the old building, and no longer holds.
func (d Day) move(who subject) (strongest *CalendarEntry, address string) {
	var since calendar.Date
	for _, e := range d.entriesFor(who) {
		switch {
		case e.Address != "":
			strongest, address = e.CalendarEntry, e.Address
			since = e.When.Bounds().From
		case e.Room != "" && (address == "" || !e.When.Bounds().From.Before(since)):
			strongest = e.CalendarEntry
		}
	}
	return strongest, address
}

func (d Day) roomOr(who subject, usual Location) Location {
	if e, _ := d.move(who); e != nil {
		return Location{e.Room, e.Floor}
	}
	return usual
}

// Address returns the address to which an entry has moved a department, or its work on one service. It is "" for one
// that is in its building.
func (d Day) Address(department DepartmentID, id ServiceID) string {
	if !slices.ContainsFunc(d.entries, func(e dayEntry) bool { return e.Address != "" }) {
		return ""
	}
	who := d.plan.ofDepartment(department)
	who.service = id
	_, address := d.move(who)
	return address
}

// SiteAddress is Address for a whole building.
func (d Day) SiteAddress(id SiteID) string {
	_, address := d.move(subject{site: id})
	return address
}

// Building returns the building of a place. At another address it has no name, and no map of its own.
func (p *Plan) Building(at Place) Site {
	site, _ := p.Site(at.Site)
	if at.Address != "" {
		site.Name, site.Address, site.Map = Names{}, at.Address, ""
	}
	return site
}

// DeskLocation returns where a desk stands.
func (d Day) DeskLocation(desk Desk) Location { return d.LocationFor(desk, "") }

// Located returns a desk with the room and floor in which it stands.
func (d Day) Located(desk Desk) Desk { return d.LocatedFor(desk, "") }

// LocatedFor returns a desk with the room and floor in which it serves a service, which may have moved alone.
func (d Day) LocatedFor(desk Desk, id ServiceID) Desk {
	at := d.plan.DeskLocation(desk)
	if len(d.entries) > 0 {
		who := d.plan.ofDepartment(desk.Department)
		who.desk, who.service = desk.ID, id
		at = d.roomOr(who, at)
	}
	desk.Room, desk.Floor = at.Room, at.Floor
	return desk
}

// LocationFor is DeskLocation for a desk that serves one service, which may have moved alone.
func (d Day) LocationFor(desk Desk, id ServiceID) Location {
	desk = d.LocatedFor(desk, id)
	return Location{desk.Room, desk.Floor}
}

// DepartmentLocation returns a department's room and floor. It moves with its desks, once they have all left.
func (d Day) DepartmentLocation(department Department) Location {
	at := d.roomOr(d.plan.ofDepartment(department.ID), d.plan.DepartmentLocation(department))
	hasMoves := slices.ContainsFunc(d.entries, func(e dayEntry) bool { return e.What == OtherRoom })
	if !hasMoves || d.plan.ApartFromDesks(department) {
		return at
	}
	var desks []Location
	for i := range d.plan.Desks {
		if desk := &d.plan.Desks[i]; desk.Department == department.ID {
			desks = append(desks, d.DeskLocation(*desk))
		}
	}
	if len(desks) == 0 || slices.ContainsFunc(desks, at.Includes) {
		return at
	}
	return sharedLocation(desks)
}

// Desks returns the desks that are expected to call a service, in the plan's order, each with its room and floor.
// Those that only help count while they stand in, or if all of its own are absent.
func (d Day) Desks(id ServiceID) []Desk {
	today, _ := d.today.service(id)
	desks := d.presentDesks(id, func(desk *Desk) bool { return d.Serves(desk, id) || slices.Contains(today.Helpers, desk.ID) })
	// Vacant desks are left out, unless all are vacant.
	isVacant := func(desk Desk) bool { return slices.Contains(today.Vacant, desk.ID) }
	if slices.ContainsFunc(desks, func(desk Desk) bool { return !isVacant(desk) }) {
		return slices.DeleteFunc(desks, isVacant)
	}
	if len(desks) > 0 {
		return desks
	}
	service, _ := d.plan.Service(id)
	return d.presentDesks(id, func(desk *Desk) bool { return d.plan.helps(desk, service.Department) })
}

func (d Day) presentDesks(id ServiceID, match func(*Desk) bool) (list []Desk) {
	for i := range d.plan.Desks {
		if desk := &d.plan.Desks[i]; match(desk) && !d.Absent(desk.ID) {
			list = append(list, d.LocatedFor(*desk, id))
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

	Address string `json:",omitempty"` // set if an entry has moved it out of Site; see Plan.Building
}

// Place returns where a service is served. That is its usual place or the one that an entry names, unless absences or
// moved desks have emptied that: then it is what the remaining desks share. Those in its own building come first.
func (d Day) Place(id ServiceID) Place {
	place := d.place(id)
	mayDiffer := len(d.entries)+len(d.plan.Absences)+len(d.today.Services) > 0
	if !mayDiffer || place == d.Usual().place(id) {
		return place
	}
	// A service without a desk of its own is usually wherever somebody helps. Only an entry moves that one.
	hasOwnDesk := slices.ContainsFunc(d.plan.Desks, func(desk Desk) bool { return desk.Offers(id) })
	isTemporaryMove := func(e *CalendarEntry) bool { return e.What == OtherRoom && !e.IsLasting() }
	place.Moved = hasOwnDesk || place != d.without(isTemporaryMove).place(id)
	return place
}

// place is Place without Moved. For example, the only desk for taxes is in room 3 and is absent. Its stand-in serves at
// her own desk in room 8, so residents are sent there.
func (d Day) place(id ServiceID) Place {
	p := d.plan
	service, _ := p.Service(id)
	department, _ := p.Department(service.Department)
	usual := Place{Site: department.Site, Location: d.roomOr(p.ofService(&service), p.ServiceLocation(service))}
	usual.Address = d.Address(department.ID, id)
	today, _ := d.today.service(id)
	hasDesk := false
	isAnyDeskGone := len(today.Vacant) > 0
	for i := range p.Desks {
		if desk := &p.Desks[i]; slices.Contains(desk.Services, id) {
			movedBy, _ := d.move(subject{desk: desk.ID, department: desk.Department})
			hasDesk = true
			isAnyDeskGone = isAnyDeskGone || movedBy != nil || d.Absent(desk.ID)
		}
	}
	if hasDesk && !isAnyDeskGone {
		return usual
	}
	desks := d.Desks(id)
	if len(desks) == 0 {
		return usual
	}

	// The building is chosen first, and then the room among the desks in it.
	buildingOf := func(desk Desk) Place {
		in, _ := p.Department(desk.Department)
		return Place{Site: in.Site, Address: d.Address(in.ID, id)}
	}
	isOwn := func(desk Desk) bool { return desk.Department == department.ID }
	home := Place{Site: usual.Site, Address: usual.Address}
	place := home
	if !slices.ContainsFunc(desks, func(desk Desk) bool { return buildingOf(desk) == home }) {
		place = buildingOf(desks[0])
	}
	var open []Location
	for _, desk := range desks {
		if buildingOf(desk) == place {
			open = append(open, Location{desk.Room, desk.Floor})
		}
	}
	hasOwnDesk := slices.ContainsFunc(desks, isOwn)
	isUsualInUse := place == home && slices.ContainsFunc(open, usual.Includes)
	if isUsualInUse && (usual.Room != "" || hasOwnDesk) {
		return usual
	}
	if hasOwnDesk && p.ApartFromDesks(department) { // its usual place never was that of its desks
		return usual
	}
	place.Location = sharedLocation(open)
	return place
}
