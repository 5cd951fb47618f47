package public

import (
	"okienko/office/calendar"
	"okienko/office/plan"
)

const maxSearchDays = 366

// NextServed returns the first day after a date on which a service is served. It is zero if none can be promised: a
// duty some weeks into a closure without an end is not the end of that.
func NextServed(days plan.Days, id plan.ServiceID, after calendar.Date) calendar.Date {
	return nextDay(days, id, after, func(day plan.ServiceDay) bool { return day.Hours.Valid() })
}

// NextWithTickets is like NextServed, for somebody who has no appointment.
func NextWithTickets(days plan.Days, id plan.ServiceID, after calendar.Date) calendar.Date {
	return nextDay(days, id, after, func(day plan.ServiceDay) bool { return day.Tickets.Valid() })
}

func nextDay(days plan.Days, id plan.ServiceID, date calendar.Date, suits func(plan.ServiceDay) bool) calendar.Date {
	// A whole week tells a closure without an end from one that holds only on some weekdays.
	for n, withoutEnd := 0, 0; n < maxSearchDays && withoutEnd < len(calendar.Week{}); n++ {
		date = date.AddDays(1)
		switch day := days.On(date).Service(id); {
		case suits(day):
			return date
		case day.Why > plan.OutOfSeason:
			return calendar.Date{}
		case day.NoEnd && !day.Hours.Valid():
			withoutEnd++
		default:
			withoutEnd = 0
		}
	}
	return calendar.Date{}
}

// withCalendar returns a service's staffing with what entries do to those who wait. A clerk may stay signed in to a
// closed service, so the desks do not tell.
func (answers Answers) withCalendar(staff staffing, id plan.ServiceID) staffing {
	s, isAwaited := answers.state, answers.waiting[id] > 0
	if len(s.Plan.Calendar) == 0 || !isAwaited && staff.advice.Cause != Absence {
		return staff
	}
	day := answers.day.Service(id)
	if day.Entry == "" && day.Why != plan.OutOfSeason && day.Why != plan.ByAbsence {
		return staff
	}
	switch isClosed := !day.Planned.Valid() && (s.Day.ByPlan || staff.closes == 0); {
	case isClosed && isAwaited:
		staff.advice = adviceOn(&s.Plan, id, answers.day.Date, Absence)
	case isClosed && (day.Entry != "" || day.Why == plan.OutOfSeason): // the absence has no effect to be told
		staff.advice = Advice{}
	default:
		entry, _ := s.Plan.Entry(day.Entry)
		staff.endsSharp = day.Planned.To < day.Usual.To && (entry.What == plan.Closed || day.Why == plan.ByAbsence)
		staff.awaitsOpening = true
	}
	return staff
}
