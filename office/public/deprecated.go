package public

import (
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// undated returns a day that no absence covers.
func undated(p *plan.Plan) plan.Day { return p.On(calendar.Date{}) }

// PlacesOf is PlacesOn for a usual day.
func PlacesOf(p *plan.Plan, service plan.Service) []Place { return PlacesOn(p, undated(p), service) }

// PlacesOfDepartment is PlacesOfDepartmentOn for a usual day.
func PlacesOfDepartment(p *plan.Plan, d plan.Department) []Place {
	return PlacesOfDepartmentOn(p, undated(p), d)
}

// OwnRoom is OwnRoomOn for a usual day.
func OwnRoom(p *plan.Plan, desk plan.Desk) string { return OwnRoomOn(p, undated(p), desk) }

// CallOf is CallOn for a usual day.
func CallOf(p *plan.Plan, t queue.Ticket, id plan.DeskID) Call { return CallOn(p, undated(p), t, id) }

// Stays is StaysNow for a usual day.
func Stays(p *plan.Plan, t queue.Ticket) bool { return stays(t, usualDesks(p, undated(p), t.Service)) }

// Closure is a run of days on which all desks of a service are absent, or the calendar closes it. It ends with Advice.Returns.
type Closure struct {
	From   calendar.Date `json:"from"`
	Advice Advice        `json:"advice"`
}

// AdviceOn returns the advice for a day that has not begun. Once it has, Offer.Advice also knows of stand-ins.
func (s Service) AdviceOn(date calendar.Date) Advice {
	c, _ := find(s.Closures, func(c Closure) bool {
		return !date.Before(c.From) && (c.Advice.Returns.IsZero() || date.Before(c.Advice.Returns))
	})
	return c.Advice
}

// DepartmentOf takes the room and floor from the desks, where they agree, unless the plan gives them.
func DepartmentOf(p *plan.Plan, d plan.Department) Department {
	return departmentOn(undated(p), d)
}

// Located returns a desk with its department's room and floor, unless it has a place of its own.
func Located(p *plan.Plan, desk plan.Desk) plan.Desk {
	at := p.DeskLocation(desk)
	desk.Room, desk.Floor = at.Room, at.Floor
	return desk
}

// DepartmentFor returns a service's department, with the room and floor in which that service is served.
func (o *Office) DepartmentFor(s Service) Department {
	d, _ := o.Department(s.Department)
	if s.Location != nil {
		d.Room, d.Floor = s.Location.Room, s.Location.Floor
	}
	return d
}
