package plan

import (
	"slices"

	"okienko/office/calendar"
)

// This file works out where residents must go on a [Day]. The plan's usual rooms (location.go)
// change when a calendar entry moves a desk, service, department or building, and when only desks
// in another room are staffed. A subject is whichever of these is being located. A stand-in is a
// desk that serves in place of an absent one.

// move returns the strongest entry that moves a subject to another room or address, or nil. address
// is "" if the subject stays in its building. After a change of address, a room counts only if its
// entry begins with that change or later.
//
// For example, a department is at another address from 1 March. "Room 5 on 10 March" is a room
// there. "Room 5 from 20 February" was a room in the old building, and no longer applies.
func (d Day) move(who subject) (strongest *CalendarEntry, address string) {
	var atAddressSince calendar.Date
	for _, e := range d.entriesFor(who) { // the weakest first, so the last match wins
		switch {
		case e.Address != "":
			strongest = e.CalendarEntry
			address = e.Address
			atAddressSince = e.When.Bounds().From
		case e.Room != "" && (address == "" || !e.When.Bounds().From.Before(atAddressSince)):
			strongest = e.CalendarEntry
		}
	}
	return strongest, address
}

// roomOr returns the room and floor to which an entry has moved a subject, or unmoved if no entry has.
func (d Day) roomOr(who subject, unmoved Location) Location {
	if e, _ := d.move(who); e != nil {
		return Location{e.Room, e.Floor}
	}
	return unmoved
}

// Address returns the address to which an entry has moved a department, or just its work on the given service. It is "" if
// that work stays in the department's building.
func (d Day) Address(department DepartmentID, id ServiceID) string {
	if !slices.ContainsFunc(d.entries, func(e dayEntry) bool { return e.Address != "" }) {
		return ""
	}

	who := d.plan.departmentSubject(department)
	who.service = id
	_, address := d.move(who)
	return address
}

// SiteAddress is like [Day.Address], for a whole building.
func (d Day) SiteAddress(id SiteID) string {
	_, address := d.move(subject{site: id})
	return address
}

// Building returns the building in which a place is. If the place is at another address, the result
// has that address, and neither a name nor a map link.
func (p *Plan) Building(at Place) Site {
	site, _ := p.Site(at.Site)
	if at.Address != "" {
		site.Name = Names{}
		site.Address = at.Address
		site.Map = ""
	}
	return site
}

// DeskLocation returns a desk's room and floor on this day.
func (d Day) DeskLocation(desk Desk) Location { return d.LocationFor(desk, "") }

// Located returns a copy of a desk with the room and floor that it has on this day.
func (d Day) Located(desk Desk) Desk { return d.LocatedFor(desk, "") }

// LocatedFor is like [Day.Located], but also applies the entries that move just the given service.
func (d Day) LocatedFor(desk Desk, id ServiceID) Desk {
	at := d.plan.DeskLocation(desk)
	if len(d.entries) > 0 {
		who := d.plan.departmentSubject(desk.Department)
		who.desk = desk.ID
		who.service = id
		at = d.roomOr(who, at)
	}

	desk.Room = at.Room
	desk.Floor = at.Floor
	return desk
}

// LocationFor is like [Day.DeskLocation], but also applies the entries that move just the given
// service.
func (d Day) LocationFor(desk Desk, id ServiceID) Location {
	desk = d.LocatedFor(desk, id)
	return Location{desk.Room, desk.Floor}
}

// DepartmentLocation returns a department's room and floor. If entries have moved all its desks out of there, it returns
// what their new locations share. A department whose room never had any of its desks does not move with them.
func (d Day) DepartmentLocation(department Department) Location {
	at := d.roomOr(d.plan.departmentSubject(department.ID), d.plan.DepartmentLocation(department))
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

// Desks returns the desks that are expected to call a service, in the plan's order, each with its room and floor. Desks of a
// helping department count only while they stand in today, or if the service has no other desk left.
func (d Day) Desks(id ServiceID) []Desk {
	today, _ := d.today.service(id)
	callers := d.ownDesks(id)
	if len(today.Helpers)+len(d.StandIns()) > 0 {
		callers = d.plan.matchingDesks(func(desk *Desk) bool { return d.Serves(desk, id) || slices.Contains(today.Helpers, desk.ID) })
	}
	desks := d.presentDesks(id, callers)

	// A vacant desk has no absence, but no clerk either: she has closed it for the day, say. It is left out unless all are.
	isVacant := func(desk Desk) bool { return slices.Contains(today.Vacant, desk.ID) }
	if slices.ContainsFunc(desks, func(desk Desk) bool { return !isVacant(desk) }) {
		return slices.DeleteFunc(desks, isVacant)
	}
	if len(desks) > 0 {
		return desks
	}

	service, _ := d.plan.Service(id)
	return d.presentDesks(id, d.plan.matchingDesks(func(desk *Desk) bool { return d.plan.helps(desk, service.Department) }))
}

func (p *Plan) matchingDesks(match func(*Desk) bool) func(yield func(*Desk) bool) {
	return func(yield func(*Desk) bool) {
		for i := range p.Desks {
			if desk := &p.Desks[i]; match(desk) && !yield(desk) {
				return
			}
		}
	}
}

// presentDesks returns those of some desks that are not absent all day, each with the room and floor
// in which it serves the service.
func (d Day) presentDesks(id ServiceID, among func(yield func(*Desk) bool)) (list []Desk) {
	for desk := range among {
		if !d.Absent(desk.ID) {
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

// Place is where residents are sent for a service: a building, with a room and floor in it.
type Place struct {
	Site SiteID
	Location
	Moved bool // it differs from the service's place on the usual day; see Day.Usual

	Address string `json:",omitempty"` // set if an entry has moved it out of Site; see Plan.Building
}

// MayMove is a quick check: if it is false, the service's [Place] is not Moved.
func (d Day) MayMove(id ServiceID) bool {
	namesPlace := func(e dayEntry) bool { return e.Room != "" || e.Address != "" }
	if slices.ContainsFunc(d.entries, namesPlace) {
		return true
	}
	if len(d.today.Services) == 0 && !d.HasAbsences() {
		return false
	}
	if today, _ := d.today.service(id); len(today.Vacant) > 0 {
		return true
	}

	d.today.Present = nil // a clerk who has come in after all may be absent on the usual day
	hasDesk := false
	for desk := range d.ownDesks(id) {
		if d.Absent(desk.ID) {
			return true
		}
		hasDesk = true
	}
	return !hasDesk // such a service is wherever somebody helps
}

// PlaceEntries returns those of [Day.Entries] that can change a [Place]: moves, absences and stand-ins.
func (d Day) PlaceEntries() (list []*CalendarEntry) {
	for _, e := range d.entries {
		isMove := e.What == OtherRoom || e.Room != "" || e.Address != ""
		if isMove || e.What == Away || len(e.StandIns) > 0 {
			list = append(list, e.CalendarEntry)
		}
	}
	return list
}

// Place returns where a service is served. That is the place that the settings or an entry assign to it, unless all desks
// there are absent, vacant or moved. Then it is the room or floor that the remaining desks share.
func (d Day) Place(id ServiceID) Place {
	place := d.place(id)
	if !d.MayMove(id) || place == d.Usual().place(id) {
		return place
	}

	// The place differs from the usual day's. A service without a desk of its own is always wherever somebody helps, so it
	// counts as moved only if a temporary entry has moved it.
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

	// The assigned place is where the settings, or an entry that moves the service, put it. It
	// applies while the service has desks and none of them is vacant, moved or absent. It also
	// applies if no desk is left to send anybody to.
	assigned := Place{Site: department.Site, Location: d.roomOr(p.serviceSubject(&service), p.ServiceLocation(service))}
	assigned.Address = d.Address(department.ID, id)

	today, _ := d.today.service(id)
	hasDesk := false
	isAnyDeskGone := len(today.Vacant) > 0
	for desk := range d.ownDesks(id) {
		movedBy, _ := d.move(subject{desk: desk.ID, department: desk.Department})
		hasDesk = true
		isAnyDeskGone = isAnyDeskGone || movedBy != nil || d.Absent(desk.ID)
	}
	if hasDesk && !isAnyDeskGone {
		return assigned
	}

	remaining := d.Desks(id)
	if len(remaining) == 0 {
		return assigned
	}

	// Residents are sent to the remaining desks. First choose the destination's building, as a Place without room or floor.
	// It is the assigned building if a desk remains there, and otherwise that of the first remaining desk.
	buildingOf := func(desk Desk) Place {
		deskDepartment, _ := p.Department(desk.Department)
		return Place{Site: deskDepartment.Site, Address: d.Address(deskDepartment.ID, id)}
	}
	isOfDepartment := func(desk Desk) bool { return desk.Department == department.ID }
	assignedBuilding := Place{Site: assigned.Site, Address: assigned.Address}
	destination := assignedBuilding
	if !slices.ContainsFunc(remaining, func(desk Desk) bool { return buildingOf(desk) == assignedBuilding }) {
		destination = buildingOf(remaining[0])
	}

	// Then choose the room and floor, from the desks in that building.
	var deskLocations []Location
	for _, desk := range remaining {
		if buildingOf(desk) == destination {
			deskLocations = append(deskLocations, Location{desk.Room, desk.Floor})
		}
	}
	hasDepartmentDesk := slices.ContainsFunc(remaining, isOfDepartment)
	isAssignedInUse := destination == assignedBuilding && slices.ContainsFunc(deskLocations, assigned.Includes)

	// The assigned place still applies if a desk remains in it. But if it names no room, and only
	// other departments' desks remain, residents need the location of those desks.
	if isAssignedInUse && (assigned.Room != "" || hasDepartmentDesk) {
		return assigned
	}
	if hasDepartmentDesk && p.ApartFromDesks(department) { // its room never had its desks, so it does not move with them
		return assigned
	}
	destination.Location = sharedLocation(deskLocations)
	return destination
}
