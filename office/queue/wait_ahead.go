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

// Lines counts the people ahead, for one state and one moment. It does the work that the counts share
// only once, so use one Lines for many services or tickets. It is valid until the state changes, and
// is not safe for concurrent use.
type Lines struct {
	state *State
	at    Moment

	// These are filled on demand.
	waiting    []waitingTicket             // the tickets that compete for calls
	shifts     map[plan.DeskID]order.Shift // their lists must not be modified
	takes      []int64                     // see order.Shift.Takes
	aheadOfNew map[newcomer]int
}

// waitingTicket is a waiting ticket that is not held, with what decides whom it delays.
type waitingTicket struct {
	*Ticket
	service       int // index in the plan, or -1
	isReserved    bool
	isInterrupted bool
}

// newcomer is somebody who would take a ticket now.
type newcomer struct {
	service plan.ServiceID
	class   Class
}

// Lines returns the lines of waiting people at a moment. It computes nothing yet.
func (s *State) Lines(at Moment) *Lines {
	return &Lines{state: s, at: at, shifts: make(map[plan.DeskID]order.Shift), aheadOfNew: make(map[newcomer]int)}
}

// Ahead is [Lines.Ahead], for a caller with a single question.
func (s *State) Ahead(id TicketID, at Moment) int { return s.Lines(at).Ahead(id) }

// AheadOfNew is [Lines.AheadOfNew], for a caller with a single question.
func (s *State) AheadOfNew(id plan.ServiceID, class Class, at Moment) int {
	return s.Lines(at).AheadOfNew(id, class)
}

// Ahead returns the number of tickets that would be called before a waiting ticket, at the desks
// that may call it, if nobody else came. It is zero for a ticket that is not waiting.
func (l *Lines) Ahead(id TicketID) int {
	t, _ := l.state.Ticket(id)
	if t.Phase != Waiting {
		return 0
	}
	return l.ahead(&t, l.at)
}

// AheadOfNew returns what [Lines.Ahead] would be for a ticket taken now.
func (l *Lines) AheadOfNew(id plan.ServiceID, class Class) int {
	ahead, known := l.aheadOfNew[newcomer{id, class}]
	if known {
		return ahead
	}

	s := l.state
	at := max(l.at, s.Now) // a window's clock may be a little behind the newest ticket
	newTicket := Ticket{Service: id, No: afterAllNumbers, Class: class, Reference: at}
	if i := s.serviceIndex(id); i >= 0 {
		newTicket.Series = s.Plan.Services[i].Series
	}

	ahead = l.ahead(&newTicket, at)
	l.aheadOfNew[newcomer{id, class}] = ahead
	return ahead
}

// AheadOfAll returns [Lines.Ahead] for every waiting ticket. It simulates each service's calls
// once, where Ahead would do so for every ticket.
func (l *Lines) AheadOfAll() map[TicketID]int {
	s := l.state
	if !s.AtLevel(feature.AheadByCallOrder) {
		return s.aheadOfAllByScore(l.at)
	}

	ahead := make(map[TicketID]int, len(s.live))
	for _, i := range s.live {
		t := &s.Tickets[i]
		if _, known := ahead[t.ID]; known || t.Phase != Waiting {
			continue
		}

		// The calls simulated for one ticket also give the position of every ticket that shares its
		// queue.
		for n, other := range l.upcomingCalls(t, l.at) {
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
func (l *Lines) ahead(t *Ticket, at Moment) int {
	if !l.state.AtLevel(feature.AheadByCallOrder) {
		return l.state.aheadByScore(t, at)
	}
	return max(0, slices.Index(l.upcomingCalls(t, at), t))
}

// waitingTickets returns the waiting tickets that are not held, in order of issue.
func (l *Lines) waitingTickets() []waitingTicket {
	if l.waiting != nil {
		return l.waiting
	}

	s := l.state
	l.waiting = make([]waitingTicket, 0, len(s.live))
	for _, i := range s.live {
		if t := &s.Tickets[i]; t.Phase == Waiting && !t.Held() {
			l.waiting = append(l.waiting, s.asWaiting(t))
		}
	}
	return l.waiting
}

func (s *State) asWaiting(t *Ticket) waitingTicket {
	return waitingTicket{
		Ticket:        t,
		service:       s.serviceIndex(t.Service),
		isReserved:    t.isReservedOrHeld(),
		isInterrupted: s.IsInterrupted(t.Service),
	}
}

// upcomingCalls returns the waiting tickets, including the given one, in the order in which the
// desks that may call the given ticket would call them. Nobody knows which desk will be free first,
// so the desks count as one desk that works as fast as they do together.
func (l *Lines) upcomingCalls(ticket *Ticket, at Moment) []*Ticket {
	s := l.state
	candidate := s.Candidate(ticket)
	shifts := l.shiftsFor(ticket.Service, &candidate, at)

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
	competes := func(other *waitingTicket) bool {
		return other.service >= 0 && (shift.Weights[other.service] != 0 || other.isReserved || shift.MayHelp(other.service))
	}
	add := func(other *Ticket) {
		candidates = append(candidates, forMergedShift(shifts, s.Candidate(other)))
		tickets = append(tickets, other)
	}

	// Interrupted tickets delay nobody else. Their own places are those that they will have on resuming.
	own := s.asWaiting(ticket)
	for _, other := range l.waitingTickets() {
		if competes(&other) && other.ID != ticket.ID && (own.isInterrupted || !other.isInterrupted) {
			add(other.Ticket)
		}
	}

	isCallableWalkIn := ticket.Booked == 0 && candidate.NotBefore <= int64(at)
	if len(shifts) > 1 && s.AtLevel(feature.IdleDeskCallsAtOnce) && isCallableWalkIn && s.hasIdleDesk(shifts, candidates) {
		return []*Ticket{ticket} // the idle desk calls it at once
	}

	if competes(&own) {
		add(ticket)
	}
	if l.takes == nil {
		l.takes = make([]int64, len(s.Plan.Services))
	}
	s.fillVisitMillis(l.takes, candidates)
	shift.Takes = l.takes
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
func (l *Lines) shiftsFor(id plan.ServiceID, candidate *order.Candidate, at Moment) []order.Shift {
	s := l.state
	offering := s.DesksOffering(id)
	owns := func(shift *order.Shift) bool { return shift.Owns(candidate) }

	reserved := candidate.Desk != "" || candidate.Person != ""
	possible := offering
	if reserved {
		possible = s.deskIDs()
	}

	own := l.shiftsWhere(possible, Desk.Open, owns)
	hasSeveralServices := candidate.Also[0] != 0
	if len(own) == 0 && (reserved || hasSeveralServices) { // such a ticket waits for its desk's break to end
		own = l.shiftsWhere(s.deskIDs(), Desk.There, owns)
	}
	if len(own) > 0 {
		return own
	}

	helping := l.shiftsWhere(s.deskIDs(), Desk.Open, func(shift *order.Shift) bool { return shift.MayHelp(candidate.Service) })

	// Before the help has begun, counting the helpers' own queue would show a crowd at a counter
	// where nobody waits.
	helpCounts := !s.AtLevel(feature.OnlyBegunHelpCounts) || s.isStaffed(id, at)
	if len(helping) > 0 && helpCounts {
		return helping
	}

	return l.shiftsWhere(offering, func(Desk) bool { return true }, func(*order.Shift) bool { return true })
}

// deskIDs returns all desks, in plan order.
func (s *State) deskIDs() []plan.DeskID {
	ids := make([]plan.DeskID, len(s.Desks))
	for i := range s.Desks {
		ids[i] = s.Desks[i].ID
	}
	return ids
}

// shiftsWhere returns the shifts of the given desks that pass both tests. deskMatches runs first,
// which saves the cost of building a shift.
func (l *Lines) shiftsWhere(desks []plan.DeskID, deskMatches func(Desk) bool, shiftMatches func(*order.Shift) bool) (shifts []order.Shift) {
	for _, id := range desks {
		if d := l.state.desk(id); d == nil || !deskMatches(*d) {
			continue
		}

		shift, known := l.shifts[id]
		if !known {
			shift = l.state.Shift(id)
			l.shifts[id] = shift
		}
		if shiftMatches(&shift) {
			shifts = append(shifts, shift)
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
	if c.BackFor == "" && c.Desk == "" && c.Person == "" {
		return c
	}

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

// fillVisitMillis completes a value of [order.Shift.Takes] for the candidates. Each of their
// services gets the planned length of a visit divided by the number of open desks.
func (s *State) fillVisitMillis(takes []int64, all []order.Candidate) {
	for i := range all {
		if n := all[i].Service; n >= 0 && takes[n] == 0 {
			service := &s.Plan.Services[n]
			desks, _ := s.countDesks(service.ID)
			takes[n] = minutes(service.Minutes).Milliseconds() / int64(max(1, desks))
		}
	}
}
