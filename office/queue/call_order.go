package queue

import (
	"slices"
	"time"

	"okienko/office/feature"
	"okienko/office/order"
	"okienko/office/plan"
)

// Package order decides which ticket a desk calls next, and works on plain values. This file
// converts tickets and the plan's rules into those values, and call_shift.go does the same for
// desks. A ticket becomes an [order.Candidate], and a desk with its clerk an [order.Shift]. Both
// name a service by its index in the plan.

// Reason records why a ticket was called, so that overtaking can be explained.
type Reason struct {
	Rail       order.Rail `json:"rail"`                  // the rule that chose the ticket
	Score      int64      `json:"score"`                 // the ticket's score in the call order
	PassedOver []TicketID `json:"passed_over,omitempty"` // waited longer but were not called

	Helping plan.DepartmentID `json:"helping,omitempty"` // the ticket's department, if called as overflow
}

// Candidates returns the waiting tickets for package order, in order of issue and identified by
// their index in Tickets. Tickets that are held for offline calling are omitted.
func (s *State) Candidates() []order.Candidate {
	list := make([]order.Candidate, 0, len(s.live))
	for _, i := range s.live {
		if t := &s.Tickets[i]; t.Phase == Waiting && !t.Held() {
			c := s.Candidate(t)
			c.Ticket = i
			list = append(list, c)
		}
	}
	return list
}

// Candidate converts a ticket in any phase for package order.
func (s *State) Candidate(ticket *Ticket) order.Candidate {
	service := s.serviceIndex(ticket.Service)
	candidate := order.Candidate{
		Service:     service,
		Class:       s.classInOrder(ticket).order(),
		Series:      ticket.Series,
		No:          ticket.No,
		Reference:   int64(ticket.Reference),
		LongestWait: s.longestWait(service),
		NotBefore:   int64(s.offeredAgain(ticket)),
		Back:        ticket.BackFirst,
		Sent:        ticket.SentFirst,
	}
	candidate.Late = ticket.SentFirst && s.YieldsToPunctual(ticket)

	// A ticket may be reserved for a desk (ForDesk) or a clerk (ForPerson), or go first only with
	// one clerk (BackFor). Without any of these, only its appointment can limit the desks that may
	// call it.
	if ticket.ForDesk == "" && ticket.ForPerson == "" && ticket.BackFor == "" {
		if ticket.Scope.limitsDesks() {
			s.limitToScope(&candidate, ticket)
		}
		return candidate
	}

	// A reservation applies only while its desk or person is calling, or while the ticket is kept
	// for their break; otherwise the ticket could wait for ever.
	if desk := s.desk(ticket.ForDesk); desk != nil && s.callsFrom(desk, ticket.Service) {
		candidate.Desk = string(ticket.ForDesk)
	}
	if s.callsFor(ticket.ForPerson, ticket.Service) {
		candidate.Person = ticket.ForPerson
		if desk := s.desk(ticket.ForDesk); desk != nil && desk.Who() != ticket.ForPerson && s.AtLevel(feature.TicketsFollowClerk) {
			candidate.Desk = "" // the person is at another desk
		}
	}
	if s.callsFor(ticket.BackFor, ticket.Service) {
		candidate.BackFor = ticket.BackFor
	}
	if desk, isKept := s.KeptFor(ticket); isKept {
		candidate.Desk = string(desk.ID)
		candidate.Person = ticket.ForPerson
		candidate.BackFor = ticket.BackFor
	}
	return candidate
}

// YieldsToPunctual reports whether a ticket, even if it is put first, still lets due appointments
// pass. That is true of a resident who came too late for her own appointment, until her first
// visit.
func (s *State) YieldsToPunctual(t *Ticket) bool {
	cameTooLate := t.Booked != 0 && t.Issued > s.LastCheckIn(t.Booked)
	return cameTooLate && t.Class == Ordinary && t.awaitsFirstVisit() && s.AtLevel(feature.LatecomersYield)
}

// isCalling reports whether a desk is calling tickets. Before level 2, desks on a break count too.
func (s *State) isCalling(d *Desk) bool {
	if s.AtLevel(feature.OnlyOpenDesksCall) {
		return d.Open()
	}
	return d.Taken()
}

// callsFrom reports whether a desk is calling tickets. From level 2 on, its calls must also reach
// the service's residents.
func (s *State) callsFrom(d *Desk, id plan.ServiceID) bool {
	if !s.isCalling(d) {
		return false
	}
	return !s.AtLevel(feature.OnlyOpenDesksCall) || s.reaches(d, id)
}

// reaches reports whether a desk announces its calls in the halls where a service's residents wait,
// or stands in for a desk of the service.
func (s *State) reaches(d *Desk, id plan.ServiceID) bool {
	return s.Plan.HeardFrom(d.ID, id) || s.StandsIn(d.ID, id)
}

// callsFor reports whether a person is at a desk that satisfies callsFrom.
func (s *State) callsFor(person string, id plan.ServiceID) bool {
	if person == "" {
		return false
	}
	for i := range s.Desks {
		if d := &s.Desks[i]; d.Who() == person && s.callsFrom(d, id) {
			return true
		}
	}
	return false
}

// order converts the class for package order.
func (c Class) order() order.Class {
	switch c {
	case Preferential:
		return order.Preferential
	case Booked:
		return order.Booked
	}
	return order.Ordinary
}

// LongestWait returns a service's longest acceptable wait, in milliseconds.
func (s *State) LongestWait(id plan.ServiceID) int64 { return s.longestWait(s.serviceIndex(id)) }

// longestWait is LongestWait for a result of serviceIndex.
func (s *State) longestWait(service int) int64 {
	limit := s.Plan.Rules.LongestWait
	if service >= 0 && s.Plan.Services[service].LongestWait > 0 {
		limit = s.Plan.Services[service].LongestWait
	}
	return minutes(limit).Milliseconds()
}

// WaitsTooLong reports whether a ticket, assumed to be waiting, has exceeded the longest
// acceptable wait.
func (s *State) WaitsTooLong(t Ticket, at Moment) bool {
	c := s.Candidate(&t)
	return c.WaitsTooLong(int64(at)) && !s.Day.Of(t.Service).BeforeOpening().Has(at)
}

// OrderRules converts the plan's rules for package order.
func (s *State) OrderRules() order.Rules {
	r := s.Plan.Rules
	return order.Rules{
		Booked:       int64(r.WeightBooked),
		Preferential: int64(r.WeightPreferential),
		InARow:       r.FavouredInARow,
		Strict:       r.Order == plan.Strict,
		BeforeHour:   !s.AtLevel(feature.AppointmentsWaitForTheirTime),
		Crowd:        s.AtLevel(feature.PriorityBeforeOverdue),
		Lead:         appointmentLead.Milliseconds(),
		EarlyYields:  s.AtLevel(feature.EarlyCheckIn),
	}
}

// appointmentLead is how long before its time an appointment has priority. A desk is seldom free on
// the minute, so without it every appointment on a busy day would start late.
const appointmentLead = 10 * time.Minute

// pickNext returns the ticket that a desk would call next, or nil, and the reason for the choice.
// paused is the ticket, if any, that will be offered first once its pause after a no-show, or the
// break of its service, is over.
func (s *State) pickNext(desk plan.Desk, at Moment) (next *Ticket, why Reason, paused *Ticket) {
	candidates := s.uninterruptedCandidates()
	shift := s.Shift(desk.ID)
	rules := s.OrderRules()
	s.delayDuringBreaks(candidates, at)

	choice := order.Choose(candidates, &shift, &rules, int64(at))
	if choice.Paused >= 0 {
		paused = &s.Tickets[candidates[choice.Paused].Ticket]
	}
	if choice.Index < 0 {
		return nil, Reason{}, paused
	}

	i := candidates[choice.Index].Ticket
	why = Reason{Rail: choice.Rail, Score: choice.Score, PassedOver: s.passedOver(candidates, &shift, i, at)}
	why.Helping = s.helpedDepartment(desk, &s.Tickets[i])
	return &s.Tickets[i], why, paused
}

// defaultWeight is the weight of a service that has none of its own, in percent.
const defaultWeight = 100

// manualReason returns the Reason for a manually picked ticket.
func (s *State) manualReason(t *Ticket, d *Desk, at Moment) Reason {
	shift := s.Shift(d.ID)
	rules := s.OrderRules()
	c := s.Candidate(t)
	planned, _ := s.Plan.Desk(d.ID)
	return Reason{
		Rail:       order.ByHand,
		Score:      rules.Score(&c, defaultWeight, int64(at)),
		PassedOver: s.passedOver(s.uninterruptedCandidates(), &shift, s.byID[t.ID], at),
		Helping:    s.helpedDepartment(planned, t),
	}
}

// passedOver returns the tickets that the shift could have called, and that have waited longer than
// the called ticket. called is an index into s.Tickets.
func (s *State) passedOver(all []order.Candidate, shift *order.Shift, called int, at Moment) []TicketID {
	var over []TicketID
	for _, i := range order.PassedOver(all, shift, called, int64(s.Tickets[called].Reference), int64(at)) {
		over = append(over, s.Tickets[i].ID)
	}
	return over
}

// InOrder returns the waiting tickets that a desk may call: the one that CallNext would call, then
// the rest as they would follow. Recently absent tickets come last. The tickets of interrupted
// services are left out; see [State.InterruptedAt].
func (s *State) InOrder(id plan.DeskID, at Moment) []Ticket {
	return s.inOrder(s.uninterruptedCandidates(), id, at)
}

// inOrder is InOrder for the given candidates.
func (s *State) inOrder(all []order.Candidate, id plan.DeskID, at Moment) []Ticket {
	shift := s.Shift(id)
	rules := s.OrderRules()
	shift.Takes = make([]int64, len(s.Plan.Services))
	s.fillVisitMillis(shift.Takes, all)

	line := order.Line(all, &shift, &rules, int64(at))
	list := slices.Grow([]Ticket(nil), len(line))
	for _, i := range line {
		list = append(list, s.Tickets[all[i].Ticket])
	}
	return list
}

// Next returns the ticket that [CallNext] would call, so that the clerk can see the resident's
// needs first. It returns false if no ticket can be called.
func (s *State) Next(id plan.DeskID, at Moment) (Ticket, bool) {
	d, ok := s.Plan.Desk(id)
	if !ok {
		return Ticket{}, false
	}
	next, _, _ := s.pickNext(d, at)
	if next == nil {
		return Ticket{}, false
	}
	return *next, true
}
