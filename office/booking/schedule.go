package booking

import (
	"slices"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// Both the search for free times and the planning of desks begin with the same question: which
// desks could serve each booking of a day? A schedule answers it from the plan's offers, hours and
// absences. A stand-in is a desk that takes over the services of an absent colleague.

// usesCalendar reports whether a plan has ever had a calendar entry. No older log has such a plan,
// so rules that have only the plan at hand use this in place of the feature level.
func usesCalendar(p *plan.Plan) bool { return p.CalendarVersion > 0 || len(p.Calendar) > 0 }

// schedule is one date's bookings under a plan, each with the desks that could serve it. It caches
// the hours of each service and offer, which are needed for every slot.
type schedule struct {
	plan   *plan.Plan
	zone   Zone
	day    plan.Day
	visits []visit // by time, and then any vacancies
	halts  []Halt

	covers   func(plan.ServiceID) bool // if set, fill leaves out the bookings that have no such service
	isFilled bool                      // set by State.fillFor

	services map[plan.ServiceID]*serviceDay // cache of serviceOf
	pools    []*pool                        // cache of poolOf
	tickets  map[int]calendar.Span          // cache of ticketsAt
	doors    map[plan.SiteID]calendar.Span  // cache of doorsOf; nil until it is needed
}

// visit is a booking with the desks that could serve it.
type visit struct {
	Booking
	desks     []int // indexes into the plan's desks
	ownDesks  int   // how many of them are not stand-ins; these come first
	lacksDesk bool  // another of its desks is away at that time
}

// serviceDay is when a service is open on one date, and how it is offered.
type serviceDay struct {
	id        plan.ServiceID
	hours     plan.PlannedHours
	offers    []*plan.Offer // the plan's offers that include it
	filled    []plan.Offer  // cache of State.offersFor
	offerDays []*offerDay   // cache of offerOf
}

// offerDay is when and where an offer has a service on one date.
type offerDay struct {
	offer    plan.OfferID
	bookable calendar.Span
	shifts   []shift // nil until shiftsFor is called
}

// shift is when somebody is expected at a desk.
type shift struct {
	desk  int           // index into the plan's desks
	hours calendar.Span // zero if it is away all day
	isOwn bool          // it does not merely stand in
}

// indexedDays returns the days of a plan, for work on the bookings of many dates.
func indexedDays(p *plan.Plan) plan.Days { return plan.Days{Plan: p}.Indexed() }

// emptySchedule returns a schedule for day that has no visits yet.
func (s *State) emptySchedule(p *plan.Plan, day plan.Day) *schedule {
	return &schedule{
		plan:     p,
		zone:     s.Zone,
		day:      day,
		halts:    s.Halts,
		services: make(map[plan.ServiceID]*serviceDay),
		tickets:  make(map[int]calendar.Span),
	}
}

// schedule returns the schedule in which a new booking must fit, with the bookings for which include returns true.
func (s *State) schedule(p *plan.Plan, date calendar.Date, include func(Booking) bool) *schedule {
	sched := s.emptySchedule(p, p.On(date))
	s.fill(sched, include)
	return sched
}

// fill adds the day's bookings for which include returns true to an empty schedule.
//
// A booking is undecided if it lacks a desk only because of a closure or an absence that may be
// over by then. It keeps the desks that it would have without that calendar entry.
func (s *State) fill(sched *schedule, include func(Booking) bool) {
	var certain *schedule // the day without such entries, made when first needed
	bookings := s.On(sched.day.Date)
	if sched.covers == nil {
		sched.indexFor(bookings)
	}

	// Visits are large, so they are counted before room is made for them.
	var included []*Booking
	for i := range bookings {
		b := &bookings[i]
		isCovered := sched.covers == nil || b.anyService(sched.covers)
		if isCovered && include(*b) {
			included = append(included, b)
		}
	}
	sched.visits = slices.Grow(sched.visits, len(included))

	for _, b := range included {
		v := sched.visit(*b)
		if len(v.desks) == 0 && !b.Withdrawn && !sched.day.IsCertain() {
			if certain == nil {
				certain = s.emptySchedule(sched.plan, sched.day.Certain())
			}
			v = certain.visit(*b)
		}
		sched.visits = append(sched.visits, v)
	}
}

// visit returns b with the desks that could serve it: the desks of every offer whose hours contain
// b. The booking need not begin where a slot does, so changing the length of slots displaces
// nobody.
func (sched *schedule) visit(b Booking) visit {
	if b.Extra {
		return sched.extraVisit(b)
	}

	v := visit{Booking: b}
	hours := sched.zone.Hours(b)
	sched.addOffered(&v, b.Service, hours)

	// A desk must also suit each additional service, and match the desk that staff have chosen.
	for _, id := range b.Also.used() {
		other := visit{Booking: b}
		sched.addOffered(&other, id, hours)
		v.intersectDesks(other)
	}

	if b.Desk != "" {
		v.intersectDesks(sched.staffedVisit(&b))
	}
	return v
}

// addOffered adds to v the desks that the offers have for one of its services at its hours.
func (sched *schedule) addOffered(v *visit, id plan.ServiceID, hours calendar.Span) {
	service := sched.serviceOf(id)
	if !service.hours.Open.Holds(hours.From, hours.To) {
		return
	}

	for _, offer := range service.offers {
		sched.addDesksOf(v, offer, service, hours)
	}

	// If all offers of the service have been removed since v was booked, any of its desks will do.
	if v.OutsideOffers && len(service.offers) == 0 {
		sched.addDesksOf(v, &plan.Offer{Services: []plan.ServiceID{id}}, service, hours)
	}
}

// addDesks adds to v the desks whose shifts contain all of hours.
func (v *visit) addDesks(shifts []shift, hours calendar.Span) {
	v.desks = slices.Grow(v.desks, len(shifts))
	for _, shift := range shifts {
		switch {
		case !shift.hours.Holds(hours.From, hours.To):
			v.lacksDesk = v.lacksDesk || shift.isOwn
		case shift.isOwn:
			v.desks = slices.Insert(v.desks, v.ownDesks, shift.desk)
			v.ownDesks++
		default:
			v.desks = append(v.desks, shift.desk)
		}
	}
}

// addDesksOf adds to v the desks that offer has for a service, if its bookable hours contain v's hours.
// If v is OutsideOffers, it is enough that the service could be booked then by an offer for all its
// opening hours.
func (sched *schedule) addDesksOf(v *visit, offer *plan.Offer, service *serviceDay, hours calendar.Span) {
	isBookable := sched.offerOf(offer, service).bookable.Holds(hours.From, hours.To)
	if !isBookable && v.OutsideOffers {
		isBookable = sched.day.Bookable(plan.Offer{WhenOpen: true}, service.id).Holds(hours.From, hours.To)
	}
	if isBookable {
		v.addDesks(sched.shiftsFor(offer, service), hours)
	}
}

// serviceOf returns a service on the schedule's day.
func (sched *schedule) serviceOf(id plan.ServiceID) *serviceDay {
	service := sched.services[id]
	if service == nil {
		service = &serviceDay{id: id, hours: sched.day.PlannedHours(id), offers: sched.day.OffersWith(id)}
		sched.services[id] = service
	}
	return service
}

// hoursOf returns a service's planned hours on the schedule's day.
func (sched *schedule) hoursOf(id plan.ServiceID) plan.PlannedHours { return sched.serviceOf(id).hours }

// offerOf returns when and where offer has a service on the schedule's day.
func (sched *schedule) offerOf(offer *plan.Offer, service *serviceDay) *offerDay {
	for _, day := range service.offerDays {
		if day.offer == offer.ID {
			return day
		}
	}

	day := &offerDay{offer: offer.ID, bookable: sched.day.BookableBy(*offer, service.id, sched.hoursOf)}
	service.offerDays = append(service.offerDays, day)
	return day
}

// shiftsFor returns the shifts of the desks at which offer has a service, and of their stand-ins.
func (sched *schedule) shiftsFor(offer *plan.Offer, service *serviceDay) []shift {
	day := sched.offerOf(offer, service)
	if day.shifts == nil {
		day.shifts = sched.shiftsOf([]plan.ServiceID{service.id}, func(desk *plan.Desk) bool {
			return slices.Contains(desk.Services, service.id) && offer.Includes(desk)
		})
	}
	return day.shifts
}

// indexFor indexes the schedule's day, if that takes less time than going through all desks for
// each of the bookings.
func (sched *schedule) indexFor(bookings []Booking) {
	const scansPerIndex = 20
	if len(bookings) > scansPerIndex {
		sched.day = sched.day.Indexed()
	}
}

// shiftsOf returns the shifts of the desks that match, and of their stand-ins. A desk that matches
// must have one of the given services.
func (sched *schedule) shiftsOf(services []plan.ServiceID, match func(*plan.Desk) bool) (list []shift) {
	const usualDesks = 12 // few services have more
	isAnyAway := false
	candidates := sched.day.CandidateDesks(services)
	for _, i := range candidates {
		if desk := &sched.plan.Desks[i]; match(desk) {
			if list == nil {
				list = make([]shift, 0, min(len(candidates), usualDesks))
			}
			hours := sched.day.Expected(desk.ID)
			list = append(list, shift{desk: i, hours: hours, isOwn: true})
			isAnyAway = isAnyAway || hours != calendar.AllDay()
		}
	}
	if !isAnyAway {
		return list
	}

	standIns := sched.day.StandIns()
	if len(standIns) == 0 {
		return list
	}
	for i := range sched.plan.Desks {
		if desk := &sched.plan.Desks[i]; slices.Contains(standIns, desk.ID) && !match(desk) {
			list = append(list, shift{desk: i, hours: sched.day.DeskHours(desk, match)})
		}
	}
	return list
}
