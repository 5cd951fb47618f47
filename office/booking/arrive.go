package booking

import "okienko/office/queue"

// Arrive turns today's booking into a ticket, and is answered like queue.IssueTicket. Whoever is
// late gets an ordinary ticket, even if the kiosk issues no more.
type Arrive struct {
	Code    string         `json:"code"`
	Ticket  queue.TicketID `json:"ticket"`
	Needs   []queue.Need   `json:"needs,omitempty"`
	Lang    string         `json:"lang"`
	Place   string         `json:"place"`             // the kiosk or desk
	Machine string         `json:"machine,omitempty"` // set by a kiosk
	NoPaper bool           `json:"no_paper,omitempty"`

	Priority bool `json:"priority,omitempty"` // by law; it counts only for somebody who is late
}

// Kind names the command in the log.
func (Arrive) Kind() string { return "arrive" }

// From returns the machine, if any, that must be the command's sender.
func (c Arrive) From() string { return c.Machine }

// CheckIn returns the booking that Arrive would turn into a ticket now, or why it would not.
func (s *State) CheckIn(q *queue.State, code string, now queue.Moment) (Booking, *queue.Refusal) {
	found, _ := s.ByCode(code)
	b, r := s.upcoming(q, &found, now)
	if r != nil {
		return found, r
	}
	opens := b.At.Add(-q.Plan.Rules.Early())
	facts := map[string]string{
		"date": s.Zone.Date(b.At).String(), "time": s.Zone.TimeOfDay(b.At).String(), "from": s.Zone.TimeOfDay(opens).String(),
	}
	switch {
	case s.Zone.Date(b.At) != s.Zone.Date(now):
		return b, &queue.Refusal{Code: OtherDay, Facts: facts}
	case now < opens:
		return b, &queue.Refusal{Code: TooEarly, Facts: facts}
	}
	return b, q.OfferAtDesk(b.Service, now).Refusal
}

func (c Arrive) apply(s *State, q *queue.State, now queue.Moment) ([]queue.Event, *queue.Refusal) {
	b, r := s.CheckIn(q, c.Code, now)
	if r != nil {
		return nil, r
	}
	class := queue.Booked
	if c.Priority && !q.OnTime(b.At, now) {
		class = queue.Preferential
	}
	_, events, r := q.Apply(queue.IssueTicket{
		Ticket: c.Ticket, Service: b.Service, Class: class, Source: queue.FromBooking, Booked: b.At,
		Needs: c.Needs, Lang: c.Lang, Place: c.Place, Machine: c.Machine, NoPaper: c.NoPaper,
	}, now)
	if r != nil {
		return nil, r
	}
	b.Phase, b.Ticket, b.Earlier = Arrived, c.Ticket, 0
	s.dropMail(func(m Mail) bool { return m.Booking == b.ID && m.By == "" })
	*s.booking(b.ID) = b
	s.endProposal(q, b.ID, now)
	return append(events, changed(b)...), nil
}
