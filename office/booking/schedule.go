package booking

import (
	"slices"
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// schedule is one date's bookings under a plan, each with the desks that could serve it.
type schedule struct {
	plan   *plan.Plan
	zone   Zone
	day    plan.Day
	hours  map[plan.ServiceID]calendar.Span // a cache of openHours
	visits []visit                          // by time

	desks map[deskKey][]int // cache of desksOf
}

// visit is a booking with the desks that could serve it.
type visit struct {
	Booking
	desks []int // indexes into the plan's desks
}

type deskKey struct {
	offer   plan.OfferID
	service plan.ServiceID
}

// schedule returns the schedule of a date, with the bookings for which include returns true.
func (s *State) schedule(p *plan.Plan, date calendar.Date, include func(Booking) bool) *schedule {
	sched := &schedule{plan: p, zone: s.Zone, day: p.On(date), hours: make(map[plan.ServiceID]calendar.Span), desks: make(map[deskKey][]int)}
	for _, b := range s.On(date) {
		if include(b) {
			sched.visits = append(sched.visits, sched.visit(b))
		}
	}
	return sched
}

// visit finds the desks for a booking: those of every offer whose hours hold it. It need not begin
// where a slot does, so a new length of slots displaces nobody.
func (sched *schedule) visit(b Booking) visit {
	v := visit{Booking: b}
	from := sched.zone.TimeOfDay(b.At)
	holds := func(s calendar.Span) bool { return s.Holds(from, from+calendar.TimeOfDay(b.Minutes)) }
	if !holds(sched.openHours(b.Service)) {
		return v
	}
	for _, offer := range sched.plan.Appointments {
		if slices.Contains(offer.Services, b.Service) && holds(sched.day.Bookable(offer, b.Service)) {
			v.desks = append(v.desks, sched.desksOf(offer, b.Service)...)
		}
	}
	return v
}

// openHours returns the planned hours of a service, which are resolved once for all its slots.
func (sched *schedule) openHours(id plan.ServiceID) calendar.Span {
	hours, known := sched.hours[id]
	if !known {
		hours = sched.day.Service(id).Planned
		sched.hours[id] = hours
	}
	return hours
}

// desksOf returns the desks of an offer that are present and serve one of its services.
func (sched *schedule) desksOf(offer plan.Offer, service plan.ServiceID) []int {
	list, known := sched.desks[deskKey{offer.ID, service}]
	if known {
		return list
	}
	for i, desk := range sched.plan.Desks {
		if offer.Includes(desk) && desk.Offers(service) && !sched.day.Absent(desk.ID) {
			list = append(list, i)
		}
	}
	sched.desks[deskKey{offer.ID, service}] = list
	return list
}

// pool is the part of an offer whose places and desks' time a service shares with others.
type pool struct {
	plan.Offer       // with only those services
	desks      []int // that serve them, and are present
	allDesks   int   // how many the whole offer has
}

// poolOf returns the pool of a service: its department's part of an offer, or below plan.FollowLevel all of it.
func (sched *schedule) poolOf(q *queue.State, offer plan.Offer, service plan.ServiceID) pool {
	own := pool{Offer: offer}
	for _, part := range sched.plan.ByDepartment(offer) {
		if q.AtLevel(plan.FollowLevel) && slices.Contains(part.Services, service) {
			own.Offer = part
		}
	}
	for i, desk := range sched.plan.Desks {
		if !offer.Includes(desk) || sched.day.Absent(desk.ID) {
			continue
		}
		if own.allDesks++; own.Includes(desk) {
			own.desks = append(own.desks, i)
		}
	}
	return own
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
// desks' time free.
func (sched *schedule) leavesWalkInShare(offer pool, b Booking) bool {
	open := sched.openHours(b.Service)
	begins := sched.zone.TimeOfDay(b.At)
	for hour := begins - begins%60; hour < begins+calendar.TimeOfDay(b.Minutes); hour += 60 {
		from := b.At.Add(time.Duration(hour-begins) * time.Minute)
		booked, desks := b.overlap(from, from.Add(time.Hour)), len(offer.desks)
		if b.Minutes == offer.Minutes {
			desks = offer.allDesks // for the hour's first slot, or a long one would never fit a department of one desk
		}
		for _, other := range sched.visits {
			if t := other.overlap(from, from.Add(time.Hour)); t > 0 && shareAny(other.desks, offer.desks) {
				booked, desks = booked+t, len(offer.desks)
			}
		}
		working := time.Duration(desks) * time.Duration(open.Within(calendar.Span{From: hour, To: hour + 60}).Minutes()) * time.Minute
		if booked*100 > working*time.Duration(100-offer.WalkIn) {
			return false
		}
	}
	return true
}

func shareAny(a, b []int) bool {
	return slices.ContainsFunc(a, func(i int) bool { return slices.Contains(b, i) })
}
