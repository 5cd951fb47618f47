package queue

import (
	"slices"

	"okienko/office/order"
	"okienko/office/plan"
)

// A clerk may choose one of her services to call first (SetDeskToday.First). The choice only raises
// that service's weight in the call order, so her other services are still served, and priority and
// overdue tickets keep their turn.

// firstWeight is the weight of the service that a clerk calls first. Against a service of the
// default weight, three seconds of its wait outweigh 45 minutes.
const firstWeight = 1000 * defaultWeight

// FirstChoicesAt returns the services from which a desk's clerk may choose one to call first. It
// returns nil if she has only one service, or if the office uses the strict order, which ignores
// weights.
func (s *State) FirstChoicesAt(id plan.DeskID) (list []plan.ServiceID) {
	desk, _ := s.Desk(id)
	person, isInPlan := s.Plan.Person(plan.PersonID(desk.Who()))
	for _, service := range s.plannedDesk(id).Services {
		if !isInPlan || person.MayServe(service) {
			list = append(list, service)
		}
	}

	if len(list) < 2 || s.Plan.Rules.Order == plan.Strict {
		return nil
	}
	return list
}

// mayCallFirst reports whether service is a valid value of SetDeskToday.First at a desk. The empty
// value always is.
func (s *State) mayCallFirst(id plan.DeskID, service plan.ServiceID) bool {
	return service == "" || slices.Contains(s.FirstChoicesAt(id), service)
}

// applyFirstWeight gives firstWeight to the service that a shift's clerk calls first, if she has
// chosen one.
func (s *State) applyFirstWeight(shift *order.Shift, first plan.ServiceID) {
	if first == "" {
		return
	}
	if i := s.serviceIndex(first); i >= 0 && shift.Weights[i] > 0 {
		shift.Weights[i] = firstWeight
	}
}

// resetOtherFirstWeights prepares shifts for counting the people ahead in a service. It cancels
// their preference for other services, provided that at least one shift has no such preference.
//
// For example, one clerk calls collections first while her colleague goes on with applications.
// Later collections then delay no applicant, so they are not ahead.
func resetOtherFirstWeights(shifts []order.Shift, service int) {
	putsOtherFirst := func(shift order.Shift) bool {
		first := slices.Index(shift.Weights, firstWeight)
		return first >= 0 && first != service
	}
	anyGoesOn := slices.ContainsFunc(shifts, func(shift order.Shift) bool { return !putsOtherFirst(shift) })
	if !anyGoesOn {
		return
	}

	for i, shift := range shifts {
		if putsOtherFirst(shift) {
			shifts[i].Weights = slices.Clone(shift.Weights) // other counts share the list
			shifts[i].Weights[slices.Index(shift.Weights, firstWeight)] = defaultWeight
		}
	}
}
