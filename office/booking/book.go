package booking

import (
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

// This file has the commands that create a booking. A resident who books online takes up to three
// steps, each with its own phase: Hold (Held), Book (Unconfirmed or Booked) and Confirm (Booked).
// Staff take one step, BookByStaff.

// Hold reserves a time for [HoldFor], while a resident fills in the online form. Holding again
// under the same ID exchanges the time.
type Hold struct {
	Booking ID             `json:"booking"`
	Service plan.ServiceID `json:"service"`
	At      queue.Moment   `json:"at"`

	People int `json:"people,omitempty" level:"15"` // zero means one

	Also Also `json:"also,omitzero" level:"17"`

	Replaces Holds `json:"replaces,omitzero" level:"20"` // in older logs: holds that end if this one succeeds
}

// Book turns a hold into a booking. It is Unconfirmed first if a link to confirm can be sent: the holder gave a mail
// address, the office has a web address, and its mail works. A visit that begins within two hours is
// Booked at once. A repeat changes nothing.
type Book struct {
	Booking ID     `json:"booking"`
	Lang    string `json:"lang"`
	Contact Sealed `json:"contact,omitzero"`

	Needs []queue.Need `json:"needs,omitempty"`
}

// Confirm verifies a booking's mail address, and completes the booking if it is Unconfirmed. A repeat
// changes nothing.
type Confirm struct {
	Booking ID     `json:"booking"`
	Secret  string `json:"secret"` // from the link in the mail
}

// BookByStaff books in one step, for somebody who calls or is at a desk.
type BookByStaff struct {
	Booking ID             `json:"booking"`
	Service plan.ServiceID `json:"service"`
	At      queue.Moment   `json:"at"`
	Lang    string         `json:"lang"`
	Contact Sealed         `json:"contact,omitzero"`
	Needs   []queue.Need   `json:"needs,omitempty"`

	People int `json:"people,omitempty" level:"15"` // zero means one

	Also     Also        `json:"also,omitzero" level:"17"`
	Minutes  int         `json:"minutes,omitempty" level:"17"` // zero means the usual length
	Desk     plan.DeskID `json:"desk,omitempty" level:"17"`
	Accepted Warning     `json:"accepted,omitempty" level:"17"` // see State.Check
	Replaces ID          `json:"replaces,omitempty" level:"17"` // an earlier booking; ignored unless the office has cancelled it
}

// Request returns the time that the command asks for.
func (c BookByStaff) Request() Request {
	return Request{
		Service: c.Service,
		Also:    c.Also,
		At:      c.At,
		Minutes: c.Minutes,
		People:  c.People,
		Desk:    c.Desk,
	}
}

// Kind names the command in the log.
func (Hold) Kind() string { return "hold_place" }

// Kind names the command in the log.
func (Book) Kind() string { return "book_place" }

// Kind names the command in the log.
func (Confirm) Kind() string { return "confirm_booking" }

// Kind names the command in the log.
func (BookByStaff) Kind() string { return "book_by_staff" }

func (c Hold) apply(s *State, q *queue.State, now queue.Moment) ([]queue.Event, *queue.Refusal) {
	if old := s.booking(c.Booking); old != nil && old.Phase != Held {
		return nil, refuse(BookedAlready)
	}

	wanted := Booking{ID: c.Booking, Service: c.Service, Also: c.Also, At: c.At, People: c.People}
	if refusal := s.checkNew(wanted); refusal != nil {
		return nil, refusal
	}
	wanted.People = queue.StoredPeople(wanted.People)

	search := searchFor(wanted, Online)
	search.Unfinished = c.Replaces
	b, refusal := s.slotFor(q, wanted, search, anyLength, now)
	if refusal != nil {
		return nil, refusal
	}

	b.Phase = Held
	b.Until = now.Add(HoldFor)
	s.dropHolds(c.Replaces)
	s.put(b)
	return changedEvents(b), nil
}

// newBooking checks a booking that is not in the calendar yet, and returns it with its slot. It does not insert it.
func (s *State) newBooking(q *queue.State, b Booking, channel Channel, now queue.Moment) (Booking, *queue.Refusal) {
	if refusal := s.checkNew(b); refusal != nil {
		return b, refusal
	}
	b.People = queue.StoredPeople(b.People)
	return s.assignSlot(q, b, channel, now)
}

// checkNew refuses a new booking if one of its fields is malformed or the state is full.
func (s *State) checkNew(b Booking) *queue.Refusal {
	switch {
	case !isDigest(string(b.ID)):
		return wrongField("booking")
	case !queue.ValidPeople(b.People):
		return wrongField("people")
	case !b.Also.validAfter(b.Service):
		return wrongField("also")
	case len(s.Bookings) >= MaxBookings:
		return refuse(CalendarFull)
	}
	return nil
}

func (c Book) apply(s *State, q *queue.State, now queue.Moment) ([]queue.Event, *queue.Refusal) {
	b := s.booking(c.Booking)
	switch refusal := checkDetails(c.Lang, c.Contact, c.Needs); {
	case refusal != nil:
		return nil, refusal
	case b == nil || b.Phase == Proposed:
		return nil, refuse(HoldExpired)
	case b.Phase != Held: // a repeat
		return changedEvents(*b), nil
	case s.isNoLongerOffered(q, *b):
		return nil, refuse(PlaceTaken)
	}

	b.Lang = c.Lang
	b.Contact = c.Contact
	b.Needs = joinNeeds(c.Needs, nil) // a copy without repeats
	b.Unverified = c.Contact.HasMail && q.AtLevel(feature.CorrectedAddressEndsLink)

	if q.AtLevel(feature.MailOutcomes) {
		b.Made = now
	}

	s.completeOrAsk(b, q, now)
	return changedEvents(*b), nil
}

// isNoLongerOffered reports whether the office has stopped offering the time of a hold or a
// proposal since that time was reserved.
func (s *State) isNoLongerOffered(q *queue.State, b Booking) bool {
	date := s.Zone.Date(b.At)
	if b.anyService(q.Plan.Rests) || isClosedToNew(q, b, date) {
		return true
	}
	sched := s.emptySchedule(&q.Plan, q.Plan.On(date))
	return sched.isHalted(b.Service, q.Now) || sched.isClosedToBooking(&b) || len(sched.visit(b).desks) == 0
}

// maxLang is the length of the longest language tag, in bytes.
const maxLang = 12

// checkDetails refuses a malformed language, contact or list of needs.
func checkDetails(lang string, contact Sealed, needs []queue.Need) *queue.Refusal {
	switch {
	case len(lang) > maxLang:
		return wrongField("lang")
	case !contact.valid():
		return wrongField("contact")
	case !queue.ValidNeeds(needs):
		return wrongField("needs")
	}
	return nil
}

// complete makes a booking final, gives it a code if it has none, and queues the message that confirms it.
func (s *State) complete(b *Booking, now queue.Moment) {
	b.Phase = Booked
	b.stopLapsing()
	if b.Code == "" {
		b.Code = s.newCode(b.ID)
	}

	channel := ByStaff
	if b.Made != 0 { // only online bookings set Made
		channel = Online
	}
	s.notifyHolder(b, BookedMail, channel, now)
}

func (c Confirm) apply(s *State, q *queue.State, now queue.Moment) ([]queue.Event, *queue.Refusal) {
	b := s.booking(c.Booking)
	switch {
	case b == nil:
		return nil, refuse(HoldExpired)
	case b.Phase == Cancelled:
		return nil, refuse(WasCancelled)
	case b.Contact.Proof != Digest(c.Secret):
		return nil, refuse(WrongLink)
	case b.Phase == Unconfirmed:
		s.complete(b, now)
	case b.Phase == Booked && b.Unverified && q.AtLevel(feature.ConfirmedAddresses):
		// No mail has had the code and the link yet.
		s.dropMail(func(m Mail) bool { return !m.SMS && m.isWaitingFor(b.ID) && m.reportsChange() })
		s.queueMail(*b, b.statusMail(), now)
	}

	b.Unverified = false
	return changedEvents(*b), nil
}

func (c BookByStaff) apply(s *State, q *queue.State, now queue.Moment) ([]queue.Event, *queue.Refusal) {
	if refusal := checkDetails(c.Lang, c.Contact, c.Needs); refusal != nil {
		return nil, refusal
	}
	if s.booking(c.Booking) != nil {
		return nil, refuse(BookedAlready)
	}

	b, refusal := c.buildBooking(s, q, now)
	if refusal != nil {
		return nil, refusal
	}

	b.Needs = joinNeeds(c.Needs, nil)
	if q.AtLevel(feature.BookingLossTimes) {
		b.MadeByStaffAt = now
	}
	if old := s.booking(c.Replaces); old != nil && old.Phase == Cancelled && old.ByOffice {
		b.Replaces = old.ID
	}

	s.complete(&b, now)
	s.useVacancies(q, b)
	s.put(b)
	return changedEvents(b), nil
}

// buildBooking returns the new booking, without storing it. A command with only a service, a time
// and people must find a free slot of the offers, as in older logs. Any other command may go beyond
// the offers, if staff have accepted the warning.
func (c BookByStaff) buildBooking(s *State, q *queue.State, now queue.Moment) (Booking, *queue.Refusal) {
	b := Booking{
		ID:      c.Booking,
		Service: c.Service,
		At:      c.At,
		People:  c.People,
		Lang:    c.Lang,
		Contact: c.Contact,
	}

	asksOnlyForSlot := c.Request() == Request{Service: c.Service, At: c.At, People: c.People}
	if c.Accepted == "" && asksOnlyForSlot {
		return s.newBooking(q, b, ByStaff, now)
	}

	if r := s.checkNew(b); r != nil {
		return b, r
	}
	details := Booking{ID: b.ID, Lang: b.Lang, Contact: b.Contact}
	return s.acceptedBooking(q, details, c.Request(), c.Accepted, now)
}
