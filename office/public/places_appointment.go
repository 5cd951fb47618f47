package public

import (
	"time"

	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The holder of an appointment may be sent to another room than somebody who takes a ticket for the
// same service. Staff may have chosen a desk, only some desks may serve all its services, or a
// clerk may be away during just those hours.
//
// A ticket's [queue.Scope] records the chosen desk, the further services (Also) and the length of
// its appointment. A [plan.Day] is the plan with the calendar applied for one date. A variable named
// visit is such a day narrowed to the hours of one visit, by [DuringVisit].

// DuringVisit returns day narrowed to the time of a ticket's visit: what is left of its
// appointment, or else the present minute.
func DuringVisit(s *queue.State, day plan.Day, t *queue.Ticket, now queue.Moment) plan.Day {
	// Day.Noon ties the business day to the local clock. It is set only if a desk is absent for part
	// of the day, and without such an absence the day is returned whole.
	if s.Day.Noon == 0 {
		return day
	}

	booked := bookedTime(t)
	minutes := t.Scope.Minutes
	if booked != 0 && minutes == 0 {
		minutes = booking.UsualMinutes(s, t.Service, t.Scope.Also, t.People, day.Date)
	}
	from := max(now, booked)
	bookedEnd := booked.Add(time.Duration(minutes) * time.Minute)
	to := max(from.Add(time.Minute), bookedEnd) // at least a minute, also without an appointment
	return day.During(s.Day.HoursOf(queue.Interval{From: from, To: to}))
}

// specialPlace returns where a waiting ticket is served, if that is decided by a desk that it waits
// for, or by its appointment's additional services or hours. Otherwise it returns the zero Place,
// and the service's place applies.
func (answers Answers) specialPlace(t *queue.Ticket, also booking.Also) plan.Place {
	s := answers.state
	if desk, isReserved := reservedDesk(s, t); isReserved {
		return plan.Place{
			Site:     buildingOf(&s.Plan, desk.Department).ID,
			Location: answers.day.LocationFor(desk, t.Service),
			Address:  answers.day.Address(desk.Department, t.Service),
		}
	}
	if !awaitsAppointment(t) || !s.Day.Open {
		return plan.Place{}
	}

	// Unless the visit's hours move it, the service's place applies if any of its desks may call,
	// or if another desk stands in.
	visit := DuringVisit(s, answers.day, t, answers.at)
	isMoved := HasOtherPlace(&s.Plan, visit, t.Service) || hasOtherDesksThanNow(s, visit, t.Service, answers.at)
	isNarrowed := t.Scope.Desk != "" || also[0] != "" // to some of the service's desks
	if !isMoved && (!isNarrowed || answers.hasStandIn(t.Service)) {
		return plan.Place{}
	}
	return booking.Booking{Service: t.Service, Also: also, Desk: t.Scope.Desk}.PlaceOn(&s.Plan, visit)
}

// HasOtherPlace reports whether a service is in another place during visit, a day narrowed by
// [DuringVisit], than on that day as a whole.
func HasOtherPlace(p *plan.Plan, visit plan.Day, id plan.ServiceID) bool {
	return len(p.Calendar) > 0 && visit.Place(id) != p.On(visit.Date).Place(id)
}
