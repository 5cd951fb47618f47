// Package destination lists the transfer targets that the desk and the manager's window offer for
// a ticket.
package destination

import (
	"strings"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Target is a service, a desk with one of its services, or a person.
type Target struct {
	Service plan.ServiceID
	Desk    plan.DeskID
	Person  plan.PersonID
}

// ID returns a string that identifies the target.
func (p Target) ID() string {
	return strings.Join([]string{string(p.Service), string(p.Desk), string(p.Person)}, "/")
}

// QueuePositions lists where in the new queue a transferred ticket can be put, in the order offered.
var QueuePositions = []queue.Where{queue.AtFront, queue.ByArrival, queue.AtEnd}

// Services returns the services, other than the ticket's, that some desk serves today. The services
// of ownDepartment come first.
func Services(s *queue.State, t queue.Ticket, ownDepartment plan.DepartmentID) []Target {
	var first, others []Target
	for _, service := range s.Plan.Services {
		switch {
		case service.ID == t.Service, !s.Served(service.ID), s.OverToday(service.ID): // not offered
		case service.Department == ownDepartment:
			first = append(first, Target{Service: service.ID})
		default:
			others = append(others, Target{Service: service.ID})
		}
	}
	return append(first, others...)
}

// Desks returns the occupied desks except the given one. Each appears with the ticket's service if
// it offers that, and otherwise once for each of its own services.
func Desks(s *queue.State, t queue.Ticket, except plan.DeskID) []Target {
	var all []Target
	for _, desk := range s.Plan.Desks {
		if state, _ := s.Desk(desk.ID); !state.Taken() || desk.ID == except {
			continue
		}

		desk, _ = s.DeskNow(desk.ID) // adds the services for which it stands in at present
		services := desk.Services
		if desk.Offers(t.Service) {
			services = []plan.ServiceID{t.Service}
		}
		for _, id := range services {
			all = append(all, Target{Service: id, Desk: desk.ID})
		}
	}
	return all
}

// People returns the people who may serve the ticket, without anybody for whom except returns true.
func People(s *queue.State, t queue.Ticket, except func(plan.Person) bool) []Target {
	today, _ := calendar.ParseDate(s.Day.Date) // a ticket is transferred only during a business day
	var all []Target
	for _, p := range s.Plan.Staff(today) {
		if s.MayServe(p, t.Service) && !except(p) {
			all = append(all, Target{Service: t.Service, Person: p.ID})
		}
	}
	return all
}
