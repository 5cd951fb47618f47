package public

import (
	"slices"

	"okienko/office/plan"
	"okienko/office/queue"
)

// Place is a set of rooms on one floor.
type Place struct {
	Rooms []string
	Floor plan.Names
	Site  plan.Names // the building, where the office has several
}

// PlacesOf returns a service's rooms by floor, in plan order. If no desk serves it, it returns the
// department's room.
func PlacesOf(p *plan.Plan, service plan.Service) []Place {
	if d, _ := p.Department(service.Department); d.Room != "" && !p.Served(service.ID) {
		return []Place{{[]string{d.Room}, d.Floor, buildingName(p, d.ID)}}
	}
	return placesOf(p, func(d plan.Desk) bool { return d.Offers(service.ID) })
}

// PlacesNow is PlacesOf with the rooms of the desks that stand in. The usual rooms stay, since their clerks may be
// back before the call.
func PlacesNow(s *queue.State, service plan.Service) []Place {
	helpers := standIns(s, service.ID)
	if len(helpers) == 0 {
		return PlacesOf(&s.Plan, service)
	}
	return placesOf(&s.Plan, func(d plan.Desk) bool { return d.Offers(service.ID) || slices.Contains(helpers, d.ID) })
}

// standIns returns the staffed desks that help with a service while nobody is at its own.
func standIns(s *queue.State, id plan.ServiceID) (helpers []plan.DeskID) {
	if len(s.Overflows) == 0 && !slices.ContainsFunc(s.Plan.Departments, func(d plan.Department) bool { return len(d.Helps) > 0 }) {
		return nil
	}
	for _, d := range s.Desks {
		if !d.There() {
			continue
		}
		if planned, _ := s.Plan.Desk(d.ID); planned.Offers(id) {
			return nil
		}
		helpers = append(helpers, d.ID)
	}
	index := slices.IndexFunc(s.Plan.Services, func(v plan.Service) bool { return v.ID == id })
	return slices.DeleteFunc(helpers, func(desk plan.DeskID) bool {
		shift := s.Shift(desk)
		return !shift.MayHelp(index)
	})
}

// PlacesOfDepartment returns a department's own room, or else those of its desks.
func PlacesOfDepartment(p *plan.Plan, d plan.Department) []Place {
	if d.Room != "" {
		return []Place{{[]string{d.Room}, d.Floor, buildingName(p, d.ID)}}
	}
	return placesOf(p, func(desk plan.Desk) bool { return desk.Department == d.ID })
}

func placesOf(p *plan.Plan, match func(plan.Desk) bool) (list []Place) {
	for _, d := range p.Desks {
		if !match(d) {
			continue
		}
		d, site := Located(p, d), buildingName(p, d.Department)
		if d.Room == "" && site == (plan.Names{}) {
			continue
		}
		i := slices.IndexFunc(list, func(v Place) bool { return v.Floor == d.Floor && v.Site == site })
		if i < 0 {
			list, i = append(list, Place{Floor: d.Floor, Site: site}), len(list)
		}
		if d.Room != "" && !slices.Contains(list[i].Rooms, d.Room) {
			list[i].Rooms = append(list[i].Rooms, d.Room)
		}
	}
	return list
}

// buildingName returns the name of a department's site, if the office has several.
func buildingName(p *plan.Plan, id plan.DepartmentID) plan.Names {
	if len(p.Sites) < 2 {
		return plan.Names{}
	}
	d, _ := p.Department(id)
	site, _ := p.Site(d.Site)
	return site.Name
}

// Call says where a called ticket is to go.
type Call struct {
	At    queue.Moment `json:"at"` // of the latest repetition
	Desk  int          `json:"desk"`
	Room  string       `json:"room,omitempty"`
	Floor plan.Names   `json:"floor,omitzero"`
	Stay  bool         `json:"stay,omitempty"` // the clerk comes to the resident

	// Elsewhere is set where the paper does not say the way: after a transfer, at a desk that helps
	// out from another room, or if it names several floors.
	Elsewhere bool `json:"elsewhere,omitempty"`

	OwnRoom bool `json:"own_room,omitempty"` // the room alone names the place; see OwnRoom
}

// OwnRoom returns a desk's room if no other desk stands in it, and else "". Residents are told only that room, since
// a second number would only confuse them.
func OwnRoom(p *plan.Plan, desk plan.Desk) string {
	room := Located(p, desk).Room
	own, _ := p.Department(desk.Department)
	for _, other := range p.Desks {
		if other.ID == desk.ID || other.Room != "" && other.Room != room {
			continue
		}
		if d, _ := p.Department(other.Department); d.Site == own.Site && Located(p, other).Room == room {
			return ""
		}
	}
	return room
}

// CallOf returns the call of a ticket to a desk.
func CallOf(p *plan.Plan, t queue.Ticket, id plan.DeskID) Call {
	desk, _ := p.Desk(id)
	desk = Located(p, desk)
	service, _ := p.Service(t.Service)
	printedPlaces := PlacesOf(p, service)
	isOnPaper := len(printedPlaces) == 1 && printedPlaces[0].Floor == desk.Floor && slices.Contains(printedPlaces[0].Rooms, desk.Room)
	return Call{
		At: t.CalledAt, Desk: desk.Number, Room: desk.Room, Floor: desk.Floor, OwnRoom: OwnRoom(p, desk) != "",
		Stay: t.InHand() && t.AwaitsClerkOf(desk), Elsewhere: len(t.Legs) > 0 || !isOnPaper,
	}
}

// Stays reports whether a waiting resident need go to no room, since each of the service's clerks would come.
func Stays(p *plan.Plan, t queue.Ticket) bool {
	return len(t.Needs) > 0 && p.Served(t.Service) && !slices.ContainsFunc(p.Desks, func(d plan.Desk) bool {
		return d.Offers(t.Service) && !t.AwaitsClerkOf(Located(p, d))
	})
}
