package booking

import (
	"slices"
	"time"

	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

// This file decides whether a slot has room for one more booking. Three limits apply: the offer's
// number of places at any moment, a free desk for each visit, and the share of each hour that is
// reserved for walk-ins (residents who take a ticket without an appointment).
//
// An offer gives the hours and desks at which some services can be booked, and its places are how
// many appointments may run at once. A visit is a booking with the desks that could serve it. A
// stand-in is a desk that takes over the services of an absent colleague.

// pool is the part of an offer whose places and desk time a service shares with other services.
type pool struct {
	plan.Offer               // with only the services that share the pool
	open       calendar.Span // when the service is open
	desks      []deskTime    // the desks that serve these services and are not away all day
	allDesks   []deskTime    // the same for the whole offer
}

// deskTime is when a desk works while a service is open.
type deskTime struct {
	desk    int // index into the plan's desks
	working calendar.Span
}

// poolOf returns the pool of a service: its department's part of offer or, below
// [feature.DepartmentPlaces], the whole offer.
func (sched *schedule) poolOf(q *queue.State, offer plan.Offer, service plan.ServiceID) *pool {
	open := sched.hoursOf(service).Open
	for _, known := range sched.pools {
		if known.ID == offer.ID && known.open == open && slices.Contains(known.Services, service) {
			return known
		}
	}

	offer = offer.On(sched.day.Date)
	own := &pool{Offer: offer, open: open}
	for _, part := range sched.day.ByDepartment(offer) {
		if q.AtLevel(feature.DepartmentPlaces) && slices.Contains(part.Services, service) {
			own.Offer = part
		}
	}

	own.desks = sched.deskTimes(&own.Offer, open)
	own.allDesks = own.desks
	if len(own.Services) < len(offer.Services) {
		own.allDesks = sched.deskTimes(&offer, open)
	}
	sched.pools = append(sched.pools, own)
	return own
}

// deskTimes returns when each desk of offer, and each stand-in, works within the hours open. Desks
// that are away all day are left out.
func (sched *schedule) deskTimes(offer *plan.Offer, open calendar.Span) (list []deskTime) {
	for _, shift := range sched.shiftsOf(offer.Services, offer.Includes) {
		if shift.hours.Valid() {
			list = append(list, deskTime{desk: shift.desk, working: open.Within(shift.hours)})
		}
	}
	return list
}

// fits reports whether offer has room for b, beside the visits that the schedule has already.
func (sched *schedule) fits(offer *pool, b Booking) bool {
	v := sched.visit(b)
	sched.dropTiedDesks(&v)
	if !sched.leavesWalkInShare(offer, &b) || !sched.fitsAt(offer, &v, b.At) {
		return false
	}

	// The number of simultaneous visits rises only where one begins, so it is enough to check those
	// moments.
	for i := range sched.visits {
		if at := sched.visits[i].At; b.At < at && at < b.ends() && !sched.fitsAt(offer, &v, at) {
			return false
		}
	}
	return true
}

// dropTiedDesks removes from the new visit v each desk that another visit is tied to. A visit is
// tied to its only possible desk if it is extra, has a chosen desk or has several services. This is
// needed because fitsAt checks single moments, but a visit cannot change desks halfway.
func (sched *schedule) dropTiedDesks(v *visit) {
	for i := range sched.visits {
		other := &sched.visits[i]
		isTied := len(other.desks) == 1 && (other.Desk != "" || !other.isInSlots())
		if isTied && other.overlap(v.At, v.ends()) > 0 {
			v.desks = slices.DeleteFunc(v.desks, func(desk int) bool { return desk == other.desks[0] })
		}
	}
}

// fitsAt reports whether, at one moment, the offer has a place left for v and a desk can be found for it.
func (sched *schedule) fitsAt(offer *pool, v *visit, at queue.Moment) bool {
	// Every visit that is under way needs a desk, but only the visits for the pool's services use
	// its places. Of these places, at most offer.Online can be booked online.
	var m matching
	taken := 0
	online := 0
	for i := range sched.visits {
		other := &sched.visits[i]
		if other.At > at || at >= other.ends() {
			continue
		}

		m.add(other) // a visit that gets no desk is in nobody's way, so the result does not matter
		if other.isAmong(offer.Services) {
			taken++
			if other.Online {
				online++
			}
		}
	}

	lacksOnlinePlace := v.Online && online >= offer.Online
	if taken >= offer.Places || lacksOnlinePlace {
		return false
	}
	return m.add(v)
}

// leavesWalkInShare reports whether, with b added, each clock hour that b overlaps keeps the
// offer's WalkIn percent of the desks' time free. Nothing is reserved at times when no tickets are
// issued.
//
// For example, two desks work 120 minutes in an hour. With a WalkIn of 25, at most 90 of these
// minutes can be booked.
func (sched *schedule) leavesWalkInShare(offer *pool, b *Booking) bool {
	begins := sched.zone.TimeOfDay(b.At)

	// hour is the start of each clock hour that b overlaps, in minutes since midnight, and from is
	// the same time as a moment. A visit from 9:50 to 10:10 is checked in the hours of 9:00 and
	// 10:00.
	for hour := begins - begins%60; hour < begins+calendar.TimeOfDay(b.Minutes); hour += 60 {
		from := b.At.Add(time.Duration(hour-begins) * time.Minute)
		booked := b.overlap(from, from.Add(time.Hour))

		// A single slot that is alone in its hour is measured against the desks of the whole offer.
		// Otherwise a long slot would never fit a department of one desk.
		desks := offer.desks
		if b.Minutes == offer.Minutes {
			desks = offer.allDesks
		}
		for i := range sched.visits {
			other := &sched.visits[i]
			if overlap := other.overlap(from, from.Add(time.Hour)); overlap > 0 && shareAny(other.desks, offer.desks) {
				booked += overlap
				desks = offer.desks // b is not alone in this hour
			}
		}

		hourSpan := calendar.Span{From: hour, To: hour + 60}
		if !sched.hasBookableTime(desks, hourSpan, b.Service, booked, offer.WalkIn) {
			return false
		}
	}
	return true
}

// hasBookableTime reports whether desks can give the booked duration of an hour to appointments,
// and still keep percent of their time for walk-ins.
func (sched *schedule) hasBookableTime(desks []deskTime, hour calendar.Span, service plan.ServiceID, booked time.Duration, percent int) bool {
	working := 0
	for i := range desks {
		working += desks[i].working.Within(hour).Minutes()
	}

	// fits reports whether booked <= working - walkIns*percent/100, where walkIns is the number of
	// desk minutes from which the share is reserved. Both sides are multiplied by 100, to avoid
	// rounding.
	fits := func(walkIns int) bool {
		return booked*100 <= time.Duration(working*100-walkIns*percent)*time.Minute
	}
	hours := sched.hoursOf(service)

	// The share is first taken from all working minutes. That is the final answer if tickets are
	// issued whenever the service is open.
	if fits(working) {
		return true
	}
	if hours.Tickets == hours.Open {
		return false
	}

	// Otherwise the share applies only to the minutes in which walk-ins can come. If the hour has
	// no such minutes, nothing is reserved.
	walkIns := 0
	for i := range desks {
		walkIns += sched.ticketsAt(desks[i].desk).Within(desks[i].working).Within(hour).Minutes()
	}
	return walkIns == 0 || fits(walkIns)
}

// ticketsAt returns the hours in which tickets are issued for any service of the desk with the
// given index, including the services for which it stands in.
func (sched *schedule) ticketsAt(desk int) calendar.Span {
	hours, known := sched.tickets[desk]
	if known {
		return hours
	}

	planned := &sched.plan.Desks[desk]
	standsIn := slices.Contains(sched.day.StandIns(), planned.ID)
	for i := range sched.plan.Services {
		service := &sched.plan.Services[i]
		if service.Resting {
			continue
		}

		isOwn := slices.Contains(planned.Services, service.ID)
		if isOwn || (standsIn && sched.day.Serves(planned, service.ID)) {
			hours = hours.Union(sched.hoursOf(service.ID).Tickets)
		}
	}

	sched.tickets[desk] = hours
	return hours
}

// shareAny reports whether any of desks occurs in times.
func shareAny(desks []int, times []deskTime) bool {
	for i := range times {
		if slices.Contains(desks, times[i].desk) {
			return true
		}
	}
	return false
}
