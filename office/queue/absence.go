package queue

import (
	"slices"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// maxAbsenceDays is how far ahead a day of return is looked for.
const maxAbsenceDays = 366

// AbsentOn reports whether every desk of a service has an absence on a date, and so has every desk that the plan lets help.
func AbsentOn(p *plan.Plan, id plan.ServiceID, date calendar.Date) bool {
	if len(p.Absences) == 0 || !p.Served(id) {
		return false
	}
	service, _ := p.Service(id)
	return !slices.ContainsFunc(p.Desks, func(d plan.Desk) bool {
		department, _ := p.Department(d.Department)
		return (d.Offers(id) || department.MayHelp(service.Department)) && !p.Absent(d.ID, date)
	})
}

// DayOfReturn returns the first day after a date on which a service has hours and a desk. It is zero if that is
// more than a year away.
func DayOfReturn(p *plan.Plan, id plan.ServiceID, date calendar.Date) calendar.Date {
	service, _ := p.Service(id)
	for range maxAbsenceDays {
		if date = date.AddDays(1); !AbsentOn(p, id, date) && PlannedSpan(p, service, date).Valid() {
			return date
		}
	}
	return calendar.Date{}
}

// ClosedByAbsence reports whether a service's desks are all absent on the business day, and nobody stands in: neither
// at one of them, nor at a desk that helps.
func (s *State) ClosedByAbsence(id plan.ServiceID) bool {
	if len(s.Plan.Absences) == 0 || !s.AtLevel(QuietLevel) || !AbsentOn(&s.Plan, id, s.Day.date()) {
		return false
	}
	service := s.serviceIndex(id)
	return !slices.ContainsFunc(s.Desks, func(d Desk) bool {
		if !d.Taken() || d.Away && d.Gone { // a stand-in who misses a signal closes nothing
			return false
		}
		shift := s.Shift(d.ID)
		return shift.Weights[service] > 0 || shift.MayHelp(service)
	})
}

// markNewAbsences takes the clerk of a desk for away if the new plan makes it absent today: somebody who has gone
// home ill rarely signs out.
func (s *State) markNewAbsences() {
	if !s.AtLevel(QuietLevel) || !s.Day.Open {
		return
	}
	today := s.Day.date()
	for i := range s.Desks {
		if d := &s.Desks[i]; d.Taken() && s.Plan.Absent(d.ID, today) && !s.Previous.Absent(d.ID, today) {
			d.Away, d.Gone = true, true
		}
	}
}

// date returns the zero date before the first day.
func (d *Day) date() calendar.Date {
	date, _ := calendar.ParseDate(d.Date)
	return date
}
