package queue

import (
	"slices"

	"okienko/office/feature"
	"okienko/office/order"
	"okienko/office/plan"
)

// An [order.Shift] is a desk together with its clerk, as package order sees it: a weight for each
// service of the plan, where zero means "not served", and the help that the desk gives to other
// departments. This file builds shifts, and uses them to tell which desk may call what.
//
// Several tests have similar names:
//   - [State.Offers]: the desk has the service in the plan or as a stand-in, whoever sits there.
//   - [State.Serves]: the desk may call the service now, given its clerk's skills and its help.
//   - [Callers.Serve]: some open desk serves the service now.
//   - [State.Served]: some desk could call the service, even if none is staffed now.

// Shift returns the shift of a desk, with the combined service weights of the desk and its clerk.
// While a service's work stands still, as in an outage, its long waits start no help from other
// departments. Shift omits that paused help; see [State.IsHelpPaused].
func (s *State) Shift(id plan.DeskID) order.Shift {
	shift := s.unpausedShift(id)
	for i := range shift.Helps {
		s.pauseHelp(&shift.Helps[i])
	}
	return shift
}

// unpausedShift is Shift as it would be if no stop paused any help.
func (s *State) unpausedShift(id plan.DeskID) order.Shift {
	planned := s.plannedDesk(id)
	desk, _ := s.Desk(id)
	person, isInPlan := s.Plan.Person(plan.PersonID(desk.Who()))
	shift := order.Shift{
		Desk:    string(id),
		Person:  desk.Who(),
		Weights: make([]int64, len(s.Plan.Services)),
		InARow:  max(desk.InARow, s.favouredInARow(planned.Department)),
	}
	if s.AtLevel(feature.PriorityBeforeOverdue) { // priority calls in a row are counted by service, and no longer by department
		shift.InARow = desk.InARow
		shift.Runs = s.runs()
		shift.Helped = desk.Helped
	}

	for _, service := range planned.Services {
		if i := s.serviceIndex(service); i >= 0 && (!isInPlan || person.MayServe(service)) {
			shift.Weights[i] = s.combinePercents(weightPercent(planned.Weights, service), weightPercent(person.Weights, service))
		}
	}

	// A stand-in also serves the absent desk's services, whatever her own list says.
	for _, covered := range s.resolved().covers[id] {
		if !s.Day.isWithin(covered.hours, s.Now) {
			continue
		}
		for _, service := range s.plannedDesk(covered.absent).Services {
			if i := s.serviceIndex(service); i >= 0 && shift.Weights[i] == 0 {
				shift.Weights[i] = defaultWeight
			}
		}
	}

	s.applyFirstWeight(&shift, desk.First)
	shift.Helps = s.helpsFor(planned.Department, person, isInPlan, desk.Helps...)
	return shift
}

// combinePercents multiplies two percentages. Zero means "not served", so from
// feature.SmallSkillShares on, the product of two small percentages is at least 1.
func (s *State) combinePercents(a, b int64) int64 {
	if a > 0 && b > 0 && s.AtLevel(feature.SmallSkillShares) {
		return max(1, a*b/100)
	}
	return a * b / 100
}

// weightPercent returns a service's weight in weights, or 100 if it has none.
func weightPercent(weights []plan.Weight, id plan.ServiceID) int64 {
	for _, w := range weights {
		if w.Service == id {
			return int64(w.Percent)
		}
	}
	return defaultWeight
}

// helpsFor returns the help that a clerk of a department gives, limited to the services that she
// may serve. A clerk who is not in the plan may serve all.
//
// Help comes from the plan, from a manager's order, or from the clerk's own choice for today, which
// is the list chosen. The plan's help applies only after a long wait. The other two kinds apply at
// once, and are marked as Opened.
func (s *State) helpsFor(id plan.DepartmentID, person plan.Person, isInPlan bool, chosen ...plan.DepartmentID) []order.Help {
	all := s.overflowsOf(id) // the departments that the plan or an order names
	for _, other := range chosen {
		if !slices.ContainsFunc(all, func(target plan.Help) bool { return target.Department == other }) {
			all = append(all, plan.Help{Department: other})
		}
	}

	// Ordered help that is limited to some services goes last in the result.
	var helps, limited []order.Help
	for _, target := range all {
		only, isOrdered := s.OrderedHelp(id, target.Department) // only is nil unless the order names services
		isChosen := slices.Contains(chosen, target.Department)
		if only != nil && !isChosen {
			help := s.helpWith(target, only, person, isInPlan)
			help.Opened = true
			limited = append(limited, help)
			// The other services are helped only if the plan says so, and after its wait.
			if own, _ := s.Plan.Department(id); own.MayHelp(target.Department) {
				helps = append(helps, s.helpWith(target, nil /* only */, person, isInPlan))
			}
			continue
		}
		help := s.helpWith(target, nil /* only */, person, isInPlan)
		help.Opened = isOrdered || isChosen
		helps = append(helps, help)
	}
	return append(helps, limited...)
}

// helpWith returns the help with one department, not marked as opened. It covers the services in
// only, or all services of the department if only is nil.
func (s *State) helpWith(h plan.Help, only []plan.ServiceID, person plan.Person, isInPlan bool) order.Help {
	help := order.Help{Weights: make([]int64, len(s.Plan.Services)), After: minutes(h.After).Milliseconds()}
	for i := range s.Plan.Services {
		service := &s.Plan.Services[i]
		isCovered := service.Department == h.Department && (only == nil || slices.Contains(only, service.ID))
		if isCovered && (!isInPlan || person.MayServe(service.ID)) {
			help.Weights[i] = weightPercent(person.Weights, service.ID)
		}
	}
	return help
}

// Serves reports whether a desk currently serves a service, considering the plan, its clerk and
// overflow.
func (s *State) Serves(id plan.DeskID, service plan.ServiceID, at Moment) bool {
	return s.servesIn(s.Shift, id, service, at)
}

// servesIn reports whether the shift that shiftOf returns for a desk may call a service.
func (s *State) servesIn(shiftOf func(plan.DeskID) order.Shift, id plan.DeskID, service plan.ServiceID, at Moment) bool {
	d := s.desk(id)
	choseToHelp := d != nil && d.Helps != nil
	// This quick answer saves the cost of making a shift.
	if !s.Offers(id, service) && !choseToHelp && len(s.overflowsOf(s.plannedDesk(id).Department)) == 0 {
		return false
	}

	shift := shiftOf(id)
	candidate := order.Candidate{Service: s.serviceIndex(service)}

	// Try without the list of waiting tickets first, since it is costly to build. That is enough
	// for the desk's own services and for help that applies regardless of the wait.
	if shift.MayCall(nil, &candidate, int64(at)) {
		return true
	}
	// Only help that opens by itself depends on who is waiting.
	return shift.MayHelp(candidate.Service) && shift.MayCall(s.Candidates(), &candidate, int64(at))
}

// isStaffed reports whether an open desk serves a service. Callers is quicker for many services.
func (s *State) isStaffed(service plan.ServiceID, at Moment) bool {
	for i := range s.Desks {
		if d := &s.Desks[i]; d.Open() && s.Serves(d.ID, service, at) {
			return true
		}
	}
	return false
}

// Callers is the set of desks that are open at one moment. It answers for many services at little
// cost.
type Callers struct {
	state  *State
	at     Moment
	all    []order.Candidate
	shifts []order.Shift
}

// Callers returns the open desks. The result is valid until s changes.
func (s *State) Callers(at Moment) Callers {
	c := Callers{state: s, at: at}

	for _, d := range s.Desks {
		if d.Open() {
			c.shifts = append(c.shifts, s.Shift(d.ID))
		}
	}
	if slices.ContainsFunc(c.shifts, func(shift order.Shift) bool { return len(shift.Helps) > 0 }) {
		c.all = s.Candidates() // only help depends on who waits
	}
	return c
}

// Serve reports whether any of the desks serves a service, directly or as overflow.
func (c Callers) Serve(id plan.ServiceID) bool {
	candidate := order.Candidate{Service: c.state.serviceIndex(id)}
	for i := range c.shifts {
		if c.shifts[i].MayCall(c.all, &candidate, int64(c.at)) {
			return true
		}
	}
	return false
}

// Served reports whether any desk can call tickets of a service, by the plan or by help that staff
// have ordered. It ignores current staffing, since desks may open later.
func (s *State) Served(id plan.ServiceID) bool {
	hasOwnDesk := s.indexes.coversDesks(&s.Plan) && len(s.indexes.offering[id]) > 0 // a quick answer
	if hasOwnDesk || s.Plan.Served(id) {
		return true
	}
	service, _ := s.Plan.Service(id)
	return slices.ContainsFunc(s.Plan.Desks, func(d plan.Desk) bool {
		only, isOrdered := s.OrderedHelp(d.Department, service.Department)
		return isOrdered && (only == nil || slices.Contains(only, id))
	})
}

// mayCall reports whether a desk's clerk may pick a ticket manually.
func (s *State) mayCall(id plan.DeskID, t *Ticket, at Moment) bool {
	shift := s.unpausedShift(id)
	c := s.Candidate(t)
	if t.ForPerson == shift.Person {
		c.Person = t.ForPerson // even if not heard in the hall: staff know where they sent the resident
	}
	return shift.MayCall(s.Candidates(), &c, int64(at))
}

// helpedDepartment returns the ticket's department if the desk calls the ticket only as help for
// that department, and otherwise "".
func (s *State) helpedDepartment(d plan.Desk, t *Ticket) plan.DepartmentID {
	service, _ := s.Plan.Service(t.Service)
	if s.Offers(d.ID, t.Service) || service.Department == d.Department {
		return ""
	}
	return service.Department
}

// Listed reports whether residents see a service's queue. Some desk must serve the service, and if
// it is resting it must still have a live ticket.
func (s *State) Listed(service plan.Service) bool {
	isForService := func(i int) bool { return s.Tickets[i].Service == service.ID }
	return s.Served(service.ID) && (!service.Resting || slices.ContainsFunc(s.live, isForService))
}
