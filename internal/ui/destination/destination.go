// Package destination lists the transfer targets that the desk and the manager's window offer for
// a ticket.
package destination

import (
	"strings"

	"okienko/office/plan"
	"okienko/office/queue"
)

// Place is a service, a desk with one of its services, or a person.
type Place struct {
	Service plan.ServiceID
	Desk    plan.DeskID
	Person  plan.PersonID
}

// ID returns a string that identifies the place.
func (p Place) ID() string {
	return strings.Join([]string{string(p.Service), string(p.Desk), string(p.Person)}, "/")
}

// Wheres lists the queue positions in the order offered.
var Wheres = []queue.Where{queue.ByArrival, queue.AtEnd, queue.AtFront}

// Services returns the services, other than the ticket's, that some desk serves today. Those of
// the department near come first.
func Services(s *queue.State, t queue.Ticket, near plan.DepartmentID) []Place {
	var first, then []Place
	for _, v := range s.Plan.Services {
		switch {
		case v.ID == t.Service, !s.Served(v.ID), s.OverToday(v.ID):
		case v.Department == near:
			first = append(first, Place{Service: v.ID})
		default:
			then = append(then, Place{Service: v.ID})
		}
	}
	return append(first, then...)
}

// Desks returns the occupied desks except the given one. Each appears with the ticket's service if
// it offers that, and otherwise once for each of its own services.
func Desks(s *queue.State, t queue.Ticket, but plan.DeskID) []Place {
	var all []Place
	for _, place := range s.Plan.Desks {
		if d, _ := s.Desk(place.ID); !d.Taken() || place.ID == but {
			continue
		}
		services := place.Services
		if place.Offers(t.Service) {
			services = []plan.ServiceID{t.Service}
		}
		for _, id := range services {
			all = append(all, Place{Service: id, Desk: place.ID})
		}
	}
	return all
}

// People returns the people who may serve the ticket, except those matched by the predicate.
func People(s *queue.State, t queue.Ticket, but func(plan.Person) bool) []Place {
	var all []Place
	for _, p := range s.Plan.People {
		if p.MayServe(t.Service) && !but(p) {
			all = append(all, Place{Service: t.Service, Person: p.ID})
		}
	}
	return all
}
