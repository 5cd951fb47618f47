package booking

import (
	"slices"
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// usesCalendar reports whether a plan has ever had an entry. No older log has such a plan, so rules that have only
// the plan at hand ask this in place of the feature level.
func usesCalendar(p *plan.Plan) bool { return p.CalendarVersion > 0 || len(p.Calendar) > 0 }

// schedule is one date's bookings under a plan, each with the desks that could serve it. It resolves each service and
// offer once for all their slots.
type schedule struct {
	plan   *plan.Plan
	zone   Zone
	day    plan.Day
	visits []visit // by time

	services map[plan.ServiceID]plan.PlannedHours // cache of hoursOf
	offers   map[offerKey]*offerDay               // cache of offerOf
}

// visit is a booking with the desks that could serve it.
type visit struct {
	Booking
	desks     []int // indexes into the plan's desks
	ownDesks  int   // how many of them are no stand-ins; these come first
	lacksDesk bool  // another of its desks is away at that time
}

type offerKey struct {
	offer   plan.OfferID
	service plan.ServiceID
}

// offerDay is when and where an offer has a service on one date.
type offerDay struct {
	bookable calendar.Span
	shifts   []shift
}

// shift is when somebody is expected at a desk.
type shift struct {
	desk  int           // index into the plan's desks
	hours calendar.Span // zero if it is away all day
	isOwn bool          // it does not merely stand in
}

func (s *State) emptySchedule(p *plan.Plan, day plan.Day) *schedule {
	return &schedule{plan: p, zone: s.Zone, day: day, services: make(map[plan.ServiceID]plan.PlannedHours), offers: make(map[offerKey]*offerDay)}
}

// schedule returns the schedule in which a new booking must fit, with the bookings for which include returns true.
// Those that are undecided keep their desks, which they may yet need.
func (s *State) schedule(p *plan.Plan, date calendar.Date, include func(Booking) bool) *schedule {
	sched := s.emptySchedule(p, p.On(date))
	var certain *schedule
	for _, b := range s.On(date) {
		if !include(b) {
			continue
		}
		v := sched.visit(b)
		if len(v.desks) == 0 && !b.Withdrawn && !sched.day.IsCertain() {
			if certain == nil {
				certain = s.emptySchedule(p, sched.day.Certain())
			}
			v = certain.visit(b)
		}
		sched.visits = append(sched.visits, v)
	}
	return sched
}

// visit finds the desks for a booking: those of every offer whose hours hold it. It need not begin
// where a slot does, so a new length of slots displaces nobody.
func (sched *schedule) visit(b Booking) visit {
	v, at := visit{Booking: b}, sched.zone.Hours(b)
	if !sched.hoursOf(b.Service).Open.Holds(at.From, at.To) {
		return v
	}
	for i := range sched.plan.Appointments {
		offer := &sched.plan.Appointments[i]
		if !slices.Contains(offer.Services, b.Service) || !sched.isBookable(offer, &b, at) {
			continue
		}
		for _, shift := range sched.offerOf(offer, b.Service).shifts {
			switch {
			case !shift.hours.Holds(at.From, at.To):
				v.lacksDesk = v.lacksDesk || shift.isOwn
			case shift.isOwn:
				v.desks = slices.Insert(v.desks, v.ownDesks, shift.desk)
				v.ownDesks++
			default:
				v.desks = append(v.desks, shift.desk)
			}
		}
	}
	return v
}

// isBookable reports whether an offer has the hours of a booking.
func (sched *schedule) isBookable(offer *plan.Offer, b *Booking, at calendar.Span) bool {
	return sched.offerOf(offer, b.Service).bookable.Holds(at.From, at.To) ||
		b.ForTicket && sched.day.Bookable(plan.Offer{WhenOpen: true}, b.Service).Holds(at.From, at.To)
}

func (sched *schedule) hoursOf(id plan.ServiceID) plan.PlannedHours {
	hours, known := sched.services[id]
	if !known {
		hours = sched.day.PlannedHours(id)
		sched.services[id] = hours
	}
	return hours
}

func (sched *schedule) offerOf(offer *plan.Offer, service plan.ServiceID) *offerDay {
	key := offerKey{offer.ID, service}
	day := sched.offers[key]
	if day == nil {
		serves := func(desk *plan.Desk) bool { return slices.Contains(desk.Services, service) && offer.Includes(*desk) }
		day = &offerDay{sched.day.Bookable(*offer, service), sched.shiftsOf(serves)}
		sched.offers[key] = day
	}
	return day
}

// shiftsOf returns those of the desks that match, and of their stand-ins.
func (sched *schedule) shiftsOf(match func(*plan.Desk) bool) (list []shift) {
	isAnyAway := false
	for i := range sched.plan.Desks {
		if desk := &sched.plan.Desks[i]; match(desk) {
			hours := sched.day.DeskHours(desk, match)
			list, isAnyAway = append(list, shift{i, hours, true}), isAnyAway || hours != calendar.AllDay()
		}
	}
	for i := 0; isAnyAway && i < len(sched.plan.Desks); i++ {
		if desk := &sched.plan.Desks[i]; sched.day.StandsIn(desk.ID, match).Valid() && !match(desk) {
			list = append(list, shift{desk: i, hours: sched.day.DeskHours(desk, match)})
		}
	}
	return list
}

// pool is the part of an offer whose places and desks' time a service shares with others.
type pool struct {
	plan.Offer            // with only those services
	desks      []deskTime // that serve them, and are present
	allDesks   []deskTime // of the whole offer
}

// deskTime is when a desk works while a service is open, and when it has walk-ins then.
type deskTime struct {
	desk             int
	working, walkIns calendar.Span
}

// poolOf returns the pool of a service: its department's part of an offer, or below plan.FollowLevel all of it.
func (sched *schedule) poolOf(q *queue.State, offer plan.Offer, service plan.ServiceID) pool {
	own := pool{Offer: offer}
	for _, part := range sched.plan.ByDepartment(offer) {
		if q.AtLevel(plan.FollowLevel) && slices.Contains(part.Services, service) {
			own.Offer = part
		}
	}
	own.desks = sched.deskTimes(&own.Offer, service)
	if own.allDesks = own.desks; len(own.Services) < len(offer.Services) {
		own.allDesks = sched.deskTimes(&offer, service)
	}
	return own
}

// deskTimes returns those of an offer's desks. While a service gives no tickets, a desk still has the walk-ins of its
// other services.
func (sched *schedule) deskTimes(offer *plan.Offer, service plan.ServiceID) (list []deskTime) {
	hours := sched.hoursOf(service)
	for _, shift := range sched.shiftsOf(func(desk *plan.Desk) bool { return offer.Includes(*desk) }) {
		if !shift.hours.Valid() {
			continue
		}
		t := deskTime{shift.desk, hours.Open.Within(shift.hours), hours.Tickets.Within(shift.hours)}
		for i := 0; t.walkIns != t.working && i < len(sched.plan.Services); i++ {
			if other := &sched.plan.Services[i]; !other.Resting && sched.day.Serves(&sched.plan.Desks[t.desk], other.ID) {
				t.walkIns = t.walkIns.Union(sched.hoursOf(other.ID).Tickets.Within(t.working))
			}
		}
		list = append(list, t)
	}
	return list
}

// fits reports whether an offer has room for one more booking. The number of visits at once rises
// only where one begins, so those moments are enough to check.
func (sched *schedule) fits(offer pool, b Booking) bool {
	v := sched.visit(b)
	if !sched.leavesWalkInShare(offer, b) || !sched.fitsAt(offer, v, b.At) {
		return false
	}
	return !slices.ContainsFunc(sched.visits, func(other visit) bool {
		return b.At < other.At && other.At < b.Ends() && !sched.fitsAt(offer, v, other.At)
	})
}

// fitsAt reports whether, at one moment, the offer has a place left for v and a desk can be found for it.
func (sched *schedule) fitsAt(offer pool, v visit, at queue.Moment) bool {
	var m matching
	taken, online := 0, 0
	for _, other := range sched.visits {
		if other.At > at || at >= other.Ends() {
			continue
		}
		m.add(other)
		if slices.Contains(offer.Services, other.Service) {
			taken++
			if other.Online {
				online++
			}
		}
	}
	return taken < offer.Places && (!v.Online || online < offer.Online) && m.add(v)
}

// leavesWalkInShare reports whether, with b, each clock hour that it overlaps keeps the offer's WalkIn percent of the
// desks' time free. Time without tickets keeps none.
func (sched *schedule) leavesWalkInShare(offer pool, b Booking) bool {
	begins := sched.zone.TimeOfDay(b.At)
	for hour := begins - begins%60; hour < begins+calendar.TimeOfDay(b.Minutes); hour += 60 {
		from := b.At.Add(time.Duration(hour-begins) * time.Minute)
		booked, desks := b.overlap(from, from.Add(time.Hour)), offer.desks
		if b.Minutes == offer.Minutes {
			desks = offer.allDesks // for the hour's first slot, or a long one would never fit a department of one desk
		}
		for _, other := range sched.visits {
			if t := other.overlap(from, from.Add(time.Hour)); t > 0 && shareAny(other.desks, offer.desks) {
				booked, desks = booked+t, offer.desks
			}
		}
		working, walkIns := minutesIn(desks, calendar.Span{From: hour, To: hour + 60})
		if (walkIns > 0 || working == 0) && booked*100 > time.Duration(working*100-walkIns*offer.WalkIn)*time.Minute {
			return false
		}
	}
	return true
}

func minutesIn(desks []deskTime, hour calendar.Span) (working, walkIns int) {
	for i := range desks {
		t := &desks[i]
		minutes := t.working.Within(hour).Minutes()
		if working += minutes; t.walkIns != t.working {
			minutes = t.walkIns.Within(hour).Minutes()
		}
		walkIns += minutes
	}
	return working, walkIns
}

func shareAny(desks []int, times []deskTime) bool {
	for i := range times {
		if slices.Contains(desks, times[i].desk) {
			return true
		}
	}
	return false
}
