package queue

import (
	"okienko/office/feature"
	"okienko/office/plan"
)

// A transfer ends a ticket's current [Leg] (its stay with one service) and starts another, for which
// the ticket waits again under the same number. With Back, the ticket returns to the sending clerk
// after that visit. Such returns nest, so Ticket.Returns is a stack.
//
// Three similar tests check a destination. [State.Served] asks whether any desk can call a service,
// staffed or not. [State.Offers] asks whether one desk has the service, as its own or as a stand-in.
// [State.Serves] also considers that desk's clerk, and its help for other departments.

// Where is the queue position of a transferred or requeued ticket.
type Where string

// The queue positions.
const (
	AtFront   Where = "first"   // before all others
	ByArrival Where = "arrival" // as if they had waited there from the beginning
	AtEnd     Where = "last"    // as if they had come now
)

// Sent is the destination of a transfer.
type Sent struct {
	Service plan.ServiceID `json:"service"`
	Desk    plan.DeskID    `json:"desk,omitempty"`   // CallNext offers it only at this desk
	Person  string         `json:"person,omitempty"` // CallNext offers it only to this person
	Where   Where          `json:"where,omitempty"`
	Back    bool           `json:"back,omitempty"` // returns to the sender afterwards
}

// Return is where a ticket goes back to when its present leg is finished.
type Return struct {
	Service plan.ServiceID `json:"service"`
	Person  string         `json:"person"` // who transferred it
}

// TransferTicket sends a ticket to another service, desk or person. The ticket must be waiting, or
// being served at the sender's desk. From [feature.AssumedArrival] on, it may also be merely called
// there.
type TransferTicket struct {
	Desk     plan.DeskID    `json:"desk,omitempty"` // the sender's desk, if any
	Ticket   TicketID       `json:"ticket"`
	Service  plan.ServiceID `json:"service,omitempty"` // default: unchanged
	ToDesk   plan.DeskID    `json:"to_desk,omitempty"`
	ToPerson string         `json:"to_person,omitempty"`
	Where    Where          `json:"where,omitempty"` // default: ByArrival
	Note     Sealed         `json:"note,omitempty"`
	Back     bool           `json:"back,omitempty"` // return to the sending clerk afterwards
}

// TicketTransferred reports that a ticket was transferred and is waiting.
type TicketTransferred struct {
	Ticket TicketID    `json:"ticket"`
	Number string      `json:"number"`
	Desk   plan.DeskID `json:"desk,omitempty"`
	To     Sent        `json:"to"`
}

// TicketSentBack reports that a visit ended and the ticket is waiting again for the clerk who
// transferred it.
type TicketSentBack struct {
	Ticket TicketID    `json:"ticket"`
	Number string      `json:"number"`
	Desk   plan.DeskID `json:"desk"`
	To     Return      `json:"to"`
}

// Kind names the command in the log.
func (TransferTicket) Kind() string { return "transfer_ticket" }

// Kind names the event in stored answers.
func (TicketTransferred) Kind() string { return "ticket_transferred" }

// Kind names the event in stored answers.
func (TicketSentBack) Kind() string { return "ticket_sent_back" }

func (c TransferTicket) apply(s *State, at Moment) ([]Event, *Refusal) {
	desk, refusal := s.senderDesk(c.Desk)
	if refusal != nil {
		return nil, refusal
	}
	ticket, refusal := s.transferableTicket(c.Ticket, desk)
	if refusal != nil {
		return nil, refusal
	}

	to := c.destination(ticket)
	if refusal := s.checkDestination(ticket, to, desk); refusal != nil {
		return nil, refusal
	}
	if refusal := ticket.checkNote(c.Note); refusal != nil {
		return nil, refusal
	}

	entry := s.historyEntry(desk, at, TicketTransferred{})
	entry.To = &to
	entry.FromCall = ticket.Phase == Called
	back := Return{Service: ticket.Service} // read before send changes the service
	if refusal := s.undoableTransition("transfer", desk, ticket, Waiting, entry); refusal != nil {
		return nil, refusal
	}

	desk.release(ticket)
	ticket.addNote(c.Note, entry)
	ticket.send(to, at)
	s.keepForBreak(ticket, at)
	if to.Back {
		back.Person = desk.Who()
		// The limited capacity makes append copy the list, which the undo record shares.
		ticket.Returns = append(ticket.Returns[:len(ticket.Returns):len(ticket.Returns)], back)
	}
	return []Event{TicketTransferred{Ticket: ticket.ID, Number: ticket.Number(), Desk: c.Desk, To: to}}, nil
}

// destination returns the destination with defaults filled in.
func (c TransferTicket) destination(t *Ticket) Sent {
	to := Sent{Service: c.Service, Desk: c.ToDesk, Person: c.ToPerson, Where: c.Where, Back: c.Back}
	if to.Service == "" {
		to.Service = t.Service
	}
	if to.Where == "" {
		to.Where = ByArrival
	}
	return to
}

// transferableTicket returns a ticket if it is waiting or being served at the given desk, or else a
// refusal.
func (s *State) transferableTicket(id TicketID, desk *Desk) (*Ticket, *Refusal) {
	ticket := s.ticket(id)
	isAtOwnDesk := desk != nil && desk.Ticket == id
	if ticket != nil && ticket.InHand() && isAtOwnDesk {
		if ticket.Phase == Called && !s.AtLevel(feature.AssumedArrival) {
			return nil, ticket.wrongPhase()
		}
		return ticket, nil
	}

	ticket, refusal := s.unheldTicket(id)
	if refusal == nil && ticket.Phase != Waiting {
		return nil, ticket.wrongPhase()
	}
	return ticket, refusal
}

// checkDestination refuses to send a ticket where nobody would call it.
func (s *State) checkDestination(ticket *Ticket, to Sent, from *Desk) *Refusal {
	_, known := s.Plan.Service(to.Service)
	switch {
	case !known:
		return refuse(UnknownService, "service", string(to.Service))
	case s.AtLevel(feature.UnservedServices) && (!s.Served(to.Service) || s.OverToday(to.Service)):
		return refuse(NoDesk, "service", string(to.Service))
	case ticket.alreadyWaitsAt(to):
		return refuse(WrongRequest, "field", "service")
	case to.Where != AtFront && to.Where != ByArrival && to.Where != AtEnd:
		return refuse(WrongRequest, "field", "where")
	case to.Back && (from == nil || len(ticket.Returns) >= maxReturns):
		return refuse(WrongRequest, "field", "back")
	}
	if refusal := s.checkDesk(to); refusal != nil {
		return refusal
	}
	return s.checkPerson(to)
}

// OverToday reports whether a ticket sent to a service would never be called. That is so if an
// absence has closed the service. It is also so if its hours are over, its clerks have left or are
// away, and it keeps no queue overnight.
func (s *State) OverToday(id plan.ServiceID) bool {
	if s.ClosedByAbsence(id) {
		return true
	}

	service, _ := s.Plan.Service(id)
	if _, closes := s.HoursOf(id); s.Now < closes || service.Overnight {
		return false
	}
	for _, d := range s.Desks {
		if d.Taken() && !d.Away && s.Serves(d.ID, id, s.Now) {
			return false
		}
	}
	return true
}

// alreadyWaitsAt reports whether sending a ticket would change nothing.
func (t *Ticket) alreadyWaitsAt(to Sent) bool {
	return t.Phase == Waiting && to == Sent{Service: t.Service, Desk: t.ForDesk, Person: t.ForPerson, Where: ByArrival}
}

// checkDesk refuses a recipient desk that is not in the plan or does not offer the service.
func (s *State) checkDesk(to Sent) *Refusal {
	planned, known := s.Plan.Desk(to.Desk)
	switch {
	case to.Desk == "":
		return nil
	case !known:
		return refuse(UnknownDesk, "desk", string(to.Desk))
	case !s.Offers(to.Desk, to.Service):
		return refuse(NotServedThere, "desk", decimal(planned.Number))
	}
	return nil
}

// checkPerson refuses a recipient who is not in the plan or may not serve the service. If the plan
// lists no people, any name is accepted.
func (s *State) checkPerson(to Sent) *Refusal {
	if to.Person == "" || len(s.Plan.People) == 0 && len(to.Person) <= maxStringBytes {
		return nil
	}
	p, known := s.Plan.Person(plan.PersonID(to.Person))
	switch {
	case !known:
		return refuse(UnknownPerson, "person", to.Person)
	case !s.MayServe(p, to.Service):
		return refuse(NotServedBy, "person", p.Name)
	}
	return nil
}

// maxReturns limits the pending returns of one ticket.
const maxReturns = 9

// send starts the ticket's next leg at its destination. The wait counts from Ticket.Reference, so
// carrying that time over gives the position ByArrival.
func (t *Ticket) send(to Sent, at Moment) {
	reference := t.nextLegReference()
	t.startLeg(to.Service, LegTransferred, at)
	t.ForDesk = to.Desk
	t.ForPerson = to.Person
	t.SentFirst = to.Where == AtFront
	t.Reference = reference
	if to.Where == AtEnd {
		t.Reference = at
	}
}

// sendBack starts a leg with the clerk who transferred the ticket.
func (t *Ticket) sendBack(to Return, at Moment) {
	reference := t.nextLegReference()
	t.startLeg(to.Service, LegFinished, at)
	t.Reference = reference
	t.BackFirst = true
	t.BackFor = to.Person
	t.ForPerson = to.Person

	t.Returns = t.Returns[:len(t.Returns)-1]
	if len(t.Returns) == 0 {
		t.Returns = nil
	}
}

// GoesBackTo returns where a ticket would go if its visit were finished now, or false if it would end.
func (s *State) GoesBackTo(t Ticket) (Return, bool) { return s.returnTarget(&t) }

// returnTarget returns where a ticket goes when its current leg finishes. It returns false if no
// return is pending, the service is no longer in the plan, or nobody would call the ticket there
// today.
func (s *State) returnTarget(t *Ticket) (Return, bool) {
	if len(t.Returns) == 0 {
		return Return{}, false
	}
	to := t.Returns[len(t.Returns)-1]
	_, known := s.Plan.Service(to.Service)
	if s.AtLevel(feature.UnservedServices) && (!s.Served(to.Service) || s.OverToday(to.Service)) {
		return to, false
	}
	return to, known
}

// release clears the desk's current ticket if it is t.
func (d *Desk) release(t *Ticket) {
	if d != nil && d.Ticket == t.ID {
		d.Ticket = ""
	}
}
