package public

import (
	"okienko/office/plan"
)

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
