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
