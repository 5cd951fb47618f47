package queue

import (
	"okienko/office/feature"
	"okienko/office/plan"
)

// This file issues tickets, and decides whether a service offers them now. Tickets for the public
// are subject to the kiosk's limits: hours, stops (see [Stop]) and daily quotas. Tickets that staff
// issue, and appointments that check in, are exempt; see [State.Promised].

// IssueTicket gives a resident a place in the queue. The sender chooses the identifier, so a
// repeated request yields only one ticket.
type IssueTicket struct {
	Ticket  TicketID       `json:"ticket"` // 32 hexadecimal digits
	Service plan.ServiceID `json:"service"`
	Class   Class          `json:"class"`
	Source  Source         `json:"source"`
	Needs   []Need         `json:"needs,omitempty"`
	Lang    string         `json:"lang"`
	Place   string         `json:"place"`             // the kiosk or desk
	Machine string         `json:"machine,omitempty"` // the sender, which may later renumber the ticket from its own block
	Booked  Moment         `json:"booked,omitempty"`  // the booked time, for class Booked
	Told    *Range         `json:"told,omitempty"`    // the wait already shown to the resident; repeated in the answer
	NoPaper bool           `json:"no_paper,omitempty"`
}

// TicketIssued reports a new ticket and the information given to its holder.
type TicketIssued struct {
	Ticket  TicketID       `json:"ticket"`
	Number  string         `json:"number"`
	Service plan.ServiceID `json:"service"`
	Class   Class          `json:"class"`
	Place   string         `json:"place"`
	At      Moment         `json:"at"`
	Ahead   int            `json:"ahead"` // tickets ahead at that moment
	Wait    Range          `json:"wait"`

	Unserved bool `json:"unserved,omitempty"` // no open desk serves it, so Wait is unreliable
	Offline  bool `json:"offline,omitempty"`  // issued earlier from the machine's own block
}

// Kind names the command in the log.
func (IssueTicket) Kind() string { return "issue_ticket" }

// From returns the machine, if any, that must be the command's sender.
func (c IssueTicket) From() string { return c.Machine }

// Kind names the event in stored answers.
func (TicketIssued) Kind() string { return "ticket_issued" }

func (c IssueTicket) apply(s *State, at Moment) ([]Event, *Refusal) {
	if r := c.validate(); r != nil {
		return nil, r
	}
	if s.ticket(c.Ticket) != nil {
		return nil, refuse(TicketExists)
	}

	// A promised ticket needs only a working service. Any other must also pass the kiosk's limits,
	// which Refuses adds.
	refusal := s.checkService(c.Service)
	if !s.Promised(c, at) {
		refusal = s.Refuses(c.Service, at)
	}
	if refusal != nil {
		return nil, refusal
	}

	service, _ := s.Plan.Service(c.Service)
	no, ok := s.nextNumber(service.Series, at)
	if !ok {
		return nil, refuse(NoNumberLeft, "series", service.Series)
	}

	ticket := Ticket{
		ID:      c.Ticket,
		Series:  service.Series,
		No:      no,
		Service: c.Service,
		Source:  c.Source,
		Needs:   s.distinctNeeds(c.Needs),
		Lang:    c.Lang,
		Place:   c.Place,
		Machine: c.Machine,
		Phase:   Waiting,
		Issued:  at,
		Booked:  c.Booked,
		Print:   Print{State: PrintQueued},
	}
	if c.NoPaper {
		ticket.Print.State = NoPaper
	}
	ticket.Class, ticket.Reference = s.checkIn(c, at)
	s.noteEarlyArrival(&ticket)
	ticket.Moves = []Move{{At: at, What: TicketIssued{}.Kind(), Phase: Waiting, Machine: s.By.Machine, Clerk: s.By.Person}}

	event := s.issuedEvent(&ticket, at)
	ticket.Outlook = s.outlook(c, event.Ahead)

	// The ticket and the event give the same wait: the one already shown, or else the estimate.
	ticket.Told = c.Told
	switch {
	case c.Told != nil:
		event.Wait = *c.Told
	case !event.Unserved:
		ticket.Told = &event.Wait
	}

	s.add(ticket)
	return []Event{event}, nil
}

// issuedEvent returns the event for a new ticket.
func (s *State) issuedEvent(ticket *Ticket, at Moment) TicketIssued {
	ahead := s.Lines(at).ahead(ticket, at)
	return TicketIssued{
		Ticket:   ticket.ID,
		Number:   ticket.Number(),
		Service:  ticket.Service,
		Class:    ticket.Class,
		Place:    ticket.Place,
		At:       at,
		Ahead:    ahead,
		Wait:     s.estimateWait(ticket.Service, ahead).extendedByHolds(s.Day.Of(ticket.Service), at),
		Unserved: s.AtLevel(feature.UnstaffedWarning) && !s.isStaffed(ticket.Service, at),
	}
}

// validate refuses invalid field values.
func (c IssueTicket) validate() *Refusal {
	switch {
	case !isHex(string(c.Ticket), idDigits):
		return refuse(WrongRequest, "field", "ticket")
	case !c.Class.isKnown():
		return refuse(WrongRequest, "field", "class")
	case !c.Source.isKnown():
		return refuse(WrongRequest, "field", "source")
	case len(c.Lang) > maxStringBytes:
		return refuse(WrongRequest, "field", "lang")
	case len(c.Place) > maxStringBytes:
		return refuse(WrongRequest, "field", "place")
	case len(c.Machine) > maxStringBytes:
		return refuse(WrongRequest, "field", "machine")
	case !ValidNeeds(c.Needs):
		return refuse(WrongRequest, "field", "needs")
	case c.Booked < 0:
		return refuse(WrongRequest, "field", "booked")
	case c.Told != nil && !c.Told.isValid():
		return refuse(WrongRequest, "field", "told")
	}
	return nil
}

// isHex reports whether s consists of exactly n lower-case hexadecimal digits.
func isHex(s string, n int) bool {
	if len(s) != n {
		return false
	}
	for _, r := range s {
		isDigit := '0' <= r && r <= '9'
		isLetter := 'a' <= r && r <= 'f'
		if !isDigit && !isLetter {
			return false
		}
	}
	return true
}

// maxStringBytes limits the length of a string from a window, and maxNeeds the needs of a ticket,
// so that a faulty window cannot fill the state.
const (
	maxStringBytes = 100
	maxNeeds       = 16
)

// Offer describes whether a ticket for a service is available.
type Offer struct {
	Refusal *Refusal // why a ticket is refused now, or nil
	Waiting int      // tickets ahead of an ordinary one taken now
}

// afterAllNumbers is greater than any real ticket number.
const afterAllNumbers = 1 << 20

// Offer returns the availability of a service at a kiosk. Package forecast adds the expected wait
// and whether there is still time today.
func (s *State) Offer(id plan.ServiceID, at Moment) Offer {
	if r := s.Refuses(id, at); r != nil {
		return Offer{Refusal: r}
	}
	return Offer{Waiting: s.AheadOfNew(id, Ordinary, at)}
}

// Refuses returns why a kiosk may not issue a ticket for a service now, or nil if it may. It is
// cheaper than [State.Offer], since it does not count who waits.
func (s *State) Refuses(id plan.ServiceID, at Moment) *Refusal {
	if r := s.checkService(id); r != nil {
		return r
	}
	return s.checkKioskLimits(id, at)
}

// RefusesAtDesk is like [State.Refuses] for tickets issued by staff, to which hours, stops and quotas
// do not apply.
func (s *State) RefusesAtDesk(id plan.ServiceID) *Refusal { return s.checkService(id) }

// checkService refuses a service for which nobody, not even staff, can issue a ticket now.
func (s *State) checkService(id plan.ServiceID) *Refusal {
	switch {
	case s.Plan.Revision == 0:
		return refuse(NoPlan)
	case s.serviceIndex(id) < 0:
		return refuse(UnknownService, "service", string(id))
	case !s.Day.Open:
		return refuse(DayIsClosed)
	case s.AtLevel(feature.UnservedServices) && !s.Served(id):
		return refuse(NoDesk, "service", string(id))
	}
	return nil
}

// checkKioskLimits refuses a kiosk ticket because of the hours, a resting service, an absence, a
// stop or the quota.
func (s *State) checkKioskLimits(id plan.ServiceID, at Moment) *Refusal {
	service, _ := s.Plan.Service(id)
	hours := s.Day.Of(id)
	isEarly := hours.BeforeOpening().Has(at)
	_, stopped := s.Stopped(id, at)
	isOutsideOfficeHours := at < s.Day.Opens && !isEarly || at >= s.Day.Closes
	isOutsideOwnHours := at < hours.Opens && !isEarly || at >= hours.Closes

	switch {
	case isOutsideOfficeHours:
		return refuse(OutOfHours)
	case isOutsideOwnHours, service.Resting, s.ClosedByAbsence(id):
		return refuse(ServiceIsClosed, "service", string(id))
	case stopped:
		return refuse(ServiceIsStopped, "service", string(id))
	case s.haveTicketsEnded(hours, at):
		return refuse(TicketsEnded, "service", string(id))
	case hours.withholdsTickets(at):
		return refuse(ByAppointment, "service", string(id))
	case s.quotaUsed(service):
		return refuse(QuotaUsed, "quota", decimal(service.Quota))
	case hours.BreakAt(at).Has(at): // checked last, so that nobody is told to come back after the break in vain
		return refuse(ServiceIsClosed, "service", string(id))
	}
	return nil
}

// Promised reports whether [IssueTicket] skips the kiosk's limits for a ticket. It does so for a
// booking that is on time, and for every source other than a kiosk. [IssueToPhone] therefore checks
// those limits itself. Before feature.PromisedTickets, the result is always false.
func (s *State) Promised(c IssueTicket, at Moment) bool {
	booked := c.Class == Booked && c.Booked != 0 && s.OnTime(c.Booked, at)
	return s.AtLevel(feature.PromisedTickets) && (booked || c.Source != FromKiosk)
}

// quotaUsed reports whether a service's daily quota is exhausted.
func (s *State) quotaUsed(service plan.Service) bool {
	// issuedCount is a cheap upper bound, which usually saves the counting in QuotaLeft.
	return service.Quota != 0 && s.issuedCount[service.ID] >= service.Quota && s.QuotaLeft(service) == 0
}

// QuotaLeft returns how many more tickets a service's daily quota allows. The result means nothing
// for a service without a quota.
func (s *State) QuotaLeft(service plan.Service) int {
	if !s.AtLevel(feature.QuotaByUse) {
		return max(0, service.Quota-s.issuedCount[service.ID])
	}

	// Routine and Notable together cover all tickets. A routine ticket was served, so it counts.
	used := 0
	for _, v := range s.Routine() {
		if v.Service == service.ID {
			used += len(v.Tickets)
		}
	}
	for _, i := range s.Notable() {
		if t := &s.Tickets[i]; t.firstService() == service.ID && t.countsForQuota() {
			used++
		}
	}

	return max(0, service.Quota-min(used, s.issuedCount[service.ID]))
}

// countsForQuota reports whether the ticket counts towards its first service's quota, because it
// was served there or still may be. A ticket that was cancelled, given up or transferred before
// being served does not count.
func (t *Ticket) countsForQuota() bool {
	if t.AllLegs()[0].StartedAt != 0 {
		return true
	}
	if len(t.Legs) > 0 { // it was sent on unserved
		return false
	}
	gaveUp := t.Phase == Left && !t.AtClose
	return t.Phase != Cancelled && !gaveUp
}
