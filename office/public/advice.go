package public

import (
	"slices"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// When nobody serves a queue, residents must not be left to wait in vain. In place of an expected
// wait they then get Advice: why nobody calls, and where to ask. That is usually the front office,
// the department that receives all visitors.
//
// Package queue decides when a queue is unserved, and reports it as a queue.Stage: its Lapse says why nobody
// calls, and Tell from when residents are told. A desk is "silent" if its window has stopped sending
// heartbeats, and "away" if the window runs but nobody answers there.

// Cause says why residents should ask somebody, and not just wait.
type Cause string

// The causes.
const (
	NobodyAttends Cause = "nobody"  // every desk is empty, silent or away
	ClerkLeft     Cause = "left"    // the last clerk has left for the day, and nobody stands in
	Absence       Cause = "absence" // an absence has closed the service or, while people wait, a calendar entry has
)

// Advice tells residents where to ask, and why. No wait is shown beside it. The zero value is no
// advice.
type Advice struct {
	Cause   Cause         `json:"cause"`
	Returns calendar.Date `json:"returns,omitzero"`   // when an Absence ends, if within a year
	ForGood bool          `json:"for_good,omitempty"` // the Absence never ends

	// The front office, by its room or else by its name. With neither, any member of staff will do.
	Room  string     `json:"room,omitempty"`
	Floor plan.Names `json:"floor,omitzero"`
	Name  plan.Names `json:"name,omitzero"`
}

// Given reports whether there is any advice.
func (a Advice) Given() bool { return a.Cause != "" }

// Concerns reports whether a display should show the advice for a queue with the given number of
// waiting people. Advice that lasts all day is always shown, since people who have come early for
// an appointment are not counted as waiting.
func (a Advice) Concerns(waiting int) bool {
	if a.lastsAllDay() {
		return true
	}
	return a.Given() && waiting > 0
}

func (a Advice) lastsAllDay() bool { return a.Cause == Absence || a.Cause == ClerkLeft }

// adviceOn returns the advice for a service on a date. It names the front office only if that is another department
// in the same building, at the same address, and somebody is expected there.
func adviceOn(p *plan.Plan, id plan.ServiceID, date calendar.Date, cause Cause) Advice {
	advice := Advice{Cause: cause}
	if cause == Absence {
		advice.Returns = plan.Days{Plan: p}.NextOpen(id, date)
		advice.ForGood = advice.Returns.IsZero() && plan.Days{Plan: p}.IsClosedForGood(id, date)
	}

	// The front office is named only if residents can go and ask there.
	service, _ := p.Service(id)
	own, _ := p.Department(service.Department)
	front, exists := p.FrontDepartment()
	if !exists || front.ID == own.ID || front.Site != own.Site {
		return advice
	}
	if isAllAbsent(p, front.ID, date) {
		return advice
	}
	day := p.On(date)
	if IsShut(p, day, front.ID) || day.Address(front.ID, "") != day.Address(own.ID, id) { // the calendar may have moved either elsewhere
		return advice
	}

	if places := PlacesOfDepartmentOn(p, day, front); len(places) > 0 && len(places[0].Rooms) > 0 {
		advice.Room = places[0].Rooms[0]
		advice.Floor = places[0].Floor
	} else {
		advice.Name = front.Brief()
	}
	return advice
}

// AbsenceOf returns the advice for a service that an absence has closed on the business day. It
// returns no advice for any other service.
func AbsenceOf(s *queue.State, id plan.ServiceID) Advice {
	if !s.ClosedByAbsence(id) {
		return Advice{}
	}
	return adviceOn(&s.Plan, id, s.Planned().Date, Absence)
}

// isAllAbsent reports whether a department has desks, and all of them are absent on date.
func isAllAbsent(p *plan.Plan, id plan.DepartmentID, date calendar.Date) (absent bool) {
	for _, d := range p.Desks {
		if d.Department == id {
			absent = p.On(date).Absent(d.ID)
			if !absent {
				break
			}
		}
	}
	return absent
}

// IsShut reports whether the calendar leaves nobody to ask in a department: a calendar entry has
// closed it, or its building is open only for another department's duty (hours while the rest of
// the office is closed).
func IsShut(p *plan.Plan, day plan.Day, id plan.DepartmentID) bool {
	if len(day.Entries()) == 0 {
		return false
	}

	department, _ := p.Department(id)

	// Doors that open while the building is closed mean a duty.
	isShut := !day.Site(department.Site).Open && day.Doors(department.Site).Valid()

	for i := range p.Services {
		if service := &p.Services[i]; service.Department == id {
			serviceDay := day.Service(service.ID)
			if serviceDay.Planned.Valid() { // one service with hours is enough to find somebody there
				return false
			}
			isShut = isShut || serviceDay.Entry != "" // a calendar entry is why it has no hours
		}
	}
	return isShut
}

// readAdvice returns the advice that a service will get if its stage does not change.
// [staffing.adviceAt] decides from when it is shown.
func readAdvice(s *queue.State, id plan.ServiceID, stage queue.Stage) Advice {
	switch {
	case stage.Lapse == queue.DeskAbsent:
		return AbsenceOf(s, id)
	case stage.Tell == 0: // residents are not to be told
		return Advice{}
	}

	cause := NobodyAttends
	if stage.Lapse == queue.DeskVacated {
		cause = ClerkLeft
	}

	// A front office that has desks is named only if one of its windows can report the waiting tickets
	// (FrontOfficeHears). One without any desk works without Okienko, and is still the place to ask.
	front, _ := s.Plan.FrontDepartment()
	hasDesk := slices.ContainsFunc(s.Plan.Desks, func(d plan.Desk) bool { return d.Department == front.ID })
	if service, _ := s.Plan.Service(id); hasDesk && !s.FrontOfficeHears(service.Department) {
		return Advice{Cause: cause} // it names no place, so any member of staff will do
	}
	return adviceOn(&s.Plan, id, s.Planned().Date, cause)
}

// adviceAt returns the advice to show at now, if any. An absence is always shown. Other advice
// waits until the stage's time to tell, and is left out during a break and after the hours.
func (staff staffing) adviceAt(now queue.Moment) Advice {
	switch {
	case staff.advice.Cause == Absence:
		return staff.advice
	case !staff.stage.IsTold(now):
		return Advice{}
	case NextBreak(staff.breaks, now).Has(now), staff.hasEnded(now): // these explain the empty desks already
		return Advice{}
	}
	return staff.advice
}

// DeskAdvice is the advice for the people who wait in front of a desk. It holds no reference to the
// state.
type DeskAdvice struct{ services []staffing }

// DeskAdvice reads the advice of a desk's services.
func (answers Answers) DeskAdvice(desk plan.Desk) (d DeskAdvice) {
	for _, id := range desk.Services {
		if staff := answers.staffingOf(id); staff.advice.Concerns(answers.waiting[id]) {
			d.services = append(d.services, staff)
		}
	}
	return d
}

// At returns the advice at a moment, which may be later than the reading.
func (d DeskAdvice) At(now queue.Moment) Advice {
	for _, staff := range d.services {
		if a := staff.adviceAt(now); a.Given() {
			return a
		}
	}
	return Advice{}
}
