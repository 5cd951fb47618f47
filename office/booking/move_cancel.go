package booking

import "okienko/office/queue"

// The holder is the resident who booked. A command's ByStaff field says who sent it, and is one of
// the constants Online and ByStaff. The waiting list has the bookings whose holders want an earlier
// day; a time that is reserved for one of them is its proposal.
//
// Moving or cancelling a completed booking raises Booking.Changes (see [Booking.Version]) and
// notifies the holder. The new message supersedes any that has failed, so the booking's [Trouble] is
// cleared. If staff make the change and the contact is lost, it may become [ContactLost] instead.

// Move gives a booking another time of the offers, at its holder's wish. If the new time is not
// free, the booking keeps the old one. Moving to the time of the booking's [State.Proposal] accepts
// that proposal.
type Move struct {
	Booking ID           `json:"booking"`
	At      queue.Moment `json:"at"`
	ByStaff Channel      `json:"by_staff,omitempty"`
}

// Cancel ends a booking or a hold. A repeat changes nothing.
type Cancel struct {
	Booking ID      `json:"booking"`
	ByStaff Channel `json:"by_staff,omitempty"`

	ByOffice bool   `json:"by_office,omitempty" level:"17"` // with ByStaff: the office wanted it, not the holder
	Reason   string `json:"reason,omitempty" level:"17"`    // the office's reason, for the holder to read

	NoMessage bool `json:"no_message,omitempty" level:"20"` // with ByStaff: the holder has asked to get no mail or SMS
}

// Kind names the command in the log.
func (Move) Kind() string { return "move_booking" }

// Kind names the command in the log.
func (Cancel) Kind() string { return "cancel_booking" }

func (c Move) apply(s *State, q *queue.State, now queue.Moment) ([]queue.Event, *queue.Refusal) {
	old, refusal := s.upcomingBooking(q, s.booking(c.Booking), now)
	switch {
	case refusal != nil:
		return nil, refusal
	case old.At == c.At:
		return changedEvents(old), nil
	case old.IsLengthened(&q.Plan, s.Zone): // no slot is long enough; see Amend
		return nil, refuse(PlaceTaken)
	}

	// The flags that concerned the old time are reset: that the office could not serve it, that its
	// room had changed, and that an interpreter was arranged.
	b := old
	b.At = c.At
	b.Withdrawn = false
	b.NewRoom = false
	b.Interpreter = false
	b, refusal = s.assignSlot(q, b, c.ByStaff, now)
	if refusal != nil {
		return nil, refusal
	}

	b.Changes++
	b.Trouble = b.troubleAfter(c.ByStaff)
	const byOffice, reason = false, ""
	b.recordMoveOrCancellation(MovedMail, byOffice, reason, old.At)
	switch {
	case b.Phase != Unconfirmed:
		s.notifyHolder(&b, MovedMail, c.ByStaff, now)
	case c.ByStaff == ByStaff: // staff have talked to the holder
		s.complete(&b, now)
	default: // the new time may be too soon to wait for a confirmation
		s.completeOrAsk(&b, q, now)
	}

	if c.ByStaff == ByStaff {
		s.useVacancies(q, b)
	}
	s.put(b)

	// b's proposal, if any, passes to the next in line. The old time is proposed to the whole
	// waiting list, from its start (the zero position).
	s.endProposal(q, b.ID, now)
	s.proposePlacesOf(q, old, waitlistPosition{}, now)
	return changedEvents(b), nil
}

// upcomingBooking returns a copy of b if it can still be changed or used, and otherwise the reason
// why it cannot. b may be nil.
func (s *State) upcomingBooking(q *queue.State, b *Booking, now queue.Moment) (Booking, *queue.Refusal) {
	switch {
	case b == nil || b.Code == "" || s.Past(*b, now): // a hold has no code
		return Booking{}, refuse(UnknownBooking)
	case b.Phase == Cancelled:
		return Booking{}, refuse(WasCancelled)
	case b.Phase == Arrived:
		ticket, _ := q.Ticket(b.Ticket)
		facts := map[string]string{"number": ticket.Number()}
		return Booking{}, &queue.Refusal{Code: ArrivedAlready, Facts: facts}
	}
	return *b, nil
}

func (c Cancel) apply(s *State, q *queue.State, now queue.Moment) ([]queue.Event, *queue.Refusal) {
	b := s.booking(c.Booking)
	switch refusal := checkReason(c.Reason); {
	case refusal != nil:
		return nil, refusal
	case c.ByOffice && c.ByStaff == Online: // a resident cannot cancel in the office's name
		return nil, wrongField("by_office")
	case c.NoMessage && (c.ByOffice || c.ByStaff == Online): // only a holder who talks to staff knows without a message
		return nil, wrongField("no_message")
	case b == nil:
		return nil, refuse(UnknownBooking)
	case b.Phase == Cancelled:
		return changedEvents(*b), nil
	case b.Phase == Unconfirmed && c.ByOffice && !s.Past(*b, now):
		s.complete(b, now) // its holder counts on it, and must be told like any other
	}

	// A booking that was never completed is simply erased.
	if b.Phase == Held || b.Phase == Unconfirmed {
		erased := *b
		erased.Phase = Cancelled
		s.erase(erased.ID)
		return changedEvents(erased), nil
	}

	if _, refusal := s.upcomingBooking(q, b, now); refusal != nil {
		return nil, refusal
	}

	// The cancelled time does not become free for the public at once. If the office cancelled, it
	// normally stays blocked as a Vacancy. Otherwise it is blocked until b.Until, so that nobody
	// can hand it to a buyer.
	b.Phase = Cancelled
	isVacated := false
	if c.ByOffice {
		isVacated = s.vacate(q, *b, now)
	}
	if !isVacated { // a Vacancy already keeps the public from booking that time
		b.Until = now.Add(ReopenAfter)
	}

	b.Earlier = 0 // it leaves the waiting list
	b.forgetNeeds()
	b.Changes++
	b.Trouble = b.troubleAfter(c.ByStaff)
	b.recordMoveOrCancellation(CancelledMail, c.ByOffice, c.Reason, b.At)
	if c.NoMessage {
		s.dropMessages(b)
	} else {
		s.notifyHolder(b, CancelledMail, c.ByStaff, now)
	}
	s.dropIdleContact(b)

	events := changedEvents(*b) // before endProposal, which may shift the list that b points into
	s.endProposal(q, c.Booking, now)
	return events, nil
}

// CancellationMessages reports whether staff who cancel b now would cause a mail and an SMS to its
// holder. Unlike [State.Reaches], it also counts a message that would go out late.
func (s *State) CancellationMessages(b Booking, now queue.Moment) (mail, sms bool) {
	if b.Phase != Booked { // an unconfirmed booking is simply erased
		return false, false
	}
	return s.canMailHolder(b), s.canTextHolder(b) && s.RoomForSMS(now, ByStaff, now)
}

// dropMessages makes sure that nothing more is sent about b. It drops claimed messages too, since
// they could fail and be tried again.
func (s *State) dropMessages(b *Booking) {
	s.dropMail(func(m Mail) bool { return m.Booking == b.ID })
	b.Texted = false
	b.Trouble = ""
}

// erase removes a booking and its messages.
func (s *State) erase(id ID) {
	s.remove(id)
	s.dropMail(func(m Mail) bool { return m.Booking == id })
}
