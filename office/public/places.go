package public

import (
	"slices"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// This file finds the rooms to which residents are sent. Before the call, a resident is told all
// rooms in which the service may be served (Place). The call then names one desk and its room
// (Call). Both follow the calendar, whose entries can move a desk or a service to another room or
// address.
//
// A plan.Day is the plan with the calendar applied for one date. Its methods take a service's ID,
// since an entry may move one service alone; an empty ID asks for the desk's or department's own
// place. Day.Address is empty unless an entry has moved the work out of its building.

// Place is a set of rooms on one floor.
type Place struct {
	Rooms []string
	Floor plan.Names
	Site  plan.Names // the building, where the office has several

	Address string // the building's address, if it is not the service's own building
}

// PlacesOn returns a service's rooms on a day, grouped by floor and in the plan's order. If no desk
// serves it, it returns the department's room.
func PlacesOn(p *plan.Plan, day plan.Day, service plan.Service) []Place {
	return servicePlaces(p, day, service, day.Desks(service.ID))
}

// PlacesNow is like [PlacesOn] for the business day, with the rooms of the desks that stand in. The
// room of an empty desk is usually included, since its clerk may be back before the call; see
// [queue.State.DesksInUse].
func PlacesNow(s *queue.State, service plan.Service) []Place {
	return servicePlaces(&s.Plan, s.Planned(), service, s.DesksInUse(service.ID))
}

// servicePlaces returns the rooms in which desks serve a service. If desks is empty, it uses the
// service's usual desks or, if it has none, its department's room.
func servicePlaces(p *plan.Plan, day plan.Day, service plan.Service, desks []plan.Desk) []Place {
	own, _ := p.Department(service.Department)
	if len(desks) == 0 && !p.Served(service.ID) { // no desk in the plan has the service
		if at := day.Place(service.ID); at.Moved || at.Address != "" {
			return locationAsPlaces(p, own.ID, at.Location, at.Address)
		}
		return locationAsPlaces(p, own.ID, day.DepartmentLocation(own), "")
	}

	// Residents need a building's address only if all desks are outside the service's own building.
	desks = orUsualDesks(p, day, service.ID, desks)
	return placesOf(p, day, service.ID, desks, HasLeftBuilding(p, service, desks))
}

// HasLeftBuilding reports whether desks is not empty, and all of them are outside the service's own
// building.
func HasLeftBuilding(p *plan.Plan, service plan.Service, desks []plan.Desk) bool {
	own := buildingOf(p, service.Department).ID
	return len(desks) > 0 && !slices.ContainsFunc(desks, func(d plan.Desk) bool { return buildingOf(p, d.Department).ID == own })
}

// orUsualDesks returns desks, or the service's usual desks if desks is empty: a clerk who comes
// unexpectedly will sit there.
func orUsualDesks(p *plan.Plan, day plan.Day, id plan.ServiceID, desks []plan.Desk) []plan.Desk {
	if len(desks) > 0 {
		return desks
	}
	return usualDesks(p, day, id)
}

// usualDesks returns the desks that have a service in the plan, each with its room on day.
func usualDesks(p *plan.Plan, day plan.Day, id plan.ServiceID) (desks []plan.Desk) {
	for i := range p.Desks {
		if p.Desks[i].Offers(id) {
			desks = append(desks, day.LocatedFor(p.Desks[i], id))
		}
	}
	return desks
}

// standIns returns the desks that are expected to call a service today, although it is not theirs.
func standIns(s *queue.State, id plan.ServiceID) []plan.Desk {
	return slices.DeleteFunc(s.DesksOf(id), func(d plan.Desk) bool { return d.Offers(id) })
}

// PlacesOfDepartmentOn returns a department's own room, or else the rooms of its desks. A room
// whose desks are all absent is left out, unless all the department's desks are absent.
func PlacesOfDepartmentOn(p *plan.Plan, day plan.Day, d plan.Department) []Place {
	var all, present []plan.Desk
	for _, desk := range p.Desks {
		if desk.Department != d.ID {
			continue
		}
		all = append(all, desk)
		if !day.Absent(desk.ID) {
			present = append(present, desk)
		}
	}
	if len(present) == 0 {
		present = all
	}

	// The department's own room is named, unless it has desks and all of them are absent.
	own := day.DepartmentLocation(d)
	isThere := func(desk plan.Desk) bool { return own.Includes(day.DeskLocation(desk)) }
	isEmptied := slices.ContainsFunc(all, isThere) && !slices.ContainsFunc(present, isThere)
	if own.Room != "" && !isEmptied {
		return locationAsPlaces(p, d.ID, own, day.Address(d.ID, ""))
	}

	const withAddress = false
	return placesOf(p, day, "", present, withAddress)
}

// locationAsPlaces returns one location of a department as a list of places, which is empty if
// there is nothing to name. address is set only if a calendar entry has moved it out of its
// building.
func locationAsPlaces(p *plan.Plan, id plan.DepartmentID, location plan.Location, address string) []Place {
	if address != "" {
		place := Place{Floor: location.Floor, Address: address}
		if location.Room != "" {
			place.Rooms = []string{location.Room}
		}
		return []Place{place}
	}

	if location.Room == "" {
		return nil
	}
	return []Place{{Rooms: []string{location.Room}, Floor: location.Floor, Site: buildingName(p, id)}}
}

// placesOf groups the rooms of desks by building and floor. An address from a calendar entry is
// always included, and a building's own address only if withAddress is set.
func placesOf(p *plan.Plan, day plan.Day, id plan.ServiceID, desks []plan.Desk, withAddress bool) (list []Place) {
	for _, desk := range desks {
		location := day.LocationFor(desk, id)
		site := buildingName(p, desk.Department)
		address := day.Address(desk.Department, id)

		// At another address, the name of the usual building would mislead, so it is left out.
		if address != "" {
			site = plan.Names{}
		} else if withAddress {
			address = buildingOf(p, desk.Department).Address
		}
		if location.Room == "" && address == "" && site == (plan.Names{}) { // there is nothing to name
			continue
		}

		i := slices.IndexFunc(list, func(v Place) bool {
			return v.Floor == location.Floor && v.Site == site && v.Address == address
		})
		if i < 0 {
			i = len(list)
			list = append(list, Place{Floor: location.Floor, Site: site, Address: address})
		}
		if location.Room != "" && !slices.Contains(list[i].Rooms, location.Room) {
			list[i].Rooms = append(list[i].Rooms, location.Room)
		}
	}
	return list
}

func buildingOf(p *plan.Plan, id plan.DepartmentID) plan.Site {
	d, _ := p.Department(id)
	site, _ := p.Site(d.Site)
	return site
}

// buildingName returns the name of a department's site, if the office has several.
func buildingName(p *plan.Plan, id plan.DepartmentID) plan.Names {
	if len(p.Sites) < 2 {
		return plan.Names{}
	}
	return buildingOf(p, id).Name
}

// Call says where a called ticket is to go.
type Call struct {
	At    queue.Moment `json:"at"` // when the call was last made or repeated
	Desk  int          `json:"desk"`
	Room  string       `json:"room,omitempty"`
	Floor plan.Names   `json:"floor,omitzero"`
	Stay  bool         `json:"stay,omitempty"` // the clerk comes to the resident

	// Elsewhere is set where the printed ticket ("the paper") may not say the way: after a transfer, at a desk that helps
	// out from another room, at one that was not expected, or if the paper names several floors.
	Elsewhere bool `json:"elsewhere,omitempty"`

	OwnRoom bool `json:"own_room,omitempty"` // the room alone names the place; see OwnRoomOn
	Moved   bool `json:"moved,omitempty"`    // a calendar entry has moved the desk to this room

	// Address is set if a calendar entry has moved the desk out of its building, although it still
	// calls into that building's halls.
	Address string `json:"address,omitempty"`
}

// OwnRoomOn returns a desk's room if no other desk is in it, and otherwise "". Residents are then
// told only the room, since a second number would confuse them.
func OwnRoomOn(p *plan.Plan, day plan.Day, desk plan.Desk) string {
	return ownRoomFor(p, day, desk, "")
}

// ownRoomFor is like [OwnRoomOn], for the room in which the desk serves one service. If id is
// empty, it uses the desk's own room.
func ownRoomFor(p *plan.Plan, day plan.Day, desk plan.Desk, id plan.ServiceID) string {
	room := day.LocationFor(desk, id).Room
	isInRoom := func(other *plan.Desk) bool {
		if day.DeskLocation(*other).Room == room {
			return true
		}
		return day.Serves(other, id) && day.LocationFor(*other, id).Room == room // the service may have moved there alone
	}

	own, _ := p.Department(desk.Department)
	for i := range p.Desks {
		other := &p.Desks[i]
		if other.ID == desk.ID || !isInRoom(other) {
			continue
		}
		if d, _ := p.Department(other.Department); d.Site == own.Site { // another building may have a room of that number
			return ""
		}
	}
	return room
}

// CallNow returns the call of a ticket to a desk on the business day.
func CallNow(s *queue.State, t queue.Ticket, id plan.DeskID) Call {
	day := s.Planned()
	call := CallOn(&s.Plan, day, t, id)

	// If the previous plan had this desk absent, tickets that were printed then do not name its room.
	// So the call must show the way.
	call.Elsewhere = call.Elsewhere || s.Previous.On(day.Date).Absent(id)

	// A desk of another department may help out with this service today. A ticket that was issued
	// before this desk's clerk signed in may name only the helper's room.
	if desk, _ := s.Desk(id); t.Issued < desk.Since && s.IsHelpedToday(t.Service) {
		call.Elsewhere = true
	}
	return call
}

// CallOn returns the call of a ticket to a desk, by the plan alone. [CallNow] also considers what
// has happened today.
func CallOn(p *plan.Plan, day plan.Day, t queue.Ticket, id plan.DeskID) Call {
	desk, _ := p.Desk(id)
	location := day.LocationFor(desk, t.Service)
	address := addressAwayFromHalls(p, day, desk, t.Service)
	isMoved := address != ""
	if !isMoved && len(p.Calendar) > 0 {
		isMoved = location != undated(p).DeskLocation(desk) // undated is a day that no calendar entry covers
	}

	// The ticket may have been printed before an absence began, so it may name any usual room. It shows
	// the way only if all those rooms are on one floor, and the calling desk is in one of them.
	const withAddress = false
	usual := placesOf(p, day, t.Service, usualDesks(p, day, t.Service), withAddress)
	isUsual := len(usual) == 1 && usual[0].Floor == location.Floor && slices.Contains(usual[0].Rooms, location.Room)

	// After a transfer or a night, the printed ticket is for another service or day.
	isPrintOutdated := len(t.Legs) > 0 || t.Nights > 0

	return Call{
		At:        t.CalledAt,
		Desk:      desk.Number,
		Room:      location.Room,
		Floor:     location.Floor,
		OwnRoom:   ownRoomFor(p, day, desk, t.Service) != "",
		Moved:     isMoved,
		Address:   address,
		Stay:      t.InHand() && clerkComes(p, day, t, desk),
		Elsewhere: isPrintOutdated || !isUsual || isMoved || day.Absent(id),
	}
}

// addressAwayFromHalls returns the address to which a calendar entry has moved a desk's work on a
// service. It is empty if the desk is in its building, or if the whole building has moved, along
// with the people who wait there.
func addressAwayFromHalls(p *plan.Plan, day plan.Day, desk plan.Desk, id plan.ServiceID) string {
	address := day.Address(desk.Department, id)
	if address != "" && address == day.SiteAddress(buildingOf(p, desk.Department).ID) {
		return ""
	}
	return address
}

// StaysNow reports whether a waiting resident can stay where they are, because every clerk who may
// call them today would come to them. That depends on the ticket's accessibility needs.
func StaysNow(s *queue.State, t queue.Ticket) bool {
	return VenueNow(s, t, s.Now).MeetingMode(t.Needs).ClerkComes()
}

// undated returns a usual day: the plan on the zero date, which no calendar entry covers.
func undated(p *plan.Plan) plan.Day { return p.On(calendar.Date{}) }

// OwnRoom is like [OwnRoomOn], for a usual day.
func OwnRoom(p *plan.Plan, desk plan.Desk) string { return OwnRoomOn(p, undated(p), desk) }

// CallOf is like [CallOn], for a usual day.
func CallOf(p *plan.Plan, t queue.Ticket, id plan.DeskID) Call { return CallOn(p, undated(p), t, id) }
