package public

import (
	"okienko/office/booking"
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Key finds a ticket for whoever knows its identifier, an alias or its short code, and reveals none.
type Key string

// KeyOf returns the key of a ticket's identifier.
func KeyOf(id queue.TicketID) Key { return Key(booking.Digest("ticket " + string(id))) }

func keyOfAlias(alias queue.TicketID) Key {
	if alias == "" {
		return ""
	}
	return KeyOf(alias)
}

// KeyOfShortCode returns the key of a queue.ShortCode.
func KeyOfShortCode(code string) Key { return Key(booking.Digest("short " + code)) }

// Ticket is what its holder sees of a ticket. It is comparable, to tell when a page has changed.
type Ticket struct {
	Key      Key            `json:"key"`
	ShortKey Key            `json:"short_key"`
	Number   string         `json:"number"`
	Service  plan.ServiceID `json:"service"`
	Lang     string         `json:"lang"`
	Phase    queue.Phase    `json:"phase"`
	Alert    bool           `json:"alert,omitempty"` // an alert has stopped its building

	// The keys of its queue.Aliases.
	PaperKey   Key `json:"paper_key,omitempty"`
	BookingKey Key `json:"booking_key,omitempty"`

	// While it waits.
	Ahead      int          `json:"ahead,omitempty"`
	Wait       Wait         `json:"wait,omitzero"`
	Unstaffed  bool         `json:"unstaffed,omitempty"`    // no desk calls its service now
	Absent     bool         `json:"absent,omitempty"`       // it was called in vain, and will be again
	Booked     queue.Moment `json:"booked,omitempty"`       // the time of its appointment, if that counts
	Postponed  queue.Moment `json:"postponed,omitempty"`    // end of the time that its holder asked for, while it runs
	MayGiveUp  bool         `json:"give_up,omitempty"`      // queue.GiveUpOnline would be accepted
	MayPutOff  bool         `json:"put_off,omitempty"`      // queue.Postpone would be accepted
	KeptToNext bool         `json:"kept_to_next,omitempty"` // the day has closed, and it waits for the next

	Call Call `json:"call,omitzero"` // while it is called or served
}

// Call is a call as the hall's display shows it.
type Call struct {
	At    queue.Moment `json:"at"` // of the latest repetition
	Desk  int          `json:"desk"`
	Room  string       `json:"room,omitempty"`
	Floor plan.Names   `json:"floor,omitzero"`
	Stay  bool         `json:"stay,omitempty"` // the clerk comes to the resident
}

type ticketReading struct {
	Ticket
	id      queue.TicketID
	aliases queue.Aliases
	issued  queue.Moment
	told    *queue.Range
}

func readingOf(t *queue.Ticket) ticketReading {
	return ticketReading{Ticket{Number: t.Number(), Service: t.Service, Lang: t.Lang, Phase: t.Phase}, t.ID, t.Aliases, t.Issued, t.Told}
}

// readTickets returns the tickets at the given indexes.
func readTickets(s *queue.State, indexes []int, staffed map[plan.ServiceID]bool, at queue.Moment) []ticketReading {
	all, ahead := make([]ticketReading, 0, len(indexes)), s.AheadOfAll(at)
	for _, i := range indexes {
		t := &s.Tickets[i]
		r := readingOf(t)
		switch {
		case t.InHand():
			desk, _ := s.Plan.Desk(t.Desk)
			desk = Located(&s.Plan, desk)
			r.Call = Call{At: t.CalledAt, Desk: desk.Number, Room: desk.Room, Floor: desk.Floor}
			r.Call.Stay = t.Phase == queue.Called && t.AwaitsClerkOf(desk)
		case t.Phase == queue.Waiting:
			r.Ahead, r.Unstaffed, r.KeptToNext = ahead[t.ID], !staffed[t.Service], !s.Day.Open
			r.readWaiting(t, at)
		}
		all = append(all, r)
	}
	return all
}

func (r *ticketReading) readWaiting(t *queue.Ticket, at queue.Moment) {
	r.Absent = t.AbsentAt != 0 && t.Calls > 0
	r.MayGiveUp = !t.Held()
	r.MayPutOff = r.MayGiveUp && t.Postponed == 0 && !r.KeptToNext
	if t.Class == queue.Booked && len(t.Legs) == 0 {
		r.Booked = t.Booked
	}
	if until := t.PostponedUntil(); until > at {
		r.Postponed = until
	}
}

func (r ticketReading) with(f *forecast.Forecast) Ticket {
	t := r.Ticket
	t.Key, t.ShortKey = KeyOf(r.id), KeyOfShortCode(queue.ShortCode(r.id))
	t.PaperKey, t.BookingKey = keyOfAlias(r.aliases.Paper), keyOfAlias(r.aliases.Booking)
	if t.Phase != queue.Waiting || t.Unstaffed || t.KeptToNext {
		return t
	}
	if wait, known := f.Ticket(r.id); known {
		t.Wait = Wait{true, wait.Range}
	} else if r.told != nil && f.At < r.issued { // it is newer than the forecast
		t.Wait = Wait{true, *r.told}
	}
	return t
}
