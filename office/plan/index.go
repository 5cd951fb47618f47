package plan

import "slices"

// A plan is made of lists. To resolve one service's day, a [Day] searches the lists of all services,
// desks and offers. Doing that for every service takes time that grows with the square of the
// office's size. Code that asks about many services therefore indexes its days first. An index
// changes only the speed, and never a result.

// index finds the parts of a plan that belong to each service.
type index struct {
	plan     *Plan
	services map[ServiceID]*indexedService
}

// indexedService is a service's part of an index. Its lists are in the plan's order.
type indexedService struct {
	settings *Service // nil if only a desk or an offer names the service
	desks    []int    // indexes into Plan.Desks
	offers   []*Offer
}

func newIndex(p *Plan) *index {
	x := &index{plan: p, services: make(map[ServiceID]*indexedService, len(p.Services))}
	add := func(id ServiceID) *indexedService {
		s := x.services[id]
		if s == nil {
			s = new(indexedService)
			x.services[id] = s
		}
		return s
	}

	for i := range p.Services {
		if s := add(p.Services[i].ID); s.settings == nil {
			s.settings = &p.Services[i]
		}
	}
	for i := range p.Desks {
		for _, id := range p.Desks[i].Services {
			s := add(id)
			s.desks = appendUnlessLast(s.desks, i)
		}
	}
	for i := range p.Appointments {
		for _, id := range p.Appointments[i].Services {
			s := add(id)
			s.offers = appendUnlessLast(s.offers, &p.Appointments[i])
		}
	}
	return x
}

// appendUnlessLast keeps an item from being indexed twice if it lists a service twice.
func appendUnlessLast[T comparable](list []T, item T) []T {
	if len(list) > 0 && list[len(list)-1] == item {
		return list
	}
	return append(list, item)
}

// of returns a service's part of the index, which is empty for an unknown service.
func (x *index) of(id ServiceID) indexedService {
	if s := x.services[id]; s != nil {
		return *s
	}
	return indexedService{}
}

// Indexed returns the same days, prepared for questions about many services. The plan must not be
// modified while the result is in use, but Days.Plan may be replaced.
func (all Days) Indexed() Days {
	if all.Plan != nil && all.validIndex() == nil {
		all.index = newIndex(all.Plan)
	}
	return all
}

// validIndex returns the index of the days' present plan, or nil.
func (all Days) validIndex() *index {
	if all.index == nil || all.index.plan != all.Plan {
		return nil
	}
	return all.index
}

// Indexed is like [Days.Indexed], for one day.
func (d Day) Indexed() Day {
	if d.index == nil {
		d.index = newIndex(d.plan)
	}
	return d
}

// settings returns a service of the plan, or nil if it is unknown.
func (d *Day) settings(id ServiceID) *Service {
	if d.index != nil {
		return d.index.of(id).settings
	}

	for i := range d.plan.Services {
		if s := &d.plan.Services[i]; s.ID == id {
			return s
		}
	}
	return nil
}

// ownDesks yields the desks that list a service, in the plan's order.
func (d *Day) ownDesks(id ServiceID) func(yield func(*Desk) bool) {
	desks, x := d.plan.Desks, d.index
	return func(yield func(*Desk) bool) {
		if x != nil {
			for _, i := range x.of(id).desks {
				if !yield(&desks[i]) {
					return
				}
			}
			return
		}

		for i := range desks {
			if slices.Contains(desks[i].Services, id) && !yield(&desks[i]) {
				return
			}
		}
	}
}

// isServed is [Plan.Served], with the help of the index.
func (d *Day) isServed(id ServiceID) bool {
	hasOwnDesk := d.index != nil && len(d.index.of(id).desks) > 0
	return hasOwnDesk || d.plan.Served(id)
}

// CandidateDesks returns, in order, the indexes of the plan's desks that may list any of some
// services. Without an index, these are all desks. Callers must not modify the result.
func (d Day) CandidateDesks(services []ServiceID) (desks []int) {
	if d.index != nil && len(services) == 1 {
		return d.index.of(services[0]).desks
	}

	isCandidate := make([]bool, len(d.plan.Desks))
	if d.index != nil {
		for _, id := range services {
			for _, i := range d.index.of(id).desks {
				isCandidate[i] = true
			}
		}
	}
	for i := range isCandidate {
		if isCandidate[i] || d.index == nil {
			desks = append(desks, i)
		}
	}
	return desks
}

// OffersWith returns the offers that include a service. Unlike [Plan.OffersOf], it neither copies them
// nor fills in their defaults, so callers must not modify the result.
func (d Day) OffersWith(id ServiceID) (offers []*Offer) {
	if d.index != nil {
		return d.index.of(id).offers
	}

	for i := range d.plan.Appointments {
		if offer := &d.plan.Appointments[i]; slices.Contains(offer.Services, id) {
			offers = append(offers, offer)
		}
	}
	return offers
}
