package booking

import (
	"okienko/office/plan"
	"okienko/office/queue"
)

// Arrive checks in: it turns one of today's bookings into a ticket, and is answered like
// [queue.IssueTicket]. A holder who is late gets an ordinary ticket, even if the kiosk issues no
// more.
type Arrive struct {
	Code    string         `json:"code"`
	Ticket  queue.TicketID `json:"ticket"`
	Needs   []queue.Need   `json:"needs,omitempty"`
	Lang    string         `json:"lang"`
	Place   string         `json:"place"`             // the kiosk or desk
	Machine string         `json:"machine,omitempty"` // set by a kiosk
	NoPaper bool           `json:"no_paper,omitempty"`

	Priority bool `json:"priority,omitempty"` // the holder claims priority by law

	// Offline means that Machine issued Ticket while it was disconnected, and has reported it
	// since. No ticket is issued then: the booking is only linked to that one.
	Offline bool `json:"offline,omitempty"`
}

// Kind names the command in the log.
func (Arrive) Kind() string { return "arrive" }

// From returns the machine, if any, that must be the command's sender.
func (c Arrive) From() string { return c.Machine }

// CheckIn returns the booking that [Arrive] would turn into a ticket now, or the reason why Arrive
// would be refused. It changes nothing.
func (s *State) CheckIn(q *queue.State, code string, now queue.Moment) (Booking, *queue.Refusal) {
	found, _ := s.ByCode(code) // upcomingBooking refuses the zero Booking of an unknown code
	b, refusal := s.upcomingBooking(q, &found, now)
	if refusal != nil {
		return found, refusal
	}

	opens := b.At.Add(-q.Plan.Rules.Early())
	facts := map[string]string{
		"date": s.Zone.Date(b.At).String(),
		"time": s.Zone.TimeOfDay(b.At).String(),
		"from": s.Zone.TimeOfDay(opens).String(),
	}
	switch {
	case s.Zone.Date(b.At) != s.Zone.Date(now):
		return b, &queue.Refusal{Code: OtherDay, Facts: facts}
	case q.TooEarly(b.At, now):
		return b, &queue.Refusal{Code: TooEarly, Facts: facts}
	}

	// Check-in follows the rules for a ticket issued at a desk, not the limits of the kiosk.
	return b, q.RefusesAtDesk(b.Service)
}

func (c Arrive) apply(s *State, q *queue.State, now queue.Moment) ([]queue.Event, *queue.Refusal) {
	if c.Offline {
		return c.linkOfflineTicket(s, q, now)
	}

	b, refusal := s.CheckIn(q, c.Code, now)
	if refusal != nil {
		return nil, refusal
	}

	if len(b.Needs) > 0 {
		c.Needs = joinNeeds(b.Needs, c.Needs)
	}
	c.Priority = c.Priority || b.Priority
	class := c.class(q, b, now)

	_, events, refusal := q.Apply(queue.IssueTicket{
		Ticket:  c.Ticket,
		Service: b.Service,
		Class:   class,
		Source:  queue.FromBooking,
		Booked:  b.At,
		Needs:   c.Needs,
		Lang:    c.Lang,
		Place:   c.Place,
		Machine: c.Machine,
		NoPaper: c.NoPaper,
	}, now)
	if refusal != nil {
		return nil, refusal
	}

	// The wait should count from the booked time. IssueTicket sees to that only for class Booked,
	// so for the other class KeepHour records the booked time on the ticket.
	if class == queue.Preferential {
		q.KeepHour(c.Ticket, b.At)
	}
	return append(events, s.recordArrival(q, b, c.Ticket, now)...), nil
}

// class returns the class of the new ticket. A holder with priority gets Preferential, unless the office gives an
// appointment the greater weight: claiming priority must never lengthen the wait.
func (c Arrive) class(q *queue.State, b Booking, now queue.Moment) queue.Class {
	rules := q.Plan.Rules

	// An appointment has its weight in the queue only if the holder is neither late nor long before
	// its time. Under the strict order, the weights are not used.
	isDue := q.OnTime(b.At, now) && !q.LongBefore(b.At, now)
	favoursBooked := rules.Order != plan.Strict && rules.WeightBooked > rules.WeightPreferential
	bookedIsBetter := isDue && favoursBooked

	if c.Priority && !bookedIsBetter {
		return queue.Preferential
	}
	return queue.Booked
}

// linkOfflineTicket checks a booking in as of the moment at which its offline ticket was issued. A
// booking that was used, cancelled or moved away in the meantime stays as it is.
func (c Arrive) linkOfflineTicket(s *State, q *queue.State, now queue.Moment) ([]queue.Event, *queue.Refusal) {
	ticket, _ := q.Ticket(c.Ticket) // an unknown ticket is not Offline, and is refused below
	b, refusal := s.CheckIn(q, c.Code, ticket.Issued)
	switch {
	case !ticket.Offline || ticket.Machine != c.Machine:
		return nil, wrongField("ticket")
	case refusal != nil:
		return nil, refusal
	case ticket.Booked != 0 || ticket.AllLegs()[0].Service != b.Service: // it has a booking, or was issued for another service
		return nil, wrongField("code")
	}

	q.KeepHour(ticket.ID, b.At)
	if len(b.Needs) > 0 {
		q.SetNeeds(ticket.ID, joinNeeds(b.Needs, ticket.Needs))
	}
	return s.recordArrival(q, b, ticket.ID, now), nil
}

// recordArrival passes the details of b on to its new ticket, and marks b as arrived.
func (s *State) recordArrival(q *queue.State, b Booking, ticket queue.TicketID, now queue.Moment) []queue.Event {
	b.forgetNeeds() // they are sensitive, and the ticket has them now
	q.SetPeople(ticket, b.People)
	q.SetScope(ticket, b.scope())
	return s.markArrived(q, b, ticket, now)
}

// markArrived ties a booking to its ticket. It is also used when staff join a booking to a ticket that exists already.
func (s *State) markArrived(q *queue.State, b Booking, ticket queue.TicketID, now queue.Moment) []queue.Event {
	b.Phase = Arrived
	b.stopLapsing()
	b.Ticket = ticket
	b.Earlier = 0                      // it leaves the waiting list
	q.OpenTo(ticket, string(b.link())) // the appointment's link now opens the ticket too
	if b.isDespiteClosure() {
		q.ServeDespiteClosure(ticket)
	}

	s.dropMail(func(m Mail) bool { return m.isWaitingFor(b.ID) })
	*s.booking(b.ID) = b
	s.endProposal(q, b.ID, now)
	return changedEvents(b)
}

// scope returns what the queue must know about b's services, desk and length. Minutes is left out
// for ordinary slots, whose length is the offer's and says nothing about how long this visit will
// take.
func (b Booking) scope() queue.Scope {
	scope := queue.Scope{Also: b.Also, Desk: b.Desk}
	if !b.isInSlots() {
		scope.Minutes = b.Minutes
	}
	return scope
}
