package calendareditor

import (
	"slices"
	"strconv"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Staff can change today without changing the plan. They can stop a service's tickets, and a desk can
// stand in for another department by calling its tickets. This file lists those changes for the
// calendar. The scope is the subject, such as a building, whose calendar is shown.

// staffChange is something that staff have done to a service today. Several services may share one.
type staffChange struct {
	kind staffChangeKind
	time calendar.TimeOfDay // of ticketsPaused and ticketsStopped
	desk int                // the number of the desk, for deskStandsIn
}

type staffChangeKind int

const (
	ticketsPaused  staffChangeKind = iota // tickets are issued again from time
	ticketsStopped                        // tickets end at time, earlier than planned
	deskStandsIn
)

func (c staffChange) text() phrase.Text {
	switch c.kind {
	case ticketsPaused:
		return phrase.T("dates.paused", "Time", calendartext.FormatTime(c.time))
	case ticketsStopped:
		return phrase.T("dates.stopped", "Time", calendartext.FormatTime(c.time))
	}
	return phrase.T("dates.stands_in", "Number", strconv.Itoa(c.desk))
}

// staffChanges returns what staff have done to a service today. helpers are the desks that stand in for it.
func staffChanges(today plan.Day, id plan.ServiceID, helpers []plan.DeskID) (all []staffChange) {
	service := today.Service(id)
	if !service.Hours.Valid() {
		return nil
	}

	if service.Pause != (calendar.Break{}) {
		all = append(all, staffChange{kind: ticketsPaused, time: service.Pause.To})
	} else if service.Tickets != service.TicketHours() {
		end := max(service.Tickets.To, service.Hours.From) // the opening, if tickets are stopped for the whole day
		all = append(all, staffChange{kind: ticketsStopped, time: end})
	}

	for _, desk := range today.Desks(id) {
		if slices.Contains(helpers, desk.ID) {
			all = append(all, staffChange{kind: deskStandsIn, desk: desk.Number})
		}
	}
	return all
}

// staffLines returns a line for each of today's changes within the scope. Each line ends with its
// services, unless the scope is a single service. helpers has the desks that stand in for each service.
func (w wording) staffLines(days plan.Days, helpers map[plan.ServiceID][]plan.DeskID, scope subject) (lines []string) {
	today := days.On(days.Today.Date)
	var changes []staffChange
	services := map[staffChange][]subject{}
	for _, s := range days.Today.Services {
		service := subject{serviceKind, string(s.Service)}
		isAsPlanned := s.Stop == (calendar.Break{}) && len(helpers[s.Service]) == 0
		if isAsPlanned || !service.isWithin(days.Plan, scope) {
			continue
		}
		for _, c := range staffChanges(today, s.Service, helpers[s.Service]) {
			if services[c] == nil {
				changes = append(changes, c)
			}
			services[c] = append(services[c], service)
		}
	}

	for _, c := range changes {
		line := w.localize(c.text())
		if !scope.is(serviceKind) {
			line += ": " + w.namesOf(services[c])
		}
		lines = append(lines, line)
	}
	return lines
}

// doneToday lists what staff have changed today, which today's cell has to cut short. It adds
// nothing if only other days are chosen.
func (pb *pageBuilder) doneToday() {
	today := pb.today()
	chosen := pb.form.period()
	showsOtherDays := chosen.Days != nil && !chosen.Has(today)
	if pb.staffToday.Date != today || showsOtherDays {
		return
	}

	for i, line := range pb.wording().staffLines(pb.actualDays(), pb.helpers, pb.scope) {
		if i == 0 {
			pb.Heading(phrase.T("dates.do_today"))
		}
		pb.Body(phrase.Literal(line))
	}
}

// callingHelpers returns, for each service, the desks of other departments that call its tickets
// now. A desk that would help only after a long wait is left out, since residents are told
// meanwhile that nobody serves.
func callingHelpers(q *queue.State, today plan.Today, now queue.Moment) map[plan.ServiceID][]plan.DeskID {
	helpers := make(map[plan.ServiceID][]plan.DeskID)
	for _, s := range today.Services {
		for _, desk := range s.Helpers {
			if q.Serves(desk, s.Service, now) {
				helpers[s.Service] = append(helpers[s.Service], desk)
			}
		}
	}
	return helpers
}
