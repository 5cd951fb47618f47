package booking

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Amend is the command with which staff correct or move a booking. The booking keeps its code. The
// command is applied entirely or not at all. Each field is the whole new value, so senders begin
// with [AmendOf]. From [feature.StaffConfirmBookings] on, amending an Unconfirmed booking confirms it.
//
// The holder is the resident who booked. A "visit" is what the holder sees of a booking: its
// services, time, length and number of people, but not its desk. (The type visit is unrelated.)
type Amend struct {
	Booking ID  `json:"booking"`
	Version int `json:"version,omitempty"` // of the booking that staff saw

	Service  plan.ServiceID `json:"service"`
	Also     Also           `json:"also,omitzero"`
	At       queue.Moment   `json:"at"`
	Minutes  int            `json:"minutes,omitempty"` // zero means the usual length
	People   int            `json:"people,omitempty"`
	Desk     plan.DeskID    `json:"desk,omitempty"`
	Accepted Warning        `json:"accepted,omitempty"` // see State.Check

	Lang     string       `json:"lang"`
	Needs    []queue.Need `json:"needs,omitempty"`
	Contact  *Sealed      `json:"contact,omitempty"`   // nil keeps the old one
	NewMail  bool         `json:"new_mail,omitempty"`  // Contact has another address, which the rules cannot see
	NewPhone bool         `json:"new_phone,omitempty"` // Contact has another telephone number

	ByOffice bool   `json:"by_office,omitempty"` // the office wanted the new time or services, not the holder
	Reason   string `json:"reason,omitempty"`    // the office's reason, for the holder to read
}

// MaxReason is the most characters of the office's reason for a change.
const MaxReason = 200

// Kind names the command in the log.
func (Amend) Kind() string { return "amend_booking" }

// FeatureLevel returns the level that brought the command.
func (Amend) FeatureLevel() int { return feature.BookingAmendments }

// Version rises whenever the booking is moved, amended, withdrawn or cancelled, so that [Amend] can
// refuse to overwrite a change that staff have not seen.
//
// It adds up two counters. Changes counts what the holder should learn of, whoever caused it, such
// as a move or a cancellation. Edits counts every Amend, even one that only corrects a remark. An
// Amend that moves the booking raises both.
func (b Booking) Version() int { return b.Changes + b.Edits }

// AmendOf returns an Amend that leaves b as it is.
func AmendOf(b Booking) Amend {
	return Amend{
		Booking: b.ID,
		Version: b.Version(),
		Service: b.Service,
		Also:    b.Also,
		At:      b.At,
		Minutes: b.Minutes,
		People:  b.People,
		Desk:    b.Desk,
		Lang:    b.Lang,
		Needs:   slices.Clone(b.Needs),
	}
}

// Request returns the time that the command asks for.
func (c Amend) Request() Request {
	return Request{
		Booking: c.Booking,
		Service: c.Service,
		Also:    c.Also,
		At:      c.At,
		Minutes: c.Minutes,
		People:  c.People,
		Desk:    c.Desk,
	}
}

func checkReason(reason string) *queue.Refusal {
	switch {
	case utf8.RuneCountInString(reason) > MaxReason:
		return refuseOver(ReasonTooLong, MaxReason)
	case !utf8.ValidString(reason):
		return wrongField("reason")
	}
	return nil
}

// oneLine returns text without the line breaks and control characters that pasting may bring.
func oneLine(text string) string {
	isGap := func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) }
	return strings.Join(strings.FieldsFunc(text, isGap), " ")
}

func (c Amend) apply(s *State, q *queue.State, now queue.Moment) ([]queue.Event, *queue.Refusal) {
	// Once an appointment is over, erasing its contact is the only change allowed.
	if b := s.booking(c.Booking); b != nil && s.IsOver(*b, now) && c.onlyErases(*b) {
		s.eraseContact(b)
		return changedEvents(*b), nil
	}

	old, refusal := s.amendableBooking(q, s.booking(c.Booking), now)
	if refusal != nil {
		return nil, refusal
	}

	var contact Sealed
	if c.Contact != nil {
		contact = *c.Contact
	}
	refusal = cmp.Or(checkDetails(c.Lang, contact, c.Needs), checkReason(c.Reason))
	if refusal != nil {
		return nil, refusal
	}
	if c.Version != old.Version() {
		return nil, refuse(ChangedMeanwhile)
	}

	// b is a changed copy of old. The state is not changed until all checks have passed.
	b, refusal := s.acceptedBooking(q, old, c.Request(), c.Accepted, now)
	if refusal != nil {
		return nil, refusal
	}

	b.Edits++ // b.Changes rises below, if the holder must learn of the amendment
	b.Lang = c.Lang
	b.Needs = joinNeeds(c.Needs, nil) // a copy without repeats
	// An interpreter was arranged for one time, so a move needs a new arrangement.
	b.Interpreter = b.Interpreter && b.At == old.At && slices.Contains(b.Needs, queue.SignLanguage)
	if c.Contact != nil {
		c.replaceContact(s, &b, now)
	}

	isSameVisit := b.isSameVisit(&old)
	switch {
	case b.Phase == Unconfirmed: // its holder gets one confirmation, with all the corrections
		s.complete(&b, now)
	case !isSameVisit:
		c.notifyOfAmendment(s, &b, old, now)
	}

	if b.At == old.At {
		*s.booking(b.ID) = b // it keeps its order among the bookings with the same time
	} else {
		// If the office wanted the move, it cannot serve anybody at the old time, so that time is
		// recorded as a Vacancy, which the public cannot book. Undoing an earlier move leaves none.
		// If the new time was such a vacancy, b uses it up.
		if c.ByOffice && !s.isMoveBack(old, b.At) {
			s.vacate(q, old, now)
		}
		s.useVacancies(q, b)
		s.put(b)
	}

	if isSameVisit && b.Desk != old.Desk {
		s.notifyOfDeskChange(q, old, b)
	}

	// A booking on the waiting list may have a proposal: an earlier time that is reserved for it.
	// The proposal passes to the next in line if the visit has changed or b has left the list. The
	// time that b has given up is proposed to the whole list, from its start (the zero position).
	isOnWaitlist := b.Earlier != 0
	if !isSameVisit || !isOnWaitlist {
		s.endProposal(q, b.ID, now)
	}
	if !b.isSameVisitAndDesk(&old) {
		s.proposePlacesOf(q, old, waitlistPosition{}, now)
	}
	return changedEvents(b), nil
}

// amendableBooking is like upcomingBooking, but also accepts a booking that waits for its
// confirmation. Its holder may have mistyped her address, and so can never get the link.
func (s *State) amendableBooking(q *queue.State, b *Booking, now queue.Moment) (Booking, *queue.Refusal) {
	isUnconfirmed := b != nil && b.Phase == Unconfirmed && !s.Past(*b, now)
	if isUnconfirmed && q.AtLevel(feature.StaffConfirmBookings) {
		return *b, nil
	}
	return s.upcomingBooking(q, b, now)
}

// IsOver reports whether b's holder has checked in or its day has passed. [Amend] can then only
// erase its contact.
func (s *State) IsOver(b Booking, now queue.Moment) bool { return b.Phase == Arrived || s.Past(b, now) }

// onlyErases reports whether the command empties a booking's contact, and changes nothing else.
func (c Amend) onlyErases(b Booking) bool {
	if c.Contact == nil || !c.Contact.IsZero() {
		return false
	}
	isSameRequest := c.Request() == AmendOf(b).Request()
	return isSameRequest && c.Lang == b.Lang && slices.Equal(c.Needs, b.Needs)
}

// eraseContact erases a booking's contact, and drops the messages and calls that were still due.
// It also clears the booking's [Trouble] (a failed message) and its News (a change by the office
// that the holder has yet to learn of; see ring.go).
func (s *State) eraseContact(b *Booking) {
	b.Edits++

	// These two calls compare the old contact with the new, empty one, so they must come before it
	// is stored. The first records that a stranger may have been sent the code, and the second
	// disables a link that was mailed.
	const isNewMail, isNewPhone = false, false
	b.countReaddressing(Sealed{}, isNewMail, isNewPhone)
	b.relink(Sealed{})
	b.Contact = Sealed{}
	b.Lost = false

	// Without a contact, no message can fail, the waiting list cannot mail, and staff cannot call.
	b.Trouble = ""
	b.Earlier = 0
	b.setNews("")
	s.dropMail(func(m Mail) bool { return m.Booking == b.ID })
}

// notifyOfAmendment notifies the holder that the visit has changed. A new time, or other services at
// the office's wish, is announced as a move. Any other change gets a new confirmation.
//
// A move clears two marks that concerned the old visit. Withdrawn means that the office could no
// longer serve it, for example because of a closure. NewRoom means that its room had changed.
func (c Amend) notifyOfAmendment(s *State, b *Booking, old Booking, now queue.Moment) {
	hasOtherServices := b.Service != old.Service || b.Also != old.Also
	switch {
	case b.At != old.At, c.ByOffice && hasOtherServices:
		b.Withdrawn = false
		b.NewRoom = false
		b.recordMoveOrCancellation(MovedMail, c.ByOffice, c.Reason, old.At)
		s.notifyOfChange(b, MovedMail, now)
	case !b.Withdrawn: // the holder of a withdrawn booking is told when ReviewDay restores it
		s.notifyOfChange(b, b.statusMail(), now)
	}
}

// statusMail returns the kind of message that brings a holder up to date who may have had none of
// the earlier messages: the withdrawal, or else the change that is still News, or else a plain
// confirmation.
func (b *Booking) statusMail() MailKind {
	if b.Withdrawn {
		return WithdrawnMail
	}
	return cmp.Or(b.News, BookedMail)
}

// replaceContact gives a booking the command's contact. Only an address or a number that is new gets a message.
func (c Amend) replaceContact(s *State, b *Booking, now queue.Moment) {
	// A lost contact is one that no computer can decrypt, so whatever replaces it counts as new.
	isNewMail := c.NewMail || b.Lost || c.Contact.HasMail != b.Contact.HasMail
	losesMobile := b.Contact.Mobile && !c.Contact.Mobile
	isNewPhone := c.NewPhone || b.Lost || losesMobile

	// The command's own flags are enough here, and isNewMail and isNewPhone would give the same
	// count: countReaddressing itself handles a lost contact, and a removed address or number.
	b.countReaddressing(*c.Contact, c.NewMail, c.NewPhone)
	b.relink(*c.Contact)
	b.Contact = *c.Contact
	b.Lost = false
	b.Unverified = b.Unverified && !isNewMail // staff take an address from the holder

	// Drop the unsent messages for the old address or number.
	s.dropMail(func(m Mail) bool {
		if m.SMS {
			return isNewPhone && m.isWaitingFor(b.ID)
		}
		return isNewMail && m.isWaitingFor(b.ID)
	})

	// A new address clears any failure of an earlier message. A new number clears only a failed SMS.
	fixesNumber := isNewPhone && b.Trouble == SMSUnsent
	if isNewMail || fixesNumber {
		b.Trouble = ""
	}

	remindAt, needsReminder := b.reminderAt(now)
	if isNewMail {
		s.queueMail(*b, b.statusMail(), now)
		if needsReminder {
			s.queueMail(*b, ReminderMail, remindAt)
		}
	}
	if isNewPhone {
		// An SMS records b.Changes. With the old count, the gateway would take this SMS for a
		// duplicate of the one to the old number, and discard it.
		b.Changes++
		s.notifyBySMS(b, b.statusMail(), ByStaff, now)
		if needsReminder {
			s.queueSMS(*b, ReminderMail, remindAt, ByStaff, now)
		}
	}

	if !b.Contact.HasMail { // the waiting list works only by mail
		b.Earlier = 0
	}
}
