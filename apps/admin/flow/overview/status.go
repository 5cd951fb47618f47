package overview

import (
	"cmp"
	"slices"
	"time"

	"okienko/office/plan"
	"okienko/office/queue"
)

// The overview has a row for each department. This file gathers the facts for that row from the
// office's state: about the department's queue, its desks and its services. status_state.go names the
// state that the facts amount to, and status_outlook.go words it.

// departmentStatus is the current status of a department, which fills its row in the overview and
// the top of its own page. It is computed from the model whenever it is needed.
type departmentStatus struct {
	plan.Department
	services []plan.ServiceID
	letter   string // of its first service
	queueFacts
	deskFacts
	ticketFacts

	isServed    bool            // some desk can call its tickets, perhaps one of another department
	isAbsent    bool            // absences close all its services
	isUnnoticed bool            // somebody has waited too long for a desk that nobody attends
	idleSince   queue.Moment    // since when it could have called, and has handled no ticket
	breakEnds   queue.Moment    // when the first service ends the midday break that it is in, or zero
	state       departmentState // summarizes the other fields
}

// statuses returns the status of every department, in plan order.
func (m Model) statuses() []departmentStatus {
	s := &m.office.Queue
	callers := s.Callers(m.now)
	waiting := m.waitingByDepartment()
	unnoticed := m.unnoticed()

	all := make([]departmentStatus, len(s.Plan.Departments))
	for i, d := range s.Plan.Departments {
		all[i] = m.newStatus(d, callers, waiting[d.ID], unnoticed[d.ID])
	}
	return all
}

// waitingByDepartment returns each department's waiting tickets, in order of issue.
func (m Model) waitingByDepartment() map[plan.DepartmentID][]*queue.Ticket {
	s := &m.office.Queue
	departments := make(map[plan.ServiceID]plan.DepartmentID, len(s.Plan.Services))
	for _, service := range s.Plan.Services {
		departments[service.ID] = service.Department
	}
	waiting := make(map[plan.DepartmentID][]*queue.Ticket)
	for i := range s.Tickets { // the excerpt has only live ones
		if t := &s.Tickets[i]; t.Phase == queue.Waiting {
			d := departments[t.Service]
			waiting[d] = append(waiting[d], t)
		}
	}
	return waiting
}

// statusOf computes the status of a department.
func (m Model) statusOf(d plan.Department) departmentStatus {
	return m.newStatus(d, m.office.Queue.Callers(m.now), m.waitingByDepartment()[d.ID], m.unnoticed()[d.ID])
}

// newStatus computes the status of a department from values that [Model.statuses] computes once for
// all of them. It sorts waiting in place.
func (m Model) newStatus(d plan.Department, callers queue.Callers, waiting []*queue.Ticket, isUnnoticed bool) departmentStatus {
	s := &m.office.Queue
	status := departmentStatus{Department: d}
	for i := range s.Plan.Services {
		if service := &s.Plan.Services[i]; service.Department == d.ID {
			status.services = append(status.services, service.ID)
			status.letter = cmp.Or(status.letter, service.Series)
		}
	}

	status.queueFacts = m.queueFactsOf(waiting)
	status.deskFacts = m.deskFactsOf(d.ID)
	status.ticketFacts = m.ticketFactsOf(status.services)
	status.isServed = status.openDesks > 0 || slices.ContainsFunc(status.services, callers.Serve)
	status.isAbsent = m.closedByAbsence(status.services...)
	status.isUnnoticed = isUnnoticed && status.mayCall
	status.idleSince = max(status.lastWorked, m.idleSince(status.services))
	status.breakEnds = breakEnd(&s.Day, status.services, m.now)

	status.state = status.stateAt(m.now, &s.Day)
	return status
}

// queueFacts describes the tickets that wait for a department.
type queueFacts struct {
	waiting []*queue.Ticket // longest wait first
	inTurn  []*queue.Ticket // likewise, without the tickets of services that are stopped with no known end
	longest time.Duration
	isLate  bool // a wait exceeds its service's limit
	mayCall bool // some ticket may be called: the calendar does not close all their services
}

func (m Model) queueFactsOf(waiting []*queue.Ticket) queueFacts {
	s := &m.office.Queue

	// Reference is the moment from which a ticket's wait counts.
	slices.SortStableFunc(waiting, func(a, b *queue.Ticket) int { return cmp.Compare(a.Reference, b.Reference) })
	f := queueFacts{waiting: waiting}
	for _, t := range waiting {
		f.longest = max(f.longest, m.now.Since(t.Reference))
		f.isLate = f.isLate || s.WaitsTooLong(*t, m.now)
		f.mayCall = f.mayCall || !m.isClosedNow(t.Service) || t.IgnoresClosure()
		if !s.IsInterrupted(t.Service) {
			f.inTurn = append(f.inTurn, t)
		}
	}
	return f
}

// deskFacts describes a department's own desks.
type deskFacts struct {
	desks, openDesks int
	hasClerkOnBreak  bool
	lastWorked       queue.Moment // when one of them last handled a ticket
}

func (m Model) deskFactsOf(id plan.DepartmentID) (f deskFacts) {
	s := &m.office.Queue
	for i := range s.Plan.Desks {
		if s.Plan.Desks[i].Department != id {
			continue
		}
		desk, _ := s.Desk(s.Plan.Desks[i].ID)
		f.desks++
		if desk.Open() {
			f.openDesks++
		}
		f.hasClerkOnBreak = f.hasClerkOnBreak || desk.OnBreak()
		f.lastWorked = max(f.lastWorked, m.recent.lastWorked[s.Plan.Desks[i].ID])
	}
	return f
}

// ticketFacts describes what a resident who comes to the kiosk now gets from a department.
type ticketFacts struct {
	stoppedServices int
	issuance        issuance      // how many services the kiosk refuses, and why
	isOffered       bool          // some service issues tickets
	medianWait      time.Duration // the highest median wait among those services
	hasForecast     bool          // wait is known

	// wait is the expected wait of the slowest service. That service stands for the department, since a
	// range over all of them, such as "5–110 minutes", would be useless.
	wait queue.Range
}

func (m Model) ticketFactsOf(services []plan.ServiceID) (f ticketFacts) {
	for _, id := range services {
		if _, stopped := m.office.Queue.Stopped(id, m.now); stopped {
			f.stoppedServices++
		}
		if m.planned.Rests(id) { // it is out of use
			continue
		}

		offer := m.waits.offers[id]
		f.issuance.add(offer)
		if m.waits.isOffered(id) {
			f.isOffered = true
			f.medianWait = max(f.medianWait, m.waits.medians[id])
		}

		isSlowest := offer.Wait.From+offer.Wait.To >= f.wait.From+f.wait.To // by the middles of the ranges
		if m.waits.hasForecast(id) && isSlowest {
			f.hasForecast = true
			f.wait = offer.Wait
		}
	}
	return f
}
