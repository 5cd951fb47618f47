package booking

import (
	"cmp"
	"slices"
	"time"

	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Staff may book times that the public cannot. Their window first passes a Request to State.Check,
// and shows the Warning that comes back. The command that follows names the accepted warning, and
// is refused if another one applies by then. A request that fits no slot becomes an extra
// appointment; see extra.go.
//
// The offers are the hours and desks that residents can book, divided into slots. An offer's horizon
// is how many days ahead it reaches. A Vacancy is a time that is blocked for the public because the
// office moved or cancelled an appointment there.

// The limits of an appointment beyond the offers. The Zone is known for a year ahead.
const (
	MaxMinutes   = 480
	MaxDaysAhead = 365
)

// Request is a time that staff ask for. The offers do not bind them.
type Request struct {
	Booking ID // the booking being amended, if any
	Service plan.ServiceID
	Also    Also
	At      queue.Moment
	Minutes int         // zero means the usual length
	People  int         // zero means one
	Desk    plan.DeskID // "" means any
}

// Warning says what is unusual about a Request.
type Warning string

// The warnings, the most serious first.
const (
	Overlaps        Warning = "overlaps"          // each of its desks has an appointment then
	DeskAway        Warning = "desk_away"         // its desks are away for those hours
	Vacated         Warning = "vacated"           // it takes a Vacancy that somebody else has left
	Stopped         Warning = "stopped"           // the service is paused or stopped today
	OutsideHours    Warning = "outside_hours"     // the service is closed, or has its break, for some of the time
	ClosedToBooking Warning = "closed_to_booking" // the calendar takes no new bookings then
	NoOffer         Warning = "no_offer"          // residents cannot book the service
	BeyondHorizon   Warning = "beyond_horizon"    // they cannot book that day yet
	OfferFull       Warning = "offer_full"        // a desk is free, but the offer's places are used up
	OutsideOffer    Warning = "outside_offer"     // the offers have no such time, length or number of people
)

// Warnings returns all warnings, so that tests can check their texts.
func Warnings() []Warning {
	return []Warning{
		Overlaps, DeskAway, Vacated, Stopped, OutsideHours,
		ClosedToBooking, NoOffer, BeyondHorizon, OfferFull, OutsideOffer,
	}
}

// FeatureLevel returns the feature level that a command with this warning needs, or zero if the
// warning is as old as the commands that carry it.
func (w Warning) FeatureLevel() int {
	if w == ClosedToBooking {
		return feature.NoNewBookings
	}
	return 0
}

// Check returns the warning that staff must accept for a request, if any, or why it cannot be booked at all.
func (s *State) Check(q *queue.State, r Request, now queue.Moment) (Warning, *queue.Refusal) {
	old, _ := s.Booking(r.Booking) // zero for a new booking
	_, warning, refusal := s.bookingForRequest(q, old, r, now)
	return warning, refusal
}

// DeskFor returns the desk that would be planned for a request, or "" if it cannot be booked.
func (s *State) DeskFor(q *queue.State, r Request, now queue.Moment) plan.DeskID {
	old, _ := s.Booking(r.Booking)
	b, _, refusal := s.bookingForRequest(q, old, r, now)
	if refusal != nil {
		return ""
	}

	// The booking is seated in a copy of its day. A new booking needs some ID to be found there.
	b.ID = cmp.Or(b.ID, "new")
	b.Phase = Booked
	b.Withdrawn = false
	date := s.Zone.Date(b.At)
	trial := State{Zone: s.Zone, Bookings: slices.Clone(s.On(date))}
	trial.Index()
	trial.put(b)

	for _, seat := range trial.Seats(&q.Plan, date) {
		if seat.ID == b.ID {
			return seat.Desk
		}
	}
	return ""
}

// acceptedBooking is like bookingForRequest, but refuses a time that has a warning other than the
// one that staff have accepted.
func (s *State) acceptedBooking(q *queue.State, old Booking, r Request, accepted Warning, now queue.Moment) (Booking, *queue.Refusal) {
	b, warning, refusal := s.bookingForRequest(q, old, r, now)
	if refusal == nil && warning != "" && warning != accepted {
		refusal = refuse(PlaceTaken)
	}
	return b, refusal
}

// search returns the search for the slots that would satisfy r. It uses the staff's channel (the
// constant ByStaff), which needs no notice and may take every place.
func (r Request) search() Search {
	return Search{
		Service: r.Service,
		Also:    r.Also,
		ByStaff: ByStaff,
		Booking: r.Booking,
		People:  r.People,
		desk:    r.Desk,
		isExact: true,
	}
}

// appliedTo returns b with the services, time, people, desk and length that r asks for on a date.
func (r Request) appliedTo(q *queue.State, b Booking, date calendar.Date) Booking {
	b.Service = r.Service
	b.Also = r.Also
	b.At = r.At
	b.People = queue.StoredPeople(r.People)
	b.Desk = r.Desk
	b.Minutes = cmp.Or(r.Minutes, UsualMinutes(q, r.Service, r.Also, r.People, date))
	return b
}

// isSameVisitAndDesk reports whether two bookings take the same time from the same desks.
func (b *Booking) isSameVisitAndDesk(o *Booking) bool { return b.isSameVisit(o) && b.Desk == o.Desk }

// isSameVisit reports whether two bookings look the same to their holder. Their desks may differ.
func (b *Booking) isSameVisit(o *Booking) bool {
	return b.Service == o.Service && b.Also == o.Also && b.At == o.At && b.Minutes == o.Minutes && b.People == o.People
}

// bookingForRequest returns old changed as r asks, with the warning that staff must accept, if any.
// old is zero for a new booking. The result takes a slot of the offers if one is free, and is Extra
// otherwise. Nothing is stored.
func (s *State) bookingForRequest(q *queue.State, old Booking, r Request, now queue.Moment) (Booking, Warning, *queue.Refusal) {
	b := r.appliedTo(q, old, s.Zone.Date(r.At))

	// An amendment that changes neither the visit nor its desk needs no check.
	if b.isSameVisitAndDesk(&old) {
		return old, "", nil
	}

	if refusal := s.checkServices(q, b); refusal != nil {
		return b, "", refusal
	}
	// These fields keep the names of removed services. All of b's services exist, as just checked.
	b.Retired = nil
	b.RetiredAlso = nil

	// Try a free slot, and then a vacated one. Below feature.BookingBeyondOffers, staff are bound
	// by the offers too, so a refusal is final.
	slotted, refusal := s.slotFor(q, b, r.search(), r.Minutes, now)
	if refusal == nil || !q.AtLevel(feature.BookingBeyondOffers) {
		return slotted, "", refusal
	}
	if slotted, warning := s.vacatedSlot(q, b, r, now); warning != "" { // no warning means no such slot
		return slotted, warning, nil
	}

	// No slot fits, so b becomes an extra appointment. A new time must not be in the past, but the
	// current minute can still be booked.
	if b.At != old.At && b.At.Add(time.Minute) <= now {
		return b, "", refuse(TimePassed)
	}

	sched := s.schedule(&q.Plan, s.Zone.Date(b.At), r.search().isBlockedBy)
	b, warning, refusal := sched.asExtra(q, b, now)
	if refusal != nil {
		return b, warning, refusal
	}

	// Of the warnings that apply, return the most serious.
	isGraverThanVacated := warning == Overlaps || warning == DeskAway
	if !isGraverThanVacated && s.needsVacancy(sched, b, r.search()) {
		warning = Vacated
	}
	if warning == "" && sched.isClosedToBooking(&b) && !s.isAlreadyBookedAs(r.Booking, &b) {
		warning = ClosedToBooking
	}
	if warning == "" {
		warning = s.offerWarning(q, sched, b, r.search(), now)
	}
	return b, warning, nil
}

// checkServices refuses b if it could be booked at no time, for example because no desk serves all
// its services.
func (s *State) checkServices(q *queue.State, b Booking) *queue.Refusal {
	for _, id := range b.Services() {
		if _, known := q.Plan.Service(id); !known {
			facts := map[string]string{"service": string(id)}
			return &queue.Refusal{Code: queue.UnknownService, Facts: facts}
		}
	}

	canServe := func(d plan.Desk) bool { return b.isServedAt(&d) && (b.Desk == "" || b.Desk == d.ID) }
	switch {
	case len(s.Zone.Offsets) == 0:
		return wrongField("zone")
	case !b.Also.validAfter(b.Service):
		return wrongField("also")
	case !queue.ValidPeople(b.People):
		return wrongField("people")
	case !slices.ContainsFunc(q.Plan.Desks, canServe):
		return refuse(NoCommonDesk)
	}
	return nil
}

// asExtra marks b as booked by staff outside the published slots.
//
// It refuses b if its length is invalid, it is too far ahead, the office is closed, or no desk can
// serve it. Otherwise it returns the first warning that applies, if any: Overlaps, DeskAway,
// Stopped or OutsideHours.
func (sched *schedule) asExtra(q *queue.State, b Booking, now queue.Moment) (Booking, Warning, *queue.Refusal) {
	switch {
	case b.Minutes < 1 || b.Minutes > MaxMinutes || sched.zone.Hours(b).To > calendar.AllDay().To:
		return b, "", refuseOver(WrongLength, MaxMinutes)
	case sched.zone.Date(now).AddDays(MaxDaysAhead).Before(sched.day.Date):
		return b, "", refuse(TooFarAhead)
	case !sched.allowsCheckIn(q, &b):
		return b, "", refuse(OfficeClosed)
	}

	b.Extra = true
	b.Online = false
	b.OutsideOffers = false
	b.Despite = sched.obstacles(q, &b)

	v := sched.visit(b)
	if len(v.desks) == 0 {
		return b, "", refuse(NobodyThere)
	}

	// The desks that other appointments cannot do without are not available to b.
	sched.dropTiedDesks(&v)
	switch {
	case !hasDeskBeside(notWithdrawn(sched.visits), v):
		return b, Overlaps, nil
	case len(b.Despite.Absences) > 0:
		return b, DeskAway, nil
	case isStopped(q, &b, sched.day.Date), sched.isHalted(b.Service, now):
		return b, Stopped, nil
	case b.Despite.Closed+b.Despite.ClosedToday > 0:
		return b, OutsideHours, nil
	}
	return b, "", nil
}

// offerWarning returns the warning that explains why the offers have no place for b.
func (s *State) offerWarning(q *queue.State, sched *schedule, b Booking, search Search, now queue.Moment) Warning {
	reachesDay := func(o plan.Offer) bool {
		return !s.Zone.Date(now).AddDays(o.Horizon).Before(sched.day.Date)
	}
	hasSlot := func(o plan.Offer) bool {
		return slices.ContainsFunc(slices.Collect(s.slots(q, sched, o, search, now)), func(slot Booking) bool {
			return slot.At == b.At && slot.Minutes == b.Minutes && len(sched.visit(slot).desks) > 0
		})
	}
	lacksOffer := func(id plan.ServiceID) bool {
		return q.Plan.Rests(id) || len(q.Plan.OffersOf(id)) == 0
	}
	isBeyondHorizon := func(id plan.ServiceID) bool {
		return !slices.ContainsFunc(q.Plan.OffersOf(id), reachesDay)
	}

	switch {
	case b.anyService(lacksOffer):
		return NoOffer
	case b.anyService(isBeyondHorizon):
		return BeyondHorizon
	case slices.ContainsFunc(q.Plan.OffersOf(b.Service), hasSlot):
		return OfferFull
	}
	return OutsideOffer
}

// suggestEvery is the number of minutes between suggested times outside the offers.
const suggestEvery = 15

// Suggest returns the times of a date to propose to staff for r, ignoring r.At. Normally these are
// the free times of the offers. If no offer covers such a visit or such a day, they are the times
// at which the services are open and a desk is free.
func (s *State) Suggest(q *queue.State, r Request, date calendar.Date, now queue.Moment) (times []queue.Moment) {
	b := r.appliedTo(q, Booking{}, date)
	search := r.search()
	if s.checkServices(q, b) != nil {
		return nil
	}

	sched := s.schedule(&q.Plan, date, search.isBlockedBy)

	// The offers decide if they cover this day, and one of them takes a visit of this length and
	// this many people.
	takesVisit := func(o plan.Offer) bool {
		hasUsualLength := r.Minutes == 0 || r.Minutes == b.Places()*minutesWith(&q.Plan, &o, r.Also, date)
		return b.Places() <= o.MostPeople() && hasUsualLength
	}
	why := s.offerWarning(q, sched, b, search, now)
	isDayOffered := why != NoOffer && why != BeyondHorizon
	offersDecide := isDayOffered && slices.ContainsFunc(q.Plan.OffersOf(r.Service), takesVisit)
	if offersDecide || !q.AtLevel(feature.BookingBeyondOffers) {
		return s.Free(q, search, date, now)
	}

	// Otherwise each quarter of an hour is tried as an extra appointment.
	for _, part := range sched.hoursOf(r.Service).Open.Parts() {
		for t := part.From; t < part.To; t += suggestEvery {
			b.At, _ = s.Zone.Moment(date, t) // zero, and so skipped, if the clocks leave that time out
			if b.At <= now {
				continue
			}

			extra, warning, refusal := sched.asExtra(q, b, now)
			isFree := warning == "" && refusal == nil
			if isFree && !sched.isClosedToBooking(&extra) && !s.needsVacancy(sched, extra, search) {
				times = append(times, b.At)
			}
		}
	}
	return times
}
