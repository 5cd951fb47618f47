package queue

import "okienko/office/plan"

// planIndexes holds the indexes of the plan's services and desks, which are looked up for every waiting
// ticket and every desk.
type planIndexes struct {
	services map[plan.ServiceID]int
	desks    map[plan.DeskID]int // also into State.Desks

	// offering lists the desks that have each service, in plan order. It describes indexedDesks.
	offering     map[plan.ServiceID][]plan.DeskID
	indexedDesks []plan.Desk
}

func indexPlan(p *plan.Plan) planIndexes {
	indexes := planIndexes{
		services: make(map[plan.ServiceID]int, len(p.Services)),
		desks:    make(map[plan.DeskID]int, len(p.Desks)),

		offering:     make(map[plan.ServiceID][]plan.DeskID, len(p.Services)),
		indexedDesks: p.Desks,
	}
	for i := range p.Services {
		indexes.services[p.Services[i].ID] = i
	}
	for i := range p.Desks {
		desk := &p.Desks[i]
		indexes.desks[desk.ID] = i
		for _, service := range desk.Services {
			list := indexes.offering[service]
			if len(list) == 0 || list[len(list)-1] != desk.ID { // a desk may list a service twice
				indexes.offering[service] = append(list, desk.ID)
			}
		}
	}
	return indexes
}

// coversDesks reports whether the indexes were made from a plan's desks. A plan is replaced and never
// changed, so the same address and length mean the same desks.
func (indexes *planIndexes) coversDesks(p *plan.Plan) bool {
	return len(p.Desks) > 0 && len(p.Desks) == len(indexes.indexedDesks) && &p.Desks[0] == &indexes.indexedDesks[0]
}

// DesksOffering returns the desks for which [State.Offers] is true, in plan order. The caller must
// not modify the result.
func (s *State) DesksOffering(service plan.ServiceID) (desks []plan.DeskID) {
	if s.indexes.coversDesks(&s.Plan) && !s.hasStandIn(service) {
		return s.indexes.offering[service]
	}

	for i := range s.Plan.Desks {
		if id := s.Plan.Desks[i].ID; s.Offers(id, service) {
			desks = append(desks, id)
		}
	}
	return desks
}

// locate returns the index of id in a list of n elements, or -1. idAt returns the ID of an element.
// It checks the hint first and otherwise searches, so it is also right for a state whose plan was
// replaced without a command, as in a preview.
func locate[ID comparable](hints map[ID]int, id ID, n int, idAt func(int) ID) int {
	if i := hints[id]; i < n && idAt(i) == id {
		return i
	}
	for i := range n {
		if idAt(i) == id {
			return i
		}
	}
	return -1
}

// serviceIndex returns a service's index in the plan, or -1.
func (s *State) serviceIndex(id plan.ServiceID) int {
	return locate(s.indexes.services, id, len(s.Plan.Services), func(i int) plan.ServiceID { return s.Plan.Services[i].ID })
}

// plannedDesk returns a desk of the plan, or an empty one.
func (s *State) plannedDesk(id plan.DeskID) *plan.Desk {
	if i := locate(s.indexes.desks, id, len(s.Plan.Desks), func(i int) plan.DeskID { return s.Plan.Desks[i].ID }); i >= 0 {
		return &s.Plan.Desks[i]
	}
	return &plan.Desk{}
}
