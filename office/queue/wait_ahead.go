package queue

import (
	"slices"

	"okienko/office/feature"
	"okienko/office/order"
	"okienko/office/plan"
)

// Residents are told how many people are ahead of them. Priority turns cannot be expressed as a
// sort key, so the count comes from simulating the next calls. The desks that may call a ticket are
// merged into one [order.Shift] (a desk with its clerk, as package order sees it), which then calls
// the waiting tickets one by one. Package order sees each ticket as an [order.Candidate].
//
// The count is of tickets, so a family counts once. A ticket is "reserved" if it waits for a
// certain desk or clerk, and "held" while a machine may be calling it offline ([Ticket.Held]). A
// desk "helps" with a service of another department; see service_overflow.go.

// Ahead returns the number of tickets that would be called before a waiting ticket, at the desks
// that may call it, if nobody else came. It is zero for a ticket that is not waiting.
func (s *State) Ahead(id TicketID, at Moment) int {
	t, _ := s.Ticket(id)
	if t.Phase != Waiting {
		return 0
	}
	return s.ahead(&t, at)
}

// AheadOfNew returns what [State.Ahead] would be for a ticket taken now.
func (s *State) AheadOfNew(id plan.ServiceID, class Class, at Moment) int {
	service, _ := s.Plan.Service(id)
	at = max(at, s.Now) // a window's clock may be a little behind the newest ticket
	newTicket := Ticket{Service: id, Series: service.Series, No: afterAllNumbers, Class: class, Reference: at}
	return s.ahead(&newTicket, at)
}

// AheadOfAll returns [State.Ahead] for every waiting ticket. It simulates each service's calls
// once, where Ahead would do so for every ticket.
func (s *State) AheadOfAll(at Moment) map[TicketID]int {
	if !s.AtLevel(feature.AheadByCallOrder) {
		return s.aheadOfAllByScore(at)
	}

	ahead := make(map[TicketID]int, len(s.live))
	for _, i := range s.live {
		t := &s.Tickets[i]
		if _, known := ahead[t.ID]; known || t.Phase != Waiting {
			continue
		}

		// The calls simulated for one ticket also give the position of every ticket that shares its
		// queue.
		for n, other := range s.upcomingCalls(t, at) {
			sharesQueue := other.Service == t.Service && !t.isReservedOrHeld() && !other.isReservedOrHeld()
			if other == t || sharesQueue {
				ahead[other.ID] = n
			}
		}
	}
	return ahead
}

// isReservedOrHeld reports whether the ticket is reserved for a desk or person, or held by a
// machine that calls offline. Its turn may then differ from that of the other tickets of its
// service.
func (t *Ticket) isReservedOrHeld() bool {
	return t.ForDesk != "" || t.ForPerson != "" || t.Held() || t.Scope.limitsDesks()
}

// ahead is Ahead for a ticket that need not be in the state yet.
func (s *State) ahead(t *Ticket, at Moment) int {
	if !s.AtLevel(feature.AheadByCallOrder) {
		return s.aheadByScore(t, at)
	}
	return max(0, slices.Index(s.upcomingCalls(t, at), t))
}

// upcomingCalls returns the waiting tickets, including the given one, in the order in which the
// desks that may call the given ticket would call them. Nobody knows which desk will be free first,
// so the desks count as one desk that works as fast as they do together.
func (s *State) upcomingCalls(ticket *Ticket, at Moment) []*Ticket {
	candidate := s.Candidate(ticket)
	shifts := s.shiftsFor(ticket.Service, &candidate, at)

	// One clerk's choice to call another service first does not delay this ticket, as long as a
	// colleague has made no such choice.
	resetOtherFirstWeights(shifts, candidate.Service)
	shift := mergeShifts(shifts, len(s.Plan.Services))

	// A shift has a weight for each service, by its index in the plan, and zero means "not served".
	// A candidate's Service is that index, or -1 if the plan lacks the service.
	isUnserved := candidate.Service >= 0 && shift.Weights[candidate.Service] == 0 && !shift.MayHelp(candidate.Service)
	isReserved := candidate.Desk != "" || candidate.Person != ""
	if isUnserved && !isReserved {
		shift.Weights[candidate.Service] = defaultWeight // no desk serves it now, but one will have to
	}

	// Collect the other tickets that compete for these desks. The two lists have the same order.
	var candidates []order.Candidate
	var tickets []*Ticket
	add := func(other *Ticket) {
		service := s.serviceIndex(other.Service)
		if service < 0 {
			return
		}
		isForOtherDesks := shift.Weights[service] == 0 && !shift.MayHelp(service)
		if isForOtherDesks && !other.isReservedOrHeld() {
			return
		}
		candidates = append(candidates, forMergedShift(shifts, s.Candidate(other)))
		tickets = append(tickets, other)
	}

	// Interrupted tickets delay nobody else. Their own places are those that they will have on resuming.
	isInterrupted := s.IsInterrupted(ticket.Service)
	for _, i := range s.live {
		other := &s.Tickets[i]
		competes := other.Phase == Waiting && !other.Held() && other.ID != ticket.ID
		if competes && (isInterrupted || !s.IsInterrupted(other.Service)) {
			add(other)
		}
	}

	isCallableWalkIn := ticket.Booked == 0 && candidate.NotBefore <= int64(at)
	if len(shifts) > 1 && s.AtLevel(feature.IdleDeskCallsAtOnce) && isCallableWalkIn && s.hasIdleDesk(shifts, candidates) {
		return []*Ticket{ticket} // the idle desk calls it at once
	}

	add(ticket)
	shift.Takes = s.visitMillis(candidates)
	rules := s.OrderRules()

	calls := make([]*Ticket, 0, len(candidates))
	for _, i := range order.Calls(candidates, &shift, &rules, int64(at)) {
		calls = append(calls, tickets[i])
	}
	return calls
}

// hasIdleDesk reports whether the desk of one of the shifts is free and would call none of the
// other waiting tickets. The queues of its colleagues then delay nobody whom it can call.
func (s *State) hasIdleDesk(shifts []order.Shift, others []order.Candidate) bool {
	return slices.ContainsFunc(shifts, func(shift order.Shift) bool {
		d := s.desk(plan.DeskID(shift.Desk))
		return d.Open() && d.Ticket == "" && !slices.ContainsFunc(others, func(c order.Candidate) bool {
			// The last test finds a ticket that is reserved for any of these desks; see forMergedShift.
			return shift.Weights[c.Service] > 0 || shift.MayHelp(c.Service) || c.Desk == mergedShiftID
		})
	})
}

// shiftsFor returns the shifts that could call a ticket: the open desks that serve it directly, or
// else the open desks that help with it, or else all desks that offer its service.
func (s *State) shiftsFor(id plan.ServiceID, candidate *order.Candidate, at Moment) []order.Shift {
	reserved := candidate.Desk != "" || candidate.Person != ""
	own := s.shiftsWhere(
		func(d *Desk) bool { return d.Open() && (reserved || s.Offers(d.ID, id)) },
		func(shift *order.Shift) bool { return shift.Owns(candidate) },
	)
	hasSeveralServices := candidate.Also[0] != 0
	if len(own) == 0 && (reserved || hasSeveralServices) { // such a ticket waits for its desk's break to end
		own = s.shiftsWhere(func(d *Desk) bool { return d.There() }, func(shift *order.Shift) bool { return shift.Owns(candidate) })
	}
	if len(own) > 0 {
		return own
	}

	helping := s.shiftsWhere(func(d *Desk) bool { return d.Open() }, func(shift *order.Shift) bool { return shift.MayHelp(candidate.Service) })

	// Before the help has begun, counting the helpers' own queue would show a crowd at a counter
	// where nobody waits.
	helpCounts := !s.AtLevel(feature.OnlyBegunHelpCounts) || s.isStaffed(id, at)
	if len(helping) > 0 && helpCounts {
		return helping
	}

	return s.shiftsWhere(func(d *Desk) bool { return s.Offers(d.ID, id) }, func(*order.Shift) bool { return true })
}

// shiftsWhere returns the shifts that pass both tests. deskMatches runs first, which saves the cost
// of building a shift.
func (s *State) shiftsWhere(deskMatches func(*Desk) bool, shiftMatches func(*order.Shift) bool) (shifts []order.Shift) {
	for i := range s.Desks {
		if d := &s.Desks[i]; deskMatches(d) {
			if shift := s.Shift(d.ID); shiftMatches(&shift) {
				shifts = append(shifts, shift)
			}
		}
	}
	return shifts
}

// mergedShiftID is the desk and person of a merged shift. No real desk or person has this name.
const mergedShiftID = "\x00"

// mergeShifts returns a shift that calls whatever any of the given shifts calls. services is the
// number of services in the plan.
func mergeShifts(shifts []order.Shift, services int) order.Shift {
	merged := order.Shift{
		Desk:    mergedShiftID,
		Person:  mergedShiftID,
		Weights: make([]int64, services),
		Helped:  true, // stays true only if the last call of every shift was for another department
	}
	for _, shift := range shifts {
		for service, weight := range shift.Weights {
			merged.Weights[service] = max(merged.Weights[service], weight)
		}
		merged.Helps = append(merged.Helps, shift.Helps...)
		merged.InARow = max(merged.InARow, shift.InARow)
		merged.Runs = shift.Runs // the same in every shift
		merged.Helped = merged.Helped && shift.Helped
	}

	if len(shifts) > 1 {
		merged.InARow = 0 // one desk's run does not bind the others
	}
	return merged
}

// forMergedShift returns the candidate with any reservation for one of the shifts transferred to
// their merged shift.
func forMergedShift(shifts []order.Shift, c order.Candidate) order.Candidate {
	for i := range shifts {
		shift := &shifts[i]
		if c.BackFor != "" && c.BackFor == shift.Person {
			c.BackFor = mergedShiftID
		}
		if (c.Desk != "" || c.Person != "") && shift.Owns(&c) {
			c.Desk = mergedShiftID
			c.Person = ""
		}
	}
	return c
}

// visitMillis returns the value of [order.Shift.Takes] for the candidates: for each of their
// services, the planned length of a visit divided by the number of open desks.
func (s *State) visitMillis(all []order.Candidate) []int64 {
	takes := make([]int64, len(s.Plan.Services))
	for i := range all {
		if n := all[i].Service; n >= 0 && takes[n] == 0 {
			service := &s.Plan.Services[n]
			desks, _ := s.countDesks(service.ID)
			takes[n] = minutes(service.Minutes).Milliseconds() / int64(max(1, desks))
		}
	}
	return takes
}
