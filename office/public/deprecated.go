package public

import (
	"cmp"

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

// Closure is a run of days on which all desks of a service are absent, or an exception closes it. It ends with Advice.Returns.
type Closure struct {
	From   calendar.Date `json:"from"`
	Advice Advice        `json:"advice"`
}

func closuresOf(q *queue.State, id plan.ServiceID) (all []Closure) {
	if !q.AtLevel(queue.QuietLevel) {
		return nil
	}
	today, _ := calendar.ParseDate(q.Day.Date)
	for _, a := range q.Plan.Absences {
		if a.From.Before(today) {
			a.From = today
		}
		if !a.To.Before(today) && queue.AbsentOn(&q.Plan, id, a.From) { // the last desk to go may be one that only helps
			all = append(all, Closure{a.From, adviceOn(&q.Plan, id, a.From, Absence)})
		}
	}
	service, _ := q.Plan.Service(id)
	for _, e := range service.Exceptions {
		if e.From.Before(today) {
			e.From = today
		}
		for d := e.From; e.IsClosure() && e.Has(d); d = d.AddDays(1) {
			if queue.PlannedSpan(&q.Plan, service, d).Valid() { // a later exception opens this day
				continue
			}
			advice := adviceOn(&q.Plan, id, d, Absence)
			all, d = append(all, Closure{d, advice}), cmp.Or(advice.Returns, e.To)
		}
	}
	return all
}

// AdviceOn returns the advice for a day that has not begun. Once it has, Offer.Advice also knows of stand-ins.
func (s Service) AdviceOn(date calendar.Date) Advice {
	c, _ := find(s.Closures, func(c Closure) bool {
		return !date.Before(c.From) && (c.Advice.Returns.IsZero() || date.Before(c.Advice.Returns))
	})
	return c.Advice
}

// addReleased fills the fields that web programs of release 0.3.2201 and earlier read in place of Days.
func (o *Office) addReleased(q *queue.State) {
	p := &q.Plan
	for i, site := range p.Sites {
		o.Sites[i].Hours = p.HoursOf(site.ID)
	}
	for i, service := range p.Services {
		shown := &o.Services[i]
		shown.Closures, shown.Exceptions = closuresOf(q, service.ID), service.Exceptions
		if d, at := o.DepartmentFor(*shown), lastingLocation(o.Days, service.ID); at.Room != d.Room || at.Floor != d.Floor {
			shown.Location = &at
		}
	}
}

// lastingLocation returns what holds of a service's place on every coming day, for a reader that has one for all.
func lastingLocation(days plan.Days, id plan.ServiceID) plan.Location {
	service, _ := days.Plan.Service(id)
	at := days.Plan.ServiceLocation(service)
	for _, a := range days.Plan.Absences {
		for _, date := range []calendar.Date{a.From, a.To.AddDays(1)} {
			if place := days.On(date).Place(id); place.Moved && place.Floor == at.Floor {
				at.Room = ""
			} else if place.Moved {
				return plan.Location{}
			}
		}
	}
	return at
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
