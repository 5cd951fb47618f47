package queue

import (
	"slices"

	"okienko/office/plan"
)

// Listed reports whether residents see a service's queue: some desk serves it, and it is offered or still has a ticket.
func (s *State) Listed(service plan.Service) bool {
	return s.Served(service.ID) && (!service.Resting || slices.ContainsFunc(s.live, func(i int) bool { return s.Tickets[i].Service == service.ID }))
}
