package booking

import (
	"slices"
	"time"

	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

// This file finds free times. An offer gives the hours and desks at which some services can be
// booked. The search cuts those hours into slots (State.slots), and keeps the slots that still have
// room (see slots_capacity.go). Booking a time runs the same search, so exactly the times that are
// shown as free can be booked. A schedule is one day's hours, desks and booked visits.
//
// Staff can also stop a service during the business day. A stop calls off the appointments that it
// covers. A pause is a stop that leaves them valid, and only takes no new ones.

// Day is a date with the times that are free on it.
type Day struct {
	Date calendar.Date  `json:"date"`
	Free []queue.Moment `json:"free"`
}

// Search asks for the free times of a service.
type Search struct {
	Service plan.ServiceID `json:"service"`
	ByStaff Channel        `json:"by_staff,omitempty"` // who searches: the constant Online or ByStaff
	Booking ID             `json:"booking,omitempty"`  // the hold or booking being moved, which does not block itself
	People  int            `json:"people,omitempty"`   // zero means one; a booking being moved keeps its own number
	Also    Also           `json:"also,omitzero"`      // a booking being moved keeps its own services

	Unfinished Holds `json:"unfinished,omitzero"` // the resident's own holds, which block nothing

	desk    plan.DeskID // the desk that staff have chosen, if any
	isExact bool        // People and Also replace those of the booking being moved

	takesVacancy bool // slots that the office has vacated (see Vacancy) count as free; staff then get a warning
}

// withOwnServices returns search with the additional services of the booking that it would move, if
// any.
func (s *State) withOwnServices(search Search) Search {
	if b := s.bookingBeingMoved(search); b != nil {
		search.Also = b.Also
	}
	return search
}

// bookingBeingMoved returns the booking whose people and services the search keeps, or nil. A hold
// is not yet a booking in that sense: its resident may still choose other people and services.
func (s *State) bookingBeingMoved(search Search) *Booking {
	if search.Booking != "" && !search.isExact {
		if b := s.booking(search.Booking); b != nil && b.Phase != Held {
			return b
		}
	}
	return nil
}

// FreeDays returns the days that have free times, as far ahead as the service's offers allow.
func (s *State) FreeDays(q *queue.State, search Search, now queue.Moment) []Day {
	search = s.withOwnServices(search)

	var days []Day
	for day := range q.Plan.HoursFrom(s.Zone.Date(now), bookableDays(&q.Plan, search.Service)) {
		if free := s.free(q, s.emptySchedule(&q.Plan, day), search, now); len(free) > 0 {
			days = append(days, Day{Date: day.Date, Free: free})
		}
	}
	return days
}

// bookableDays returns for how many days, from today on, a service's offers allow bookings.
func bookableDays(p *plan.Plan, service plan.ServiceID) (count int) {
	for _, offer := range p.OffersOf(service) {
		count = max(count, offer.Horizon+1)
	}
	return count
}

// Free returns the free times of a date, in order.
func (s *State) Free(q *queue.State, search Search, date calendar.Date, now queue.Moment) []queue.Moment {
	return s.free(q, s.emptySchedule(&q.Plan, q.Plan.On(date)), s.withOwnServices(search), now)
}

// free returns the free times of a schedule's day, in order. It fills the schedule if that is empty.
func (s *State) free(q *queue.State, sched *schedule, search Search, now queue.Moment) (free []queue.Moment) {
	for _, offer := range s.offersFor(sched, search) {
		free = slices.AppendSeq(free, s.freeIn(q, sched, offer, search, now, nil))
	}

	slices.Sort(free)
	return slices.Compact(free)
}

// freeIn is like free, for one offer. It checks a slot only when the caller asks for the next time.
// If skips is not nil, the times for which it returns true are left out without a check.
func (s *State) freeIn(
	q *queue.State, sched *schedule, offer plan.Offer, search Search, now queue.Moment, skips func(queue.Moment) bool,
) func(yield func(queue.Moment) bool) {
	return func(yield func(queue.Moment) bool) {
		var places *pool
		for b := range s.slots(q, sched, offer, search, now) {
			if skips != nil && skips(b.At) {
				continue
			}
			if places == nil { // only now, since a day without slots needs no visits
				s.fillFor(sched, search)
				places = sched.poolOf(q, offer, search.Service)
			}

			isFree := sched.fits(places, b) && s.fitsAdditionalServices(q, sched, search, &b, places, now)
			if isFree && !yield(b.At) {
				return
			}
		}
	}
}

// fillFor adds all that blocks a search to a schedule, unless it has done so before.
func (s *State) fillFor(sched *schedule, search Search) {
	if !sched.isFilled {
		s.fill(sched, search.isBlockedBy)
		s.addVacancies(sched, search)
		sched.isFilled = true
	}
}

// offersFor returns the offers in which a search may look. A resting (suspended) service has none,
// except that staff can still move its appointments.
func (s *State) offersFor(sched *schedule, search Search) []plan.Offer {
	if sched.day.Rests(search.Service) && (search.ByStaff == Online || s.booking(search.Booking) == nil) {
		return nil
	}

	service := sched.serviceOf(search.Service)
	if service.filled == nil {
		service.filled = make([]plan.Offer, len(service.offers))
		for i, offer := range service.offers {
			service.filled[i] = offer.Filled()
		}
	}
	return service.filled
}

// isBlockedBy reports whether b takes up a slot for this search. The booking being moved does not, nor does its
// proposal.
func (search Search) isBlockedBy(b Booking) bool {
	own := search.Booking != "" && (b.ID == search.Booking || b.For == search.Booking)
	isUnfinished := b.Phase == Held && search.Unfinished.Has(b.ID)
	return b.blocksSlot(search.ByStaff) && !own && !isUnfinished
}

// assignSlot returns b with the length and channel of the slot at b.At, or a refusal if that time
// is not free.
func (s *State) assignSlot(q *queue.State, b Booking, channel Channel, now queue.Moment) (Booking, *queue.Refusal) {
	return s.slotFor(q, b, searchFor(b, channel), anyLength, now)
}

// searchFor returns the search for the times that b could have.
func searchFor(b Booking, channel Channel) Search {
	return Search{Service: b.Service, Also: b.Also, ByStaff: channel, Booking: b.ID, People: b.People}
}

// anyLength makes slotFor accept a slot of any length.
const anyLength = 0

// slotFor is like assignSlot, but for any search. Unless minutes is zero, the slot must be that
// long.
func (s *State) slotFor(q *queue.State, b Booking, search Search, minutes int, now queue.Moment) (Booking, *queue.Refusal) {
	return s.slotIn(q, s.emptySchedule(&q.Plan, q.Plan.On(s.Zone.Date(b.At))), b, search, minutes, now)
}

// slotIn is like slotFor, with a schedule of b's date. It fills the schedule if that is empty.
func (s *State) slotIn(q *queue.State, sched *schedule, b Booking, search Search, minutes int, now queue.Moment) (Booking, *queue.Refusal) {
	s.fillFor(sched, search)
	for _, offer := range s.offersFor(sched, search) {
		for slot := range s.slots(q, sched, offer, search, now) {
			isWanted := slot.At == b.At && (minutes == 0 || minutes == slot.Minutes)
			if !isWanted {
				continue
			}
			places := sched.poolOf(q, offer, b.Service)
			if !sched.fits(places, slot) || !s.fitsAdditionalServices(q, sched, search, &slot, places, now) {
				continue
			}

			b.Desk = slot.Desk
			b.Minutes = slot.Minutes
			b.Online = slot.Online
			b.Extra = false
			b.Despite = nil
			b.OutsideOffers = sched.replacesTicket(offer, slot)
			return b, nil
		}
	}
	return b, refuse(PlaceTaken)
}

// isChangedByEntries reports whether calendar entries have changed a service's opening hours on
// this day, or its bookable hours in offer.
func (sched *schedule) isChangedByEntries(offer *plan.Offer, id plan.ServiceID) bool {
	if len(sched.day.Entries()) == 0 {
		return false
	}

	withoutEntries := *sched.plan
	withoutEntries.Calendar = nil
	usual := withoutEntries.On(sched.day.Date)
	return usual.PlannedHours(id).Open != sched.hoursOf(id).Open ||
		usual.Bookable(*offer, id) != sched.offerOf(offer, sched.serviceOf(id)).bookable
}

// replacesTicket reports whether slot lies outside its offer's own hours, at a time without
// tickets. A calendar entry offers such slots in place of tickets. A booking in such a slot is
// marked OutsideOffers, so that it stays valid if that entry is removed.
func (sched *schedule) replacesTicket(offer plan.Offer, slot Booking) bool {
	hours := sched.zone.Hours(slot)
	offer = offer.On(sched.day.Date)
	isInOwnHours := offer.WhenOpen || offer.Hours[sched.day.Date.Weekday()].Holds(hours.From, hours.To)
	return !isInOwnHours && !sched.hoursOf(slot.Service).Tickets.Holds(hours.From, hours.To)
}

// slots yields a template booking for each slot of offer on the schedule's day that the search may
// book now, whether or not the slot is free. The slots come in order.
func (s *State) slots(q *queue.State, sched *schedule, offer plan.Offer, search Search, now queue.Moment) func(yield func(Booking) bool) {
	return func(yield func(Booking) bool) {
		offer := offer.On(sched.day.Date)
		people := s.peopleFor(offer, search)
		date := sched.day.Date
		earliest, isOpen := s.bookableFrom(&offer, search.ByStaff, date, now)
		if people == 0 || !isOpen || !search.Also.validAfter(search.Service) || sched.isHalted(search.Service, now) {
			return
		}

		hours := sched.slotHours(&offer, search.Service)
		if !hours.Valid() {
			return
		}

		length := calendar.TimeOfDay(people * minutesWith(sched.plan, &offer, search.Also, date))
		open := sched.hoursOf(search.Service).Open
		closed := sched.closedToBooking(search.Service, search.Also)
		isBusinessDay := q.Day.Date == date.String() // on no other day can staff have closed a slot
		b := Booking{
			Service: search.Service,
			Also:    search.Also,
			Desk:    search.desk,
			Minutes: int(length),
			Online:  search.ByStaff == Online,
		}

		// A slot begins every offer.Minutes, even if the visit is longer. For example, with slots of 15
		// minutes, a family of two can book 9:00-9:30 or 9:15-9:45.
		for _, part := range hours.Parts() {
			for t := part.From; t+length <= part.To; t += calendar.TimeOfDay(offer.Minutes) {
				at, exists := s.Zone.Moment(date, t) // false in the hour that is skipped when the clocks go forward
				b.At = at

				// A calendar entry may close some hours to new bookings. A booking that already has
				// this time and these services may keep it.
				isAhead := exists && at > earliest
				takesNoNew := closed.Valid() && closed.Within(calendar.Span{From: t, To: t + length}).Valid()
				isBarred := takesNoNew && !s.isAlreadyBookedAs(search.Booking, &b)
				isClosed := !open.Holds(t, t+length) || (isBusinessDay && isClosedToNew(q, b, date))
				if isAhead && !isBarred && !isClosed && !yield(b) {
					return
				}
			}
		}
	}
}

// slotHours returns the hours that are cut into a service's slots of offer. They are zero if none
// of its desks is staffed.
func (sched *schedule) slotHours(offer *plan.Offer, id plan.ServiceID) calendar.Span {
	service := sched.serviceOf(id)
	hours := sched.offerOf(offer, service).bookable
	isStaffed := func(s shift) bool { return s.hours.Valid() }
	if !hours.Valid() || !slices.ContainsFunc(sched.shiftsFor(offer, service), isStaffed) {
		return calendar.Span{}
	}

	// The service's breaks are cut out of the offer's hours, so that the slots begin anew after
	// each break. An offer with a break of its own keeps its grid of slots instead, unless the
	// calendar has changed the day. State.slots then drops the slots that overlap a break of the service.
	open := service.hours.Open
	if !hours.HasBreak() || (open.HasBreak() && sched.isChangedByEntries(offer, id)) {
		for _, gap := range open.Breaks() {
			hours = hours.Without(gap)
		}
	}
	return hours
}

// bookableFrom returns the moment after which a slot of offer must begin to be bookable now. It
// returns false if nothing on date can be booked, because the date is too far ahead or too near.
func (s *State) bookableFrom(offer *plan.Offer, channel Channel, date calendar.Date, now queue.Moment) (queue.Moment, bool) {
	switch today := s.Zone.Date(now); {
	case today.AddDays(offer.Horizon).Before(date):
		return 0, false
	case channel == Online:
		earliest := now.Add(time.Duration(offer.Notice) * time.Minute)
		firstDay := today.AddDays(offer.NoticeDays)
		return earliest, !date.Before(firstDay)
	}
	return now, true
}

// peopleFor returns for how many people a search is, or zero if an offer does not take that many. A family that has
// booked can still move after the manager has lowered the limit.
func (s *State) peopleFor(offer plan.Offer, search Search) int {
	if b := s.bookingBeingMoved(search); b != nil {
		return b.Places()
	}
	if search.People > offer.MostPeople() {
		return 0
	}
	return max(1, search.People)
}

// MostPeople returns for how many people one appointment for a service can be made through a channel.
func MostPeople(q *queue.State, service plan.ServiceID, channel Channel) int {
	most := 1
	for _, offer := range q.Plan.OffersOf(service) {
		if q.AtLevel(feature.FamilyBookings) && (channel == ByStaff || offer.Online > 0) {
			most = max(most, offer.MostPeople())
		}
	}
	return most
}

// CalledOff returns today's coming appointments that cannot take place, because their service was
// stopped, the hours were shortened or the day was closed. They stay booked: nothing cancels them.
func (s *State) CalledOff(q *queue.State, now queue.Moment) []Booking {
	var list []Booking
	today := s.Zone.Date(now)
	for _, b := range s.On(today) {
		isExpected := b.Phase == Booked || b.Phase == Unconfirmed
		if isExpected && b.At >= now && isCalledOff(q, b, today) {
			list = append(list, b)
		}
	}
	return list
}

// isCalledOff reports whether date is the current business day, and staff have made b impossible by
// a stop, shorter hours, a break or closing the day.
func isCalledOff(q *queue.State, b Booking, date calendar.Date) bool {
	if q.Day.Date != date.String() {
		return false
	}
	if b.Extra {
		return isExtraCalledOff(q, &b)
	}
	return b.anyService(func(id plan.ServiceID) bool { return isServiceCalledOff(q, &b, id) })
}

// isServiceCalledOff is [isCalledOff] for one service of an ordinary booking for today.
func isServiceCalledOff(q *queue.State, b *Booking, id plan.ServiceID) bool {
	if !q.Day.Open {
		return true
	}
	if stop, stopped := q.Stopped(id, b.At); stopped && !stop.Pause {
		return true
	}

	// If staff have set no hours by hand, the plan's hours apply. The schedule checks those, so
	// nothing is called off here. The copy of the hours in q.Day is not used, since it lags behind
	// a new calendar entry until the leader updates it.
	if q.Day.ByPlan && usesCalendar(&q.Plan) {
		return false
	}

	opens, closes := q.HoursOf(id)
	return b.At < opens || b.Ends() > closes || q.Day.Of(id).BreakAt(b.At).Overlaps(b.At, b.Ends())
}

// isClosedToNew reports whether the slot b, if it is today, can no longer be booked. A pause keeps
// its appointments, but takes no new ones.
func isClosedToNew(q *queue.State, b Booking, date calendar.Date) bool {
	return isStopped(q, &b, date) || isCalledOff(q, b, date)
}

// isStopped reports whether b is today, and a stop or a pause covers its start.
func isStopped(q *queue.State, b *Booking, date calendar.Date) bool {
	return b.anyService(func(id plan.ServiceID) bool {
		_, stopped := q.Stopped(id, b.At)
		return stopped && q.Day.Date == date.String()
	})
}

// onlineUntil returns the deadline for booking the time at online, by the longest notice that the
// service's offers require.
func (s *State) onlineUntil(q *queue.State, id plan.ServiceID, at, now queue.Moment) queue.Moment {
	until := at
	for _, offer := range q.Plan.OffersOf(id) {
		until = min(until, at.Add(-time.Duration(offer.Notice)*time.Minute))

		// With NoticeDays of 2, a Friday can be booked until Wednesday ends, so Thursday is too
		// late.
		firstDayTooLate := s.Zone.Date(at).AddDays(1 - offer.NoticeDays)
		midnight, _ := s.Zone.Moment(firstDayTooLate, 0)

		// If that midnight has passed, this offer no longer has the time online, and so sets no
		// deadline by days.
		if offer.NoticeDays > 0 && midnight > now {
			until = min(until, midnight)
		}
	}
	return until
}
