package public

import (
	"slices"
	"time"

	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

// PlacesWithin is PlacesOn for an appointment: the room of the desk that staff chose, or else the rooms of the desks that
// serve all its services. Without such a desk on that day, any of the service's may call.
func PlacesWithin(p *plan.Plan, day plan.Day, service plan.Service, scope queue.Scope) []Place {
	lacksFurtherService := func(d plan.Desk) bool {
		return slices.ContainsFunc(scope.Also[:], func(id plan.ServiceID) bool { return id != "" && !day.Serves(&d, id) })
	}
	desks := slices.DeleteFunc(slices.Clone(day.Desks(service.ID)), lacksFurtherService)
	if i := slices.IndexFunc(desks, func(d plan.Desk) bool { return d.ID == scope.Desk }); i >= 0 {
		desks = desks[i : i+1]
	}
	if len(desks) == 0 {
		return PlacesOn(p, day, service)
	}
	return servicePlaces(p, day, service, desks)
}

// DuringVisit returns the business day as a ticket's holder finds it: during what is left of the appointment, or else now.
func DuringVisit(s *queue.State, day plan.Day, t *queue.Ticket, now queue.Moment) plan.Day {
	booked := bookedTime(t)
	minutes := t.Scope.Minutes
	if booked != 0 && minutes == 0 {
		minutes = booking.UsualMinutes(s, t.Service, t.Scope.Also, t.People)
	}
	from := max(now, booked)
	bookedEnd := booked.Add(time.Duration(minutes) * time.Minute)
	to := max(from.Add(time.Minute), bookedEnd) // at least a minute, also without an appointment
	return day.During(s.Day.HoursOf(queue.Interval{From: from, To: to}))
}

// bookedPlace returns where an appointment's ticket is served, if its desk, its further services or its hours decide
// that. Otherwise it returns zero, and the service's place holds.
func (answers Answers) bookedPlace(t *queue.Ticket, also booking.Also) plan.Place {
	s := answers.state
	isNarrowed := t.Scope.Desk != "" || also[0] != "" // to some of the service's desks
	isAppointment := isNarrowed || bookedTime(t) != 0
	wasSentOn := len(t.Legs) > 0
	if !isAppointment || wasSentOn || !s.Day.Open {
		return plan.Place{}
	}
	visit := DuringVisit(s, answers.day, t, answers.at)
	// Unless the visit's hours move it, the service's place holds if any of its desks may call, or if another stands in.
	if !HasOtherPlace(&s.Plan, visit, t.Service) && (!isNarrowed || answers.hasStandIn(t.Service)) {
		return plan.Place{}
	}
	return booking.Booking{Service: t.Service, Also: also, Desk: t.Scope.Desk}.PlaceOn(&s.Plan, visit)
}

// HasOtherPlace reports whether the hours of a visit find a service elsewhere than the plan has it for the rest of that day.
func HasOtherPlace(p *plan.Plan, visit plan.Day, id plan.ServiceID) bool {
	return len(p.Calendar) > 0 && visit.Place(id) != p.On(visit.Date).Place(id)
}
