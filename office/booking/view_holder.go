package booking

import (
	"slices"

	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

// View is what the holder of a booking's token may know about it. The web program gets no more than
// this. Fields without a comment are copied from [Booking]. Booking.Reason becomes OfficeReason,
// while View.Reason comes from [State.WhyWithdrawn].
type View struct {
	Service plan.ServiceID `json:"service"`
	At      queue.Moment   `json:"at"`
	Minutes int            `json:"minutes"`
	Phase   Phase          `json:"phase"`
	Until   queue.Moment   `json:"until,omitempty"` // end of a hold, or of the time to confirm
	Code    string         `json:"code,omitempty"`
	Changes int            `json:"changes,omitempty"`
	Mails   bool           `json:"mails,omitempty"`   // its holder gets mail
	Earlier bool           `json:"earlier,omitempty"` // it is on the waiting list
	Ticket  queue.TicketID `json:"ticket,omitempty"`

	People int  `json:"people,omitempty"` // zero means one
	Also   Also `json:"also,omitzero"`

	// Booking and Link are set once the first token is replaced; see [View.IsClosedTo].
	Booking ID `json:"booking,omitempty"`
	Link    ID `json:"link,omitempty"`

	Readdressed int `json:"readdressed,omitempty"` // see Booking; above zero, the code alone must not show the view

	Unverified       bool `json:"unverified,omitempty"`
	MayChangeAddress bool `json:"may_change_address,omitempty"` // the office's feature level allows ChangeAddress
	MayReducePeople  bool `json:"may_reduce_people,omitempty"`  // it is for several people, and ReducePeople would work

	Lengthened bool `json:"lengthened,omitempty"` // see Booking.IsLengthened

	ByOffice     bool   `json:"by_office,omitempty"`     // the office wanted its last move, or its cancellation
	OfficeReason string `json:"office_reason,omitempty"` // why
	Replaced     bool   `json:"replaced,omitempty"`      // see State.Replacement

	ExcusedUntil queue.Moment `json:"excused_until,omitempty"` // set if an evacuation lets its holder check in later than usual

	Alert bool `json:"alert,omitempty"` // it is today, and an alert halts the calls in its building
	Drill bool `json:"drill,omitempty"` // like Alert, if that is only a drill

	CheckInBy queue.Moment `json:"check_in_by,omitempty"` // see State.CheckInBy; set after an alert that excuses its holder

	Displaced bool       `json:"displaced,omitempty"` // the office can no longer serve it at that time
	Reason    plan.Names `json:"reason,omitzero"`     // why, in the words of staff

	Delayed     bool       `json:"delayed,omitempty"`     // a stop of one of its services may delay today's visit
	DelayReason plan.Names `json:"delay_reason,omitzero"` // why the service is stopped, in the words of staff

	Place plan.Place `json:"place,omitzero"` // set if it is not the service's place for the rest of that day

	Lost     bool `json:"lost,omitempty"`      // the office can no longer read the holder's contact
	MailLate bool `json:"mail_late,omitempty"` // the holder should not count on mail
	Kept     bool `json:"kept,omitempty"`      // if the office's fault prevents confirming it, it is booked without confirmation
	Unsealed bool `json:"unsealed,omitempty"`  // for a hold: no computer that could encrypt a contact is on

	TakesNeeds bool `json:"takes_needs,omitempty"` // for a hold: the office's feature level allows Book.Needs

	NoTicket bool `json:"no_ticket,omitempty"` // it is today, but its service is closed for the day

	SMS SMSPromise `json:"sms,omitempty"`

	ProposedAt    queue.Moment `json:"proposed_at,omitempty"` // an earlier time that the waiting list has reserved for it
	ProposedUntil queue.Moment `json:"proposed_until,omitempty"`
}

// View returns the view of a booking, or false if there is none, it has expired or its day is over.
// The fields Unsealed and TakesNeeds are left to the caller.
func (s *State) View(q *queue.State, id ID, now queue.Moment) (View, bool) {
	b, known := s.Booking(id)
	isTemporary := b.Phase == Held || b.Phase == Unconfirmed
	expired := isTemporary && b.Until <= now && !b.completesOnTimeout()
	if !known || expired || b.Phase == Proposed || s.Past(b, now) {
		return View{}, false
	}

	proposal, _ := s.Proposal(id)
	if b.Phase == Unconfirmed {
		b.Until = b.ConfirmBy(now)
	}

	var excusedUntil queue.Moment
	if last := q.LastCheckIn(b.At); b.At <= now && last.Since(b.At) > q.Plan.Rules.Late() {
		excusedUntil = last
	}

	_, isReplaced := s.Replacement(b, now)
	isWithdrawn := b.Phase == Booked && b.Withdrawn

	// Below feature.MailOutcomes, somebody who is still filling in the form gets no warning of late
	// mail.
	mayWarnOfMail := b.Phase != Held || q.AtLevel(feature.MailOutcomes)

	var relinked ID // a later token's digest is not the booking's ID, so the view must name that
	if b.Link != "" {
		relinked = b.ID
	}

	halt, isHalted := s.haltOf(q, &b, now)
	var checkInBy queue.Moment
	if b.IsExcused() && !isHalted {
		checkInBy = s.CheckInBy(q, b)
	}

	stop, isDelayed := s.delayingStop(q, b, now)
	return View{
		Service: b.Service,
		Also:    b.Also,
		At:      b.At,
		Minutes: b.Minutes,
		People:  b.People,
		Phase:   b.Phase,
		Until:   b.Until,
		Code:    b.Code,
		Changes: b.Changes,
		Ticket:  b.Ticket,

		Booking:     relinked,
		Link:        b.Link,
		Readdressed: b.Readdressed,

		Unverified:       b.Unverified,
		MayChangeAddress: q.AtLevel(feature.ConfirmedAddresses),
		MayReducePeople:  b.Phase == Booked && b.Places() > 1 && q.AtLevel(feature.SmallerFamilies),

		Earlier:       b.Earlier != 0,
		ProposedAt:    proposal.At,
		ProposedUntil: proposal.Until,

		ByOffice:     b.ByOffice,
		OfficeReason: b.Reason,
		Replaced:     isReplaced,
		Delayed:      isDelayed,
		DelayReason:  stop.Reason,
		Alert:        isHalted && !halt.Drill,
		Drill:        halt.Drill,
		CheckInBy:    checkInBy,

		Displaced:    isWithdrawn || s.isDisplaced(q, b, now),
		Reason:       s.WhyWithdrawn(q, b),
		Place:        s.specialPlace(q, b),
		Lengthened:   b.IsLengthened(&q.Plan, s.Zone),
		ExcusedUntil: excusedUntil,

		Mails:    s.canMailHolder(b),
		MailLate: mayWarnOfMail && s.isMailLate(b, now),
		SMS:      s.smsPromise(b, now),
		Lost:     b.Lost,
		Kept:     b.completesOnTimeout(),
		NoTicket: s.Zone.Date(b.At) == s.Zone.Date(now) && !s.givesTicket(q, b, now),
	}, true
}

// givesTicket reports whether the holder of one of today's bookings could still come and check in.
func (s *State) givesTicket(q *queue.State, b Booking, now queue.Moment) bool {
	_, closes := q.HoursOf(b.Service)
	return now < closes && q.RefusesAtDesk(b.Service) == nil
}

// delayingStop returns a stop that may delay an appointment of today, or false if there is none. The ticket that its
// holder gets on arrival is judged by the same rule.
func (s *State) delayingStop(q *queue.State, b Booking, now queue.Moment) (queue.Stop, bool) {
	isToday := q.Day.Open && q.Day.Date == s.Zone.Date(b.At).String()
	if b.Phase != Booked || !isToday {
		return queue.Stop{}, false
	}

	for _, id := range b.Services() {
		if stop, _ := q.Stopped(id, now); stop.MayDelay(b.At) {
			return stop, true
		}
	}
	return queue.Stop{}, false
}

// specialPlace returns the place of an appointment, or zero if that is where its service is served that day.
// The two can differ through a chosen desk, or a stand-in for some hours.
func (s *State) specialPlace(q *queue.State, b Booking) plan.Place {
	day := q.Plan.On(s.Zone.Date(b.At))
	if place := b.PlaceOn(&q.Plan, day.During(s.Zone.Hours(b))); place != day.Place(b.Service) {
		return place
	}
	return plan.Place{}
}

// isDisplaced reports whether b is a future appointment that cannot be served, whether or not a
// review has withdrawn it yet.
func (s *State) isDisplaced(q *queue.State, b Booking, now queue.Moment) bool {
	if b.Phase != Booked || b.At < now {
		return false
	}

	date := s.Zone.Date(b.At)
	unseated := func(seat Seat) bool { return seat.ID == b.ID && seat.Desk == "" }
	return isCalledOff(q, b, date) || slices.ContainsFunc(s.SeatsAt(&q.Plan, date, now), unseated)
}
