package calendareditor

import (
	"slices"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// The form's questions and the preview's notes compare two plans on a sample of days. This file has
// the helpers that choose the days and subjects, and compute the differences.

const (
	searchDays  = 366 // the number of days that any search through an entry's period covers
	sampleDates = 14  // the number of days compared: each weekday twice, in case one is a holiday
)

// firstDates returns up to [sampleDates] days of p, from today on.
func firstDates(p calendar.Period, today calendar.Date) (all []calendar.Date) {
	for d := range p.Dates(today, searchDays) {
		all = append(all, d)
		if len(all) == sampleDates {
			break
		}
	}
	return all
}

// sharedDates returns the first few days, from today on, that two periods have in common.
func sharedDates(a, b calendar.Period, today calendar.Date) (all []calendar.Date) {
	const maxDates = 4 // more than a long weekend
	from := slices.MaxFunc([]calendar.Date{today, a.Bounds().From, b.Bounds().From}, calendar.Date.Compare)
	for d := range a.Dates(from, searchDays) {
		if b.EndsBefore(d) || len(all) == maxDates {
			break
		}
		if b.Has(d) {
			all = append(all, d)
		}
	}
	return all
}

// namedSubjects returns the buildings, units and services whose hours an entry sets directly.
func namedSubjects(p *plan.Plan, e *plan.CalendarEntry) (all []subject) {
	for _, s := range p.Sites {
		isIncluded := e.Who.Office || slices.Contains(e.Who.Sites, s.ID)
		if isIncluded && !slices.Contains(e.Except.Sites, s.ID) {
			all = append(all, subject{siteKind, string(s.ID)})
		}
	}
	// Services are listed only if the entry names them, their department or their desk, not merely their building.
	narrow := plan.CalendarEntry{
		Who:    plan.Subjects{Departments: e.Who.Departments, Services: e.Who.Services, Desks: e.Who.Desks},
		Except: e.Except,
	}
	all = append(all, subjectsOf(unitKind, e.Who.Units)...)
	if narrow.Who.IsZero() {
		return all
	}
	return append(all, subjectsOf(serviceKind, p.ServicesOf(narrow))...)
}

// plannedHours returns the hours of a building, a unit or a service, without regard to absences.
func plannedHours(day plan.Day, s subject) calendar.Span {
	switch s.kind {
	case siteKind:
		return day.Site(plan.SiteID(s.id)).Hours
	case unitKind:
		return day.Unit(plan.UnitID(s.id)).Hours
	}
	return day.Service(plan.ServiceID(s.id)).Planned
}

// availability says when and where residents can use a building, a unit or a service on one day.
// Only a service has values other than open.
type availability struct {
	open, tickets, appointments calendar.Span
	location                    plan.Location
	address                     string
}

func availabilityOf(day plan.Day, s subject) availability {
	if !s.is(serviceKind) {
		return availability{open: plannedHours(day, s)}
	}

	id := plan.ServiceID(s.id)
	if own := day.Service(id); own.Hours.Valid() {
		at := day.Place(id)
		return availability{
			open:         own.Hours,
			tickets:      own.Tickets,
			appointments: day.Appointments(id),
			location:     at.Location,
			address:      at.Address,
		}
	}
	return availability{}
}

// hourChange is a difference in a subject's hours on one date between two plans.
type hourChange struct {
	subject subject
	date    calendar.Date
	was, is calendar.Span
}

// gains reports whether the new hours include any time that the old hours do not.
func (s hourChange) gains() bool { return s.is.Outside(s.was).Valid() }

// hourChanges returns the differences in the subjects' planned hours between two plans, in the
// order of days. It returns nil if there are none.
func hourChanges(before, after *plan.Plan, subjects []subject, days []calendar.Date) (all []hourChange) {
	for _, d := range days {
		dayBefore, dayAfter := before.On(d), after.On(d)
		for _, s := range subjects {
			was, is := plannedHours(dayBefore, s), plannedHours(dayAfter, s)
			if was != is {
				all = append(all, hourChange{s, d, was, is})
			}
		}
	}
	return all
}

// subjectsIn returns the subjects of list, without duplicates.
func subjectsIn(list []hourChange) (all []subject) {
	for _, s := range list {
		if !slices.Contains(all, s.subject) {
			all = append(all, s.subject)
		}
	}
	return all
}

// openedDates returns the dates on which the changes open something that was closed all day.
func openedDates(changes []hourChange) (dates []calendar.Date) {
	for _, c := range changes {
		if !c.was.Valid() {
			dates = append(dates, c.date)
		}
	}
	return slices.Compact(dates)
}
