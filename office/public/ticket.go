package public

import (
	"time"

	"okienko/office/booking"
	"okienko/office/feature"
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The web program gets every ticket of the day, but must not be able to act on any. So it gets no
// ticket's ID, only digests (keys). When a holder opens their page, the web program computes the
// key of the ID in the address, and finds the ticket by it.
//
// A ticket is first copied from the state into a "reading", which withForecast completes later. Its
// staffing says whether anybody calls its service, and if not, why and until when. A ticket's aliases
// are the other IDs that open it: from its paper, and from its appointment's link.

// Key is the digest of a ticket's ID, of an alias or of its short code. It finds the ticket for
// whoever knows one of these, and reveals none of them.
type Key string

// KeyOf returns the key of a ticket's identifier.
func KeyOf(id queue.TicketID) Key { return Key(booking.Digest("ticket " + string(id))) }

// keyOfAlias is like [KeyOf], but returns "" for a ticket without that alias.
func keyOfAlias(alias queue.TicketID) Key {
	if alias == "" {
		return ""
	}
	return KeyOf(alias)
}

// KeyOfShortCode returns the key of a queue.ShortCode.
func KeyOfShortCode(code string) Key { return Key(booking.Digest("short " + code)) }

// Ticket is what its holder sees of a ticket. It is comparable, to tell when a page has changed.
//
// Ahead counts the tickets that would be called before it. [Ticket.Step] turns the fields into what
// the holder should do next.
type Ticket struct {
	Key      Key            `json:"key"`
	ShortKey Key            `json:"short_key"`
	Number   string         `json:"number"`
	Service  plan.ServiceID `json:"service"`
	Lang     string         `json:"lang"`
	Phase    queue.Phase    `json:"phase"`
	Alert    bool           `json:"alert,omitempty"` // an alert has stopped its building
	Drill    bool           `json:"drill,omitempty"` // that alert is only a drill

	Also booking.Also `json:"also,omitzero"` // the additional services of its appointment, until it ends

	// Place is set while it waits for one desk, or for an appointment whose further services or hours decide the room.
	Place plan.Place `json:"place,omitzero"`

	// The keys of its queue.Aliases.
	PaperKey   Key `json:"paper_key,omitempty"`
	BookingKey Key `json:"booking_key,omitempty"`

	// While it waits.
	Ahead      int          `json:"ahead,omitempty"`
	Wait       Wait         `json:"wait,omitzero"`
	Unstaffed  bool         `json:"unstaffed,omitempty"`    // no desk calls its service now
	InVisit    bool         `json:"in_visit,omitempty"`     // see Offer.InVisit
	Break      bool         `json:"break,omitempty"`        // it is Unstaffed because of a break
	Back       queue.Moment `json:"back,omitempty"`         // when the break ends, if that is known
	Absent     bool         `json:"absent,omitempty"`       // its holder did not come when called, and will be called again
	Booked     queue.Moment `json:"booked,omitempty"`       // the time of its appointment, if it still waits for that
	Stay       bool         `json:"stay,omitempty"`         // whichever clerk calls will come to the resident
	StandIn    bool         `json:"stand_in,omitempty"`     // only desks of another department call its service now
	Postponed  queue.Moment `json:"postponed,omitempty"`    // end of the time that its holder asked for, while it runs
	MayGiveUp  bool         `json:"give_up,omitempty"`      // queue.GiveUpOnline would be accepted, and there is still a place to give up
	MayPutOff  bool         `json:"put_off,omitempty"`      // queue.Postpone would be accepted, and the turn is not known to be far
	KeptToNext bool         `json:"kept_to_next,omitempty"` // the day has closed, and it waits for the next

	BeforeOpening bool `json:"before_opening,omitempty"`  // see Offer.BeforeOpening
	MayBeginEarly bool `json:"may_begin_early,omitempty"` // see Offer.MayBeginEarly
	OnGroundFloor bool `json:"on_ground_floor,omitempty"` // its MeetingMode is OnGroundFloor

	Midday queue.Interval `json:"midday,omitzero"` // the break in the hours, if Wait reaches into it
	Advice Advice         `json:"advice,omitzero"`
	Stop   Stop           `json:"stop,omitzero"`

	// Early is set while its appointment is not near. It then has no Wait: a free desk may call it, but need not.
	Early bool `json:"early,omitempty"`

	// Delayed is set while a pause covers the time of its appointment. That is told in place of a wait.
	Delayed bool `json:"delayed,omitempty"`

	// NoShowMargin is how many minutes before Wait.From the call may come if no expected appointment turns up.
	NoShowMargin int `json:"no_show_margin,omitempty"`

	// AfterHours is set if no call is expected before closing time. Whoever steps out may then find the door locked.
	AfterHours bool `json:"after_hours,omitempty"`

	Risk      Risk         `json:"risk,omitempty"`      // set while it waits or is parked, and after closing the day has dropped it
	Closes    queue.Moment `json:"closes,omitempty"`    // with MayNotReach: when its service closes, if that is still to come
	Busy      bool         `json:"busy,omitempty"`      // every desk that calls its service has somebody
	Overnight bool         `json:"overnight,omitempty"` // if today does not reach it, it waits for the next day

	// While it is parked.
	Resumes       queue.Moment `json:"resumes,omitempty"`     // when it waits again by itself
	MayReportBack bool         `json:"report_back,omitempty"` // queue.ReportBack would be accepted
	ReturnTo      int          `json:"return_to,omitempty"`   // the desk to which its holder simply comes back
	ReturnRoom    string       `json:"return_room,omitempty"` // the OwnRoom of that desk

	AskAt int `json:"ask_at,omitempty"` // the desk that has parked it, or that can call it again although it is finished

	Call     Call `json:"call,omitzero"`      // while it is called or served
	Answered bool `json:"answered,omitempty"` // it is still Called, but its holder is taken to be at the desk
}

// Answer returns the same as [Answers.Ticket], for a caller that has only the public view.
func (t *Ticket) Answer() Answer {
	o := Offer{
		Staffed:       !t.Unstaffed,
		InVisit:       t.InVisit,
		Break:         t.Break,
		Back:          t.Back,
		Wait:          t.Wait,
		Midday:        t.Midday,
		Across:        !t.Midday.IsZero(),
		Risk:          t.Risk,
		Busy:          t.Busy,
		Advice:        t.Advice,
		Early:         t.Early,
		Delayed:       t.Delayed,
		Stop:          t.Stop,
		BeforeOpening: t.BeforeOpening,
		MayBeginEarly: t.MayBeginEarly,
	}
	return Answer{Offer: o, People: t.Ahead, Booked: t.Booked}
}

// EarliestCallMinutes returns the minutes until the earliest likely call, even if no expected appointment turns
// up. Whatever lets the holder stay away from the hall must use it, and not Wait.From.
func (t *Ticket) EarliestCallMinutes() int { return t.Wait.From - t.NoShowMargin }

// ticketReading is what was read of a ticket from the state. withForecast completes it, without the state.
type ticketReading struct {
	Ticket
	id       queue.TicketID
	aliases  queue.Aliases
	issued   queue.Moment
	told     *queue.Range // the wait that its holder was told when it was issued
	staffing staffing
	answerBy queue.Moment // when a called holder is assumed to have arrived; zero if the office assumes nothing
}

// baseReading returns the part of a ticket's reading that needs no Answers.
func baseReading(s *queue.State, t *queue.Ticket) ticketReading {
	r := ticketReading{
		Ticket:  Ticket{Number: t.Number(), Service: t.Service, Lang: t.Lang, Phase: t.Phase},
		id:      t.ID,
		aliases: t.Aliases,
		issued:  t.Issued,
		told:    t.Told,
	}

	if t.Phase.Live() {
		r.Also = booking.AlsoOf(s.FurtherServices(t)...)
	}
	if t.Dropped() {
		r.Risk = NotToday
	}
	if t.Phase == queue.Parked || s.MayCallAgain(t) { // its holder may go back to the desk that had it
		desk, _ := s.Plan.Desk(t.Desk)
		r.AskAt = desk.Number
		r.Stay = ClerkComes(s, *t, t.Desk)
	}
	return r
}

// readTickets returns the tickets at the given indexes, without the people ahead of them.
func (answers Answers) readTickets(indexes []int) []ticketReading {
	all := make([]ticketReading, 0, len(indexes))
	for _, i := range indexes {
		t := &answers.state.Tickets[i]
		all = append(all, answers.readTicket(t, 0))
	}
	return all
}

// readTicket reads a ticket in any phase. ahead is the number of people ahead of it, if it is
// waiting.
func (answers Answers) readTicket(t *queue.Ticket, ahead int) ticketReading {
	if t.Phase == queue.Waiting {
		return answers.readWaiting(t, ahead)
	}

	r := baseReading(answers.state, t)
	switch {
	case t.InHand():
		r.Call = CallNow(answers.state, *t, t.Desk)
		if t.Phase == queue.Called && answers.state.ArrivalAssumed() {
			r.answerBy = answers.state.AnswerBy(*t)
		}
	case t.Phase == queue.Parked:
		r.staffing = answers.staffingFor(t)
		if desk, ok := returnDesk(answers.state, t); ok {
			r.ReturnTo = desk.Number
			r.ReturnRoom = ownRoomFor(&answers.state.Plan, answers.day, desk, t.Service)
			r.staffing = r.staffing.withOwnClerk()
		}
		r.Resumes = t.ParkedUntil
		r.MayReportBack = answers.state.AtLevel(feature.ReportingBack)
	}
	return r
}

// readWaiting reads a waiting ticket.
func (answers Answers) readWaiting(t *queue.Ticket, ahead int) ticketReading {
	r := baseReading(answers.state, t)
	r.Overnight = answers.state.Overnight(*t)
	r.Ahead = ahead

	// Begin with the service's staffing, and adjust it to this ticket.
	r.staffing = answers.staffingFor(t)
	if desk, isKept := answers.state.KeptFor(t); isKept {
		r.staffing = r.staffing.withOwnClerkOnBreak(desk.Break.Until, t.KeptUntil)
	} else if t.ForDesk != "" || t.ForPerson != "" {
		// The ticket was sent to one desk or clerk. Candidate names that desk or clerk only while they
		// are calling, and the ticket then has somebody to call it even if its service has not.
		if c := answers.state.Candidate(t); c.Desk != "" || c.Person != "" {
			r.staffing = r.staffing.withOwnClerk()
		}
	}
	if answers.state.BookedOutsideHours(t) {
		// Staff have chosen that time, so neither a break nor the opening delays it.
		r.staffing.breaks = nil
		r.staffing.opens = min(r.staffing.opens, t.Booked)
		r.staffing.awaitsOpening = false
	}
	r.staffing.stage = answers.stages.OfTicket(t) // like the service's, but its holder is not warned before the call is expected

	r.KeptToNext = !answers.state.Day.Open
	r.Absent = t.AbsentAt != 0 && t.Calls > 0 // Calls has only the calls that count towards being missed
	r.MayGiveUp = !t.Held()                   // a desk without a connection holds it, and may have called it already
	if len(t.Needs) > 0 {                     // most tickets have none, and finding the venue takes time
		meeting := VenueNow(answers.state, *t, answers.at).MeetingMode(t.Needs)
		r.Stay = meeting.ClerkComes()
		r.OnGroundFloor = meeting == OnGroundFloor
	}
	r.StandIn = answers.hasStandIn(t.Service)
	r.MayPutOff = r.MayGiveUp && t.Postponed == 0 && !r.KeptToNext // a ticket can be postponed only once

	r.Booked = bookedTime(t)
	r.Place = answers.specialPlace(t, r.Also)
	stop, _ := answers.state.Stopped(t.Service, answers.at) // zero, which delays nothing, unless staff have suspended the service
	r.Delayed = stop.MayDelay(r.Booked)
	if r.Booked != 0 && !r.Delayed { // the stop does not affect the booked time
		r.staffing.stop = Stop{}
	}

	if until := t.PostponedUntil(); until > answers.at {
		r.Postponed = until
	}
	return r
}

// hasStandIn reports whether a desk that does not usually serve a service is expected to call it
// today.
func (answers Answers) hasStandIn(id plan.ServiceID) bool {
	has, known := answers.standIns[id]
	if !known {
		has = len(standIns(answers.state, id)) > 0
		answers.standIns[id] = has
	}
	return has
}

// bookedTime returns the time of a ticket's appointment, or zero if it has none or has been
// transferred or continued since. Either of these adds an entry to [queue.Ticket.Legs].
func bookedTime(t *queue.Ticket) queue.Moment {
	if t.Class == queue.Booked && len(t.Legs) == 0 {
		return t.Booked
	}
	return 0
}

// isEarly reports whether a booked time is not near yet.
func isEarly(booked, now queue.Moment) bool { return booked > now.Add(NearWithin*time.Minute) }

// MayCallEarly reports whether a booked time is not near yet, and neither an absence nor a break rules out a call before it.
func (o Offer) MayCallEarly(booked, now queue.Moment) bool {
	return isEarly(booked, now) && !o.Advice.Given() && o.Back <= booked
}

// withForecast completes the reading with a forecast, as of at. f is used only for a waiting
// ticket.
func (r ticketReading) withForecast(f *forecast.Forecast, at queue.Moment) Ticket {
	t := r.Ticket
	t.Key = KeyOf(r.id)
	t.ShortKey = KeyOfShortCode(queue.ShortCode(r.id))
	t.PaperKey = keyOfAlias(r.aliases.Paper)
	t.BookingKey = keyOfAlias(r.aliases.Booking)
	t.Answered = r.answerBy != 0 && at >= r.answerBy

	if t.Phase == queue.Waiting {
		o := r.offer(f, at)
		t.Unstaffed = !o.Staffed
		t.InVisit = o.InVisit
		t.Break = o.Break
		t.Back = o.Back
		t.BeforeOpening = o.BeforeOpening
		t.MayBeginEarly = o.MayBeginEarly
		t.Wait = o.Wait
		t.NoShowMargin = r.noShowMargin(o.Wait, f, at)
		t.Midday = o.Midday
		t.Stop = o.Stop
		t.Risk = o.Risk
		t.Busy = o.Busy
		t.Advice = o.Advice
		t.Early = o.Early

		earliestCall := at.Add(time.Duration(t.Wait.From) * time.Minute)
		t.AfterHours = r.staffing.closes != 0 && earliestCall >= r.staffing.closes
		t.MayGiveUp = t.MayGiveUp && t.Step() != StepNotToday

		// Postponing is pointless while the call is far off, and harmful if the day might end
		// first.
		isFarOff := t.Early || t.EarliestCallMinutes() > NearWithin
		t.MayPutOff = t.MayPutOff && !isFarOff && r.staffing.risk(at.Add(queue.PostponeFor), at) == ""
	}

	if t.Phase == queue.Parked {
		t.Risk = r.staffing.asOf(at).risk(max(at, t.Resumes), at)
		t.MayReportBack = t.MayReportBack && t.Risk != NotToday
	}

	if t.Risk == MayNotReach && at < r.staffing.closes {
		t.Closes = r.staffing.closes
	}
	return t
}

// noShowMargin returns how many minutes before told.From the call may come if the expected
// appointments do not turn up. For example, if the holder is told 20 to 30 minutes, but would be
// called in 5 without those appointments, the margin is 15.
func (r ticketReading) noShowMargin(told Wait, f *forecast.Forecast, at queue.Moment) int {
	earliest, mayBeDelayed := f.EarliestCall(r.id, r.Service)
	if !mayBeDelayed || !told.Known {
		return 0
	}

	// The earliest time is adjusted like the told wait, since a break delays the call whoever comes.
	expected := forecast.Wait{Range: queue.Range{From: earliest, To: told.To}}
	return max(0, told.From-r.staffing.asOf(at).wait(expected, f.At).From)
}

// offer returns the staffing and the wait of a waiting ticket.
func (r ticketReading) offer(f *forecast.Forecast, at queue.Moment) Offer {
	r.staffing = r.staffing.asOf(at)
	o := r.staffing.offer(at)
	o.Delayed = r.Delayed
	o.MayBeginEarly = r.staffing.mayBeginEarly

	// Long before its appointment, a ticket is told no wait. Its risk is judged at the booked time.
	if o.MayCallEarly(r.Booked, at) {
		o.Early = true
		o.Risk = r.staffing.risk(r.Booked, at)
		o.Midday = queue.Interval{}
		return o
	}

	wait, known := f.Ticket(r.id)
	since := f.At

	// Until the forecast knows a new ticket, repeat the wait that was told when it was issued.
	isNewerThanForecast := !known && f.At <= r.issued
	if isNewerThanForecast && r.told != nil && r.Booked == 0 {
		wait = forecast.Wait{Range: *r.told}
		known = true
		since = r.issued
	}

	if known {
		o.Wait = r.staffing.wait(wait, since)
	}
	o.Risk = r.staffing.risk(max(latestCall(wait.Range, at), r.Postponed), at)
	if o.Risk == NotToday {
		o.Wait = Wait{}
	}

	// The midday break is mentioned only if the wait may reach into it.
	o.Across = o.reachesBreak(at)
	if !o.Across {
		o.Midday = queue.Interval{}
	}
	return o
}
