package public

import (
	"slices"

	"okienko/office/plan"
	"okienko/office/queue"
)

// Hall is a place where people wait. All of it follows from the settings, so it tells nothing about any ticket.
type Hall struct {
	ID    plan.HallID `json:"id"`
	Site  plan.SiteID `json:"site"`
	Name  plan.Names  `json:"name"`
	Desks []int       `json:"desks"` // the numbers of those that call into it

	Floor plan.Names `json:"floor,omitzero"` // see Displayed

	ByRoom        bool `json:"by_room,omitempty"`        // see CallsByRoom
	PriorityFirst bool `json:"priority_first,omitempty"` // tickets with priority go before ordinary ones
	BookedFirst   bool `json:"booked_first,omitempty"`   // so do appointments, and its desks have some
}

// HallOf returns what displays need to know of a hall.
func HallOf(q *queue.State, h plan.Hall) Hall {
	p := &q.Plan
	day := q.Planned()
	rules := q.OrderRules()
	// Crowd lets tickets with priority go first however long the others have waited, and InARow is how many may do so.
	hall := Hall{ID: h.ID, Site: h.Site, Name: h.Name, ByRoom: callsByRoom(p, day, h.ID), PriorityFirst: rules.Crowd && rules.InARow > 0}
	isBookable := func(id plan.ServiceID) bool { return !day.Rests(id) && len(p.OffersOf(id)) > 0 }
	var floors []plan.Names
	usual := undated(p)
	for _, d := range p.Desks {
		if d.CallsInto(h.ID) {
			floors = append(floors, usual.DeskLocation(d).Floor)
			hall.Desks = append(hall.Desks, d.Number)
			if hall.PriorityFirst && !hall.BookedFirst {
				hall.BookedFirst = slices.ContainsFunc(d.Services, isBookable)
			}
		}
	}
	hall.Floor = impliedFloor(floors)
	return hall
}

// impliedFloor returns the floor that goes without saying: the only one, or else the ground floor.
func impliedFloor(floors []plan.Names) plan.Names {
	isOnly := !slices.ContainsFunc(floors, func(f plan.Names) bool { return f.Main() != floors[0].Main() })
	isGround := func(f plan.Names) bool { return f.Main() != "" && plan.Desk{Floor: f}.OnGroundFloor() }
	floor, _ := find(floors, func(f plan.Names) bool { return isOnly || isGround(f) })
	return floor
}

// Displayed returns a call without the floor that goes without saying in the hall, unless its desk has moved there.
// A room thus reads the same in every row, whatever the ticket.
func (h Hall) Displayed(c Call) Call {
	if !c.Moved && c.Floor.Main() == h.Floor.Main() {
		c.Floor = plan.Names{}
	}
	return c
}

// CallsByRoom reports whether the large figure on a hall's displays is the room. It is the desk if most of the hall's
// desks share a room or have none. Two desks behind one door are found by that door, so they count as sharing only
// if they are most of the hall.
func CallsByRoom(p *plan.Plan, hall plan.HallID) bool { return callsByRoom(p, undated(p), hall) }

func callsByRoom(p *plan.Plan, day plan.Day, hall plan.HallID) bool {
	var all, foundByDesk int
	inRoom := map[string]int{}
	for _, d := range p.Desks {
		if d.CallsInto(hall) {
			all++
			inRoom[day.DeskLocation(d).Room]++
		}
	}
	isMost := func(n int) bool { return 2*n > all }
	for _, d := range p.Desks {
		room := day.DeskLocation(d).Room
		n := inRoom[room]
		sharesRoom := n > 2 || (n == 2 && isMost(n))
		if d.CallsInto(hall) && (room == "" || sharesRoom) {
			foundByDesk++
		}
	}
	return !isMost(foundByDesk)
}
