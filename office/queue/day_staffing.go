package queue

import (
	"slices"
	"time"

	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/order"
	"okienko/office/plan"
)

// The plan says what was intended for a day. The functions here add what has really happened on the
// business day (changed hours, stops, stand-ins and empty desks), so that kiosks, screens and the
// web show the true hours and send residents to desks that are in use.
//
// An absence is leave or illness in the plan. A clerk is "there" ([Desk.There]) if she is signed in
// and responds. The test isAttended is weaker: it also accepts a clerk who does not respond, unless
// an absence is the cause. A helper calls the tickets of a service that her own desk lacks.

// Days returns the plan's days, with the business day as staff have made it: its hours, an early
// close, stops and stand-ins. The result holds no reference to the state.
func (s *State) Days(now Moment, zone *time.Location) plan.Days {
	snapshot := s.Plan // a plan is replaced and never changed
	days := plan.Days{Plan: &snapshot, OpenInAbsence: !s.AtLevel(feature.AbsenceClosesService)}
	date := s.Day.date()
	if date.IsZero() {
		return days
	}

	localTime := func(m Moment) calendar.TimeOfDay { return timeOfDay(m, date, zone) }
	whole := calendar.Span{From: localTime(s.Day.Opens), To: localTime(s.Day.Closes)}
	// At level 1 a close records neither Closed nor Over, so the present time decides.
	closedEarly := !s.Day.Open && !s.Day.Over && (s.Day.Closed > 0 || now < s.Day.Closes)
	if closedEarly {
		whole.To = min(whole.To, localTime(s.Day.Closed))
	}
	days.Today = plan.Today{Date: date, ByHand: !s.Day.ByPlan || closedEarly, Present: s.presentInAbsence()}

	for _, service := range snapshot.Services {
		if !s.Listed(service) {
			continue
		}

		today := s.staffingToday(service.ID)
		today.Vacant = s.vacantDesks(service.ID)
		today.Hours = s.Day.Of(service.ID).Span(zone).Within(whole)

		if stop, stopped := s.WithoutTickets(service.ID, now); stopped {
			today.Stop = calendar.Break{From: localTime(stop.Since), To: midnight}
			today.Reason = stop.Reason
			if stop.Until != 0 {
				today.Stop.To = localTime(stop.Until)
			} else if stop.NoEnd { // tickets may resume at any moment, so the day's hours still apply
				today.Stop = calendar.Break{}
			}
		}
		days.Today.Services = append(days.Today.Services, today)
	}
	return days
}

// DesksOf returns the desks that serve a service on the business day, like [plan.Day.Desks] but
// including stand-ins. A part-day absence counts if it applies now.
func (s *State) DesksOf(id plan.ServiceID) []plan.Desk { return s.desksWithout(id, nil) }

// DesksInUse returns the desks of [State.DesksOf] to which residents are sent now.
func (s *State) DesksInUse(id plan.ServiceID) []plan.Desk {
	return s.desksWithout(id, s.vacantDesks(id))
}

// vacantDesks returns the desks of a service to which no resident should be sent:
//   - always, the desks that have closed for the day;
//   - while all the service's clerks work in rooms that they named for today, every desk at which
//     nobody is expected;
//   - while a helper calls the service and none of its own clerks is there, the desks whose clerk
//     has gone home or never came.
func (s *State) vacantDesks(id plan.ServiceID) (vacant []plan.DeskID) {
	if !s.Day.Open {
		return nil
	}

	var (
		empty     []plan.DeskID // nobody is there, or has promised to return
		unused    []plan.DeskID // the empty desks whose clerk has gone home or never came
		anyMoved  bool          // a clerk works in another room today
		anyStayed bool          // a clerk works in her usual room
	)
	for _, desk := range s.DesksOffering(id) {
		d, _ := s.Desk(desk)

		// d.Out is the note that a clerk left on signing out. A desk that matches no case has a
		// clerk who has promised to return later.
		switch {
		case d.isAttended():
			room, _ := s.NamedRoom(desk, s.Day.date())
			if room != "" {
				anyMoved = true
			} else {
				anyStayed = true
			}
		case d.Out.NotToday && d.Out.NoTickets: // the desk has closed for the day
			vacant = append(vacant, desk)
		case d.Out.Until <= s.Now: // no time of return was given, or it has passed
			empty = append(empty, desk)
			// Nobody has signed in today, and no window waits for a sign-in. With a part-day absence
			// (HoursAway), the clerk may still come afterwards.
			nobodyCame := func() bool { return !d.IsWatched() && s.lastAttendance(desk) == nil }
			if d.Out.NotToday || nobodyCame() && len(s.HoursAway(desk)) == 0 {
				unused = append(unused, desk)
			}
		}
	}

	if anyMoved && !anyStayed {
		return append(vacant, empty...)
	}
	if !anyStayed && s.IsHelpedToday(id) {
		return append(vacant, unused...)
	}
	return vacant
}

// IsHelpedToday reports whether a clerk is present who calls a service because staff have opened
// help with it for today.
func (s *State) IsHelpedToday(id plan.ServiceID) bool {
	index := s.serviceIndex(id)

	// Opened help is help that a manager has ordered or the clerk has chosen, as opposed to help
	// that only starts after a long wait.
	isOpened := func(h order.Help) bool { return h.Opened && h.Weights[index] > 0 }
	return index >= 0 && slices.ContainsFunc(s.Desks, func(d Desk) bool {
		return d.There() && len(s.Overflows)+len(d.Helps) > 0 && slices.ContainsFunc(s.Shift(d.ID).Helps, isOpened)
	})
}

// desksWithout returns a service's desks except the vacant ones. On a day with part-day absences
// (when Day.Noon is set), it prefers the desks that serve at this time.
func (s *State) desksWithout(id plan.ServiceID, vacant []plan.DeskID) []plan.Desk {
	staffing := s.staffingToday(id)
	staffing.Vacant = vacant
	today := plan.Today{Date: s.Day.date(), Present: s.presentInAbsence(), Services: []plan.ServiceToday{staffing}}
	day := plan.Days{Plan: &s.Plan, Today: today}.Reusing(s.Planned())

	if s.Day.Open && s.Day.Noon != 0 {
		if desks := day.At(s.Day.localTime(max(s.Now, s.Day.Opens))).Desks(id); len(desks) > 0 {
			return desks
		}
	}
	return day.Desks(id)
}

func (s *State) staffingToday(id plan.ServiceID) plan.ServiceToday {
	return plan.ServiceToday{Service: id, Absent: s.ClosedByAbsence(id), Helpers: s.standIns(id)}
}

// presentInAbsence returns the desks that have an absence today, and at which somebody works all the same.
func (s *State) presentInAbsence() (list []plan.DeskID) {
	planned := s.plannedAbsences()
	if !planned.HasAbsences() {
		return nil
	}

	for i := range s.Desks {
		if d := &s.Desks[i]; d.isAttended() && planned.Absent(d.ID) {
			list = append(list, d.ID)
		}
	}
	return list
}

// isAttended reports whether a desk's clerk is expected to call today. That includes a clerk who
// has merely not answered a signal, but not one who is away because of an absence.
func (d *Desk) isAttended() bool { return d.Taken() && !(d.Away && d.Gone) }

// standIns returns the staffed desks that help with a service, or nil if one of the service's own
// desks is staffed. A desk that a calendar entry names as a stand-in ([State.StandsIn]) counts here
// as one of the service's own.
func (s *State) standIns(id plan.ServiceID) (helpers []plan.DeskID) {
	index := s.serviceIndex(id)
	if index < 0 {
		return nil
	}
	helping := s.departmentsHelping(s.Plan.Services[index].Department)
	if len(helping) == 0 {
		return nil
	}

	isAbsent := s.plannedAbsences().AllAbsent(id)
	// If all the service's own desks are absent, a helper counts even while her window is silent
	// or she does not answer.
	var candidates []plan.DeskID
	for i := range s.Desks {
		if d := &s.Desks[i]; d.There() || isAbsent && d.isAttended() {
			switch planned := s.plannedDesk(d.ID); {
			case s.Offers(d.ID, id):
				return nil
			case slices.Contains(helping, planned.Department):
				candidates = append(candidates, d.ID)
			}
		}
	}

	for _, desk := range candidates {
		if shift := s.unpausedShift(desk); shift.MayHelp(index) {
			helpers = append(helpers, desk)
		}
	}
	return helpers
}

// departmentsHelping returns the departments that help a department, by the plan or for today. The
// list may have duplicates.
func (s *State) departmentsHelping(id plan.DepartmentID) (list []plan.DepartmentID) {
	for i := range s.Plan.Departments {
		if d := &s.Plan.Departments[i]; len(d.Helps) > 0 && d.MayHelp(id) || s.isOverflowOpen(d.ID, id) {
			list = append(list, d.ID)
		}
	}
	for i := range s.Desks {
		if d := &s.Desks[i]; slices.Contains(d.Helps, id) {
			list = append(list, s.plannedDesk(d.ID).Department)
		}
	}
	return list
}

// midnight is the end of a day.
const midnight calendar.TimeOfDay = 24 * 60

// timeOfDay returns the local time of a moment on a date. A moment before the date gives 0:00, and
// a moment after it 24:00.
func timeOfDay(m Moment, date calendar.Date, zone *time.Location) calendar.TimeOfDay {
	t := m.Time().In(zone)
	switch on := calendar.DateOf(t, zone); {
	case on == date:
		return calendar.TimeOf(t)
	case on.Before(date):
		return 0
	}
	return midnight
}
