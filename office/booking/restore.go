package booking

import (
	"cmp"
	"slices"
	"time"

	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Restoring an office from a backup loses the appointments that were made, moved or cancelled after
// the backup. If a computer still has the newer data, they can be "returned": State.Returnable
// reads them from that data, State.Lacking selects what the restored state lacks, and the command
// ReturnBookings merges them in. The counters Changes and Edits (see [Booking.Version]) tell which
// of two copies is newer. In this file, "here" means in the restored state.

// Returned is an appointment read from the data that a restore has replaced. Most fields have the
// same meaning as in [Booking].
type Returned struct {
	Booking   ID             `json:"booking"`
	Service   plan.ServiceID `json:"service"`
	At        queue.Moment   `json:"at"`
	Minutes   int            `json:"minutes"`
	Online    bool           `json:"online,omitempty"`
	Code      string         `json:"code"`
	Lang      string         `json:"lang,omitempty"`
	Changes   int            `json:"changes,omitempty"`
	Contact   Sealed         `json:"contact,omitzero"`
	Cancelled bool           `json:"cancelled,omitempty"` // so that an older copy cannot bring it back later
	Needs     []queue.Need   `json:"needs,omitempty"`
	Priority  bool           `json:"priority,omitempty" level:"13"`
	People    int            `json:"people,omitempty" level:"15"`

	Also     Also         `json:"also,omitzero" level:"17"`
	Desk     plan.DeskID  `json:"desk,omitempty" level:"17"`
	Despite  *Obstacles   `json:"despite,omitempty" level:"17"` // set if it is Extra
	Edits    int          `json:"edits,omitempty" level:"17"`
	ByOffice bool         `json:"by_office,omitempty" level:"17"`
	Reason   string       `json:"reason,omitempty" level:"17"`
	Untold   bool         `json:"untold,omitempty" level:"17"` // the holder has yet to learn of the office's move or cancellation
	Was      queue.Moment `json:"was,omitempty" level:"17"`

	Chosen        queue.Moment      `json:"chosen,omitempty" level:"17"`
	Replaces      ID                `json:"replaces,omitempty" level:"17"`
	Link          ID                `json:"link,omitempty" level:"17"`
	Readdressed   int               `json:"readdressed,omitempty" level:"17"`
	OutsideOffers bool              `json:"outside_offers,omitempty" level:"17"`
	Vacancies     []ReturnedVacancy `json:"vacancies,omitempty" level:"17"`

	Unverified bool `json:"unverified,omitempty" level:"20"`
}

// ReturnBookings adds the appointments that a restore has lost, and repeats their moves and
// cancellations. Their holders count on them, so they need no free place; see [State.Displaced]. A
// repeat changes nothing.
type ReturnBookings struct {
	Bookings []Returned `json:"bookings"`
}

// MaxReturned keeps a ReturnBookings within the size of a command.
const MaxReturned = 25

// returnedReviewDelay gives staff the time to bring the calendar back too. Until then, an
// appointment may seem to have lost its desk to an absence that was removed after the backup.
// [AwaitCalendar] extends the delay.
const returnedReviewDelay = 30 * time.Minute

// Kind names the command in the log.
func (ReturnBookings) Kind() string { return "return_bookings" }

// ReturnCommands divides appointments among as many commands as they need. A surname, a remark, a
// reason and vacancies can make a booking several times larger, so each command takes only a fifth
// of the allowed number.
func ReturnCommands(list []Returned) (commands []ReturnBookings) {
	for batch := range slices.Chunk(list, MaxReturned/5) {
		commands = append(commands, ReturnBookings{Bookings: batch})
	}
	return commands
}

// Returnable returns the appointments of today and later, for a ReturnBookings in another state.
func (s *State) Returnable(now queue.Moment) (list []Returned) {
	vacancies := s.returnableVacancies(now)
	for _, b := range s.Bookings {
		isBookedOrCancelled := b.Phase == Booked || b.Phase == Cancelled
		if !isBookedOrCancelled || s.Past(b, now) {
			continue
		}

		r := Returned{
			Booking:       b.ID,
			Service:       b.Service,
			At:            b.At,
			Minutes:       b.Minutes,
			People:        b.People,
			Online:        b.Online,
			Code:          b.Code,
			Lang:          b.Lang,
			Changes:       b.Changes,
			Cancelled:     b.Phase == Cancelled,
			Also:          b.Also,
			Desk:          b.Desk,
			Despite:       b.Despite,
			Edits:         b.Edits,
			ByOffice:      b.ByOffice,
			Reason:        b.Reason,
			Untold:        !b.Rung && (b.News == CancelledMail || b.Was != 0), // Rung: staff have telephoned; Was is set after a move
			Was:           b.Was,
			Chosen:        b.Chosen,
			Replaces:      b.Replaces,
			Link:          b.Link,
			Readdressed:   b.Readdressed,
			OutsideOffers: b.OutsideOffers,
			Vacancies:     vacancies[b.ID],
			Unverified:    b.Unverified,
		}
		if !r.Cancelled || r.Untold { // a cancelled booking needs its contact only until the holder is told
			r.Contact = b.Contact
			r.Needs = b.Needs
			r.Priority = b.Priority
		}
		list = append(list, r)
	}
	return list
}

// Lacking returns the elements of list that a [ReturnBookings] would add to s or change in it.
func (s *State) Lacking(list []Returned, now queue.Moment) (lacking []Returned) {
	if len(list) == 0 {
		return nil
	}

	index := make(map[ID]int, len(s.Bookings))
	for i := range s.Bookings {
		index[s.Bookings[i].ID] = i
	}

	for _, r := range list {
		var old Booking
		if i, known := index[r.Booking]; known {
			old = s.Bookings[i]
		}
		if s.isNewer(r, old, now) {
			lacking = append(lacking, r)
		}
	}
	return lacking
}

// isNewer reports whether r should replace old, the booking with the same ID. old is zero if there
// is no such booking. The copy with more Changes (moves and other changes that its holder is told
// of) is newer, and then the copy with more Edits (amendments by staff).
func (s *State) isNewer(r Returned, old Booking, now queue.Moment) bool {
	switch {
	case s.Past(Booking{At: r.At}, now):
		return false
	case !old.isFinal(): // it is missing here, or was not completed
		return true
	case old.Phase != Booked: // a check-in or a cancellation here is final
		return false
	case r.Changes != old.Changes:
		return r.Changes > old.Changes
	}
	return r.Edits > old.Edits
}

// valid reports whether r is well-formed and within the limits of size.
func (r Returned) valid(now queue.Moment) bool {
	_, isCode := CodeOfScan(ScanText(r.Code)) // a well-formed code survives the round trip
	validIDs := isDigest(string(r.Booking)) && r.Replaces.isEmptyOrDigest() && r.Link.isEmptyOrDigest()
	validTime := isPlausibleTime(r.At, r.Minutes, now)
	validPlace := len(r.Service) <= maxSetting && r.Also.validAfter(r.Service) && len(r.Desk) <= maxSetting
	validCounts := r.Changes >= 0 && r.Edits >= 0 && queue.ValidPeople(r.People)
	validDetails := checkDetails(r.Lang, r.Contact, r.Needs) == nil && checkReason(r.Reason) == nil

	return isCode && validIDs && validTime && validPlace && validCounts && validDetails &&
		validVacancies(r.Vacancies, now)
}

// isPlausibleTime reports whether a returned time is less than two years ahead, and lasts between a
// minute and a day.
func isPlausibleTime(at queue.Moment, minutes int, now queue.Moment) bool {
	const minutesPerDay = 24 * 60
	return at < now.Add(2*year) && minutes > 0 && minutes <= minutesPerDay
}

func (c ReturnBookings) apply(s *State, q *queue.State, now queue.Moment) ([]queue.Event, *queue.Refusal) {
	switch {
	case len(c.Bookings) > MaxReturned:
		return nil, wrongField("bookings")
	case len(s.Bookings)+len(c.Bookings) > MaxBookings:
		return nil, refuse(CalendarFull)
	}
	for _, r := range c.Bookings {
		if !r.valid(now) {
			return nil, wrongField("bookings")
		}
	}

	for _, r := range c.Bookings {
		if old, _ := s.Booking(r.Booking); s.isNewer(r, old, now) {
			s.restoreBooking(q, r, old, now)
			s.reviewSoon(q, now)
		}
	}
	s.deferReviews(q, now)
	return nil, nil
}

// restoreBooking adds a returned booking, or updates old from it. The holder gets a message only about what they may
// not know: a new code, or a change that overrides one made since the restore.
func (s *State) restoreBooking(q *queue.State, r Returned, old Booking, now queue.Moment) {
	b := old
	var mailKind MailKind // empty means that no message is needed
	if !old.isFinal() {   // it is missing here, or was not completed
		b = Booking{
			ID:       r.Booking,
			Service:  r.Service,
			Phase:    Booked,
			Code:     r.Code,
			Lang:     r.Lang,
			Contact:  r.Contact,
			Needs:    r.Needs,
			Priority: r.Priority,
		}

		// Another booking may have been given the same code since the restore.
		if other, taken := s.ByCode(b.Code); taken && other.ID != b.ID {
			b.Code = s.newCode(b.ID)
			mailKind = BookedMail
		}
	}

	b.At = r.At
	b.Minutes = r.Minutes
	b.People = queue.StoredPeople(r.People)
	b.Online = r.Online
	b.Changes = r.Changes
	b.Unverified = r.Unverified
	r.restoreAmendments(&b)

	if q.AtLevel(feature.ReviewOfReturnedBookings) {
		b.ReviewFrom = now.Add(returnedReviewDelay)
	}
	if r.Cancelled {
		b.Phase = Cancelled
		b.Earlier = 0
		b.forgetNeeds()
	}

	// The booking may also have been moved here since the restore. The holder must learn if the
	// returned copy overrides that move.
	wasMovedHere := old.Changes > 0
	differs := old.Changes != r.Changes || old.At != r.At
	switch {
	case wasMovedHere && r.Cancelled:
		mailKind = CancelledMail
	case wasMovedHere && differs:
		mailKind = MovedMail
	}
	s.notifyHolder(&b, mailKind, ByStaff, now) // also queues the reminder, even without a mailKind
	if wasMovedHere {
		// notifyHolder queues an SMS as well as a mail. But the SMS about the returned state went out before the restore,
		// so a repeat would come twice, or be refused unseen.
		s.dropStatusSMS(&b)
	}

	s.put(b)
	s.restoreVacancies(b, r.Vacancies)
	s.dropIdleContact(s.booking(b.ID))
	s.endProposal(q, b.ID, now)
}

// restoreAmendments copies to b what staff had decided about the returned appointment.
func (r Returned) restoreAmendments(b *Booking) {
	// The contact and the other details change only by an amendment, so they are copied only if the
	// returned booking has more amendments than b.
	if r.Edits > b.Edits {
		b.Edits = r.Edits
		b.Lang = r.Lang
		b.Needs = r.Needs
		b.Link = cmp.Or(r.Link, b.Link)
		b.Readdressed = max(r.Readdressed, b.Readdressed)
		if !r.Cancelled || r.Untold {
			b.Contact = r.Contact
			b.Lost = false
		}
	}

	if b.Edits > 0 { // only Amend changes the service
		b.Service = r.Service
	}
	b.Also = r.Also
	b.Desk = r.Desk
	b.Despite = r.Despite
	b.Extra = r.Despite != nil

	// recordMoveOrCancellation records a change by the office as news for the holder. That is taken
	// back if the holder knows already.
	news := MovedMail
	if r.Cancelled {
		news = CancelledMail
	}
	b.recordMoveOrCancellation(news, r.ByOffice, r.Reason, r.Was)
	if !r.Untold {
		b.setNews("")
	}

	b.Chosen = r.Chosen
	b.Replaces = r.Replaces
	b.OutsideOffers = r.OutsideOffers
}
