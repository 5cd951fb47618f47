package overview

import (
	"slices"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/hourstext"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The plan is the office's configuration, with its weekly hours and a calendar of exceptions. This file
// answers what the plan says about today, so that the overview can tell a service that is meant to be
// closed from one that has a problem.

// plannedDay is today according to the plan and its calendar. It is computed once for each version
// of the plan and each date.
type plannedDay struct {
	plan.Day
	version  plan.Version
	services map[plan.ServiceID]plannedService
}

type plannedService struct {
	plan.ServiceDay
	reopens calendar.Date // its next open day, if an entry with an end closes it
}

// isClosedByEntry reports whether the service has no hours today because a calendar entry closes
// it, or because today is outside its season (the only days on which it is offered).
func (s plannedService) isClosedByEntry() bool {
	if s.Hours.Valid() {
		return false
	}
	return s.Why == plan.OutOfSeason || (s.Entry != "" && s.IsOffered())
}

// withPlannedDay recomputes m.planned if the date or the plan has changed.
func (m Model) withPlannedDay() Model {
	today, _ := m.today()
	if m.office == nil {
		return m
	}
	if m.planned.Date == today && m.planned.version == m.office.Queue.Plan.Version() {
		return m
	}

	p := m.office.Queue.Plan
	m.planned = plannedDay{
		Day:      p.On(today),
		version:  p.Version(),
		services: make(map[plan.ServiceID]plannedService, len(p.Services)),
	}
	for _, service := range p.Services {
		s := plannedService{ServiceDay: m.planned.Service(service.ID)}
		if s.isClosedByEntry() && !s.NoEnd {
			s.reopens = plan.Days{Plan: &p}.NextOpen(service.ID, today)
		}
		m.planned.services[service.ID] = s
	}
	return m
}

// plannedText says why the plan gives no tickets for these services: one is by appointment only, or
// the calendar closes them today. It is empty for ordinary reasons, such as the time of day.
func (m Model) plannedText(services ...plan.ServiceID) phrase.Text {
	var isAnyClosed, isAnyOpen bool
	for _, id := range services {
		s := m.planned.services[id]
		if r := m.waits.offers[id].Refusal; r != nil && r.Code == queue.ByAppointment {
			return phrase.T("usual.appointments")
		}
		isAnyClosed = isAnyClosed || s.isClosedByEntry()
		isAnyOpen = isAnyOpen || s.Hours.Valid()
	}

	if isAnyClosed && !isAnyOpen {
		return m.reopeningText(services...)
	}
	return phrase.Text{}
}

// isOnDuty reports whether any of these services is open now, while its building is not.
func (m Model) isOnDuty(services []plan.ServiceID) bool {
	return slices.ContainsFunc(services, func(id plan.ServiceID) bool {
		s := m.planned.services[id]
		return m.isNowWithin(s.Hours) && !m.isNowWithin(s.Building)
	})
}

// hoursText gives a service's hours today with all their gaps, and says when it needs an appointment.
func (m Model) hoursText(id plan.ServiceID) phrase.Text {
	today := m.office.Queue.Days(m.now, m.cfg.Zone).On(m.planned.Date)
	return m.joined(phrase.Literal(calendartext.FormatHours(today.Service(id).Hours)), hourstext.Access(today, id))
}

// isAway reports whether the calendar has an absence for a desk now.
func (m Model) isAway(id plan.DeskID) bool {
	return m.isNowWithin(m.planned.Away(id))
}

// isClosedNow reports whether a closure in the calendar applies to a service now, so that nobody is
// meant to call.
func (m Model) isClosedNow(id plan.ServiceID) bool {
	return !m.waits.isOffered(id) && m.isNowWithin(m.planned.Barred(id))
}
