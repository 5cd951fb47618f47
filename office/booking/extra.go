package booking

import (
	"cmp"
	"slices"
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// An extra appointment is one that staff have made beyond the offers, for example in the lunch
// break or at a desk that is already busy. It needs no free slot and displaces nobody, but later
// bookings must avoid its time. It is withdrawn only for a cause that staff could not know when
// they made it, so it stores the Obstacles that existed then.
//
// Terms in this file:
//   - The offers are the hours and desks that residents can book.
//   - A withdrawn appointment is one that the office can no longer serve. It stays booked, and is
//     restored if it gets a desk again.
//   - A visit is a booking with the desks that could serve it, so a visit without desks gets withdrawn.
//   - Hours "set by hand" are today's hours after staff have overridden the plan (Day.ByPlan is false).
//   - A stop is an order by staff to suspend a service today. A pause is a stop that keeps appointments.

// Obstacles lists what was already in the way of an extra appointment when staff made it.
type Obstacles struct {
	Closed      int            `json:"closed,omitempty"`       // its minutes in which the plan had one of its services closed
	ClosedToday int            `json:"closed_today,omitempty"` // its minutes outside the hours that staff had set by hand
	ByHand      bool           `json:"by_hand,omitempty"`      // the building was open only because of hours set by hand
	Stop        queue.Moment   `json:"stop,omitempty"`         // when the latest stop of its services began
	Closures    []plan.EntryID `json:"closures,omitempty"`     // the closures that overlapped it
	Absences    []plan.EntryID `json:"absences,omitempty"`     // the absences for part of the day, if they left it no desk
	Withdrawn   []ID           `json:"withdrawn,omitempty"`    // the withdrawn appointments that overlapped it
}

// obstacles returns what is currently in the way of b's time.
func (sched *schedule) obstacles(q *queue.State, b *Booking) *Obstacles {
	hours := sched.zone.Hours(*b)
	known := &Obstacles{
		Closed:   sched.closedMinutes(b),
		ByHand:   !sched.isBuildingOpen(b),
		Closures: sched.closuresOver(b),
	}

	if q.Day.Date == sched.day.Date.String() {
		known.Stop = latestStop(q, b)
		known.ClosedToday = minutesClosedByHand(q, b)
	}

	if len(sched.staffedVisit(b).desks) == 0 {
		for _, entry := range sched.day.Entries() {
			if entry.What == plan.Away && entry.During.Within(hours).Valid() {
				known.Absences = append(known.Absences, entry.ID)
			}
		}
	}

	for i := range sched.visits {
		other := &sched.visits[i]
		if other.Withdrawn && other.Phase == Booked && other.overlap(b.At, b.ends()) > 0 {
			known.Withdrawn = append(known.Withdrawn, other.ID)
		}
	}
	return known
}

// notWithdrawn returns the visits that are not withdrawn. The result may be all itself.
func notWithdrawn(all []visit) []visit {
	isWithdrawn := func(v visit) bool { return v.Withdrawn }
	if !slices.ContainsFunc(all, isWithdrawn) {
		return all
	}
	return slices.DeleteFunc(slices.Clone(all), isWithdrawn)
}

// unseatReplaced handles the withdrawn visits whose time staff have since given to an extra
// appointment. Unless there is room for both, it removes the desks of such a visit in all, so that
// the visit stays withdrawn.
func unseatReplaced(all []visit) {
	var replaced []ID
	for i := range all {
		if v := &all[i]; v.Despite != nil && len(v.desks) > 0 {
			replaced = append(replaced, v.Despite.Withdrawn...)
		}
	}
	if len(replaced) == 0 {
		return
	}

	// Start with all other visits, and let each replaced visit back in if a desk is left for it.
	isReplaced := func(v visit) bool { return v.Withdrawn && slices.Contains(replaced, v.ID) }
	seated := slices.DeleteFunc(slices.Clone(all), isReplaced)
	for i, v := range all {
		switch {
		case !isReplaced(v): // already in seated
		case hasDeskBeside(seated, v):
			seated = append(seated, v)
		default:
			all[i] = visit{Booking: v.Booking} // without any desk
		}
	}
}

// extraVisit returns the extra appointment b with the desks that could serve it.
func (sched *schedule) extraVisit(b Booking) visit {
	known := cmp.Or(b.Despite, &Obstacles{})
	if sched.isNewlyClosed(&b, known) {
		return visit{Booking: b} // without any desk
	}

	if v := sched.staffedVisit(&b); len(v.desks) > 0 || len(known.Absences) == 0 {
		return v
	}

	// Staff booked it in spite of some absences, so those absences take no desk from it.
	day := sched.day.Only(func(e *plan.CalendarEntry) bool { // a zero During means the whole day; such entries always count
		return !e.During.Valid() || !slices.Contains(known.Absences, e.ID)
	})
	withoutKnown := schedule{plan: sched.plan, zone: sched.zone, day: day}
	return withoutKnown.staffedVisit(&b)
}

// isNewlyClosed reports whether an extra appointment's time is closed in a way that staff did not
// know of. For example, an appointment that was made for the lunch break is valid until a calendar
// entry closes its service for that whole day.
func (sched *schedule) isNewlyClosed(b *Booking, known *Obstacles) bool {
	closed := sched.closedMinutes(b)
	switch {
	case closed > known.Closed: // more of its time is closed than staff accepted
		return true
	case closed <= 0: // all of its time is open
		return false
	case !known.ByHand && !sched.isBuildingOpen(b): // the plan had the building open then, and no longer has
		return true
	}

	// No more minutes are closed than before, but a new closure may now cover the same minutes.
	isNew := func(id plan.EntryID) bool { return !slices.Contains(known.Closures, id) }
	return slices.ContainsFunc(sched.closuresOver(b), isNew)
}

// staffedVisit returns b with all desks at which somebody could serve it, whatever the offers say.
// A desk that staff chose is ignored if it no longer exists or no longer has b's services.
func (sched *schedule) staffedVisit(b *Booking) visit {
	match := b.isServedAt
	if chosen, known := sched.plan.Desk(b.Desk); known && b.isServedAt(&chosen) {
		match = func(desk *plan.Desk) bool { return desk.ID == b.Desk }
	}

	v := visit{Booking: *b}
	v.addDesks(sched.shiftsOf([]plan.ServiceID{b.Service}, match), sched.zone.Hours(*b))
	return v
}

// allowsCheckIn reports whether the holder could check in at b's time.
func (sched *schedule) allowsCheckIn(q *queue.State, b *Booking) bool {
	switch date := sched.day.Date.String(); {
	case q.Day.Date == date && !q.Day.Open: // it is today, and the business day is closed
		return false
	case q.Day.Date == date && !q.Day.ByPlan: // staff have set today's hours by hand
		// b must lie within today's hours. If its service is not served then, the plan must at
		// least have the building open.
		opens, closes := q.HoursOf(b.Service)
		isServed := opens <= b.At && b.At < closes && !q.Day.Of(b.Service).BreakAt(b.At).Has(b.At)
		isWithinDay := q.Day.Opens <= b.At && b.At < q.Day.Closes
		return isWithinDay && (isServed || sched.isBuildingOpen(b))
	}
	return sched.isBuildingOpen(b)
}

// isBuildingOpen reports whether the plan has the building open, and so a business day running,
// when b begins.
func (sched *schedule) isBuildingOpen(b *Booking) bool {
	begins := sched.zone.TimeOfDay(b.At)
	if sched.hoursOf(b.Service).Open.Holds(begins, begins+1) {
		return true
	}
	site, _ := siteOf(sched.plan, b.Service)
	return sched.doorsOf(site.ID).Holds(begins, begins+1)
}

// doorsOf returns when a building is open. It caches the result, which depends on all services.
func (sched *schedule) doorsOf(site plan.SiteID) calendar.Span {
	if sched.doors == nil {
		sched.doors = make(map[plan.SiteID]calendar.Span)
	}
	hours, known := sched.doors[site]
	if !known {
		hours = sched.day.Doors(site)
		sched.doors[site] = hours
	}
	return hours
}

// closedMinutes returns for how many of b's minutes the plan has any of its services closed.
func (sched *schedule) closedMinutes(b *Booking) int {
	open := sched.zone.Hours(*b)
	for _, id := range b.Services() {
		open = open.Within(sched.hoursOf(id).Open)
	}
	return b.Minutes - open.Minutes()
}

// closuresOver returns the calendar entries that close one of b's services for some of its time.
func (sched *schedule) closuresOver(b *Booking) (list []plan.EntryID) {
	for _, entry := range sched.day.Entries() {
		if entry.What != plan.Closed {
			continue
		}
		closed := cmp.Or(entry.During, calendar.AllDay()) // zero During means the whole day
		if closed.Within(sched.zone.Hours(*b)).Valid() && b.isAmong(sched.plan.ServicesOf(*entry)) {
			list = append(list, entry.ID)
		}
	}
	return list
}

// latestStop returns the start of the most recent stop that covers b, a booking for today, or zero
// if there is none. Pauses do not count.
func latestStop(q *queue.State, b *Booking) (since queue.Moment) {
	for _, id := range b.Services() {
		if stop, stopped := q.Stopped(id, b.At); stopped && !stop.Pause {
			since = max(since, stop.Since)
		}
	}
	return since
}

// minutesClosedByHand returns how many minutes of b, a booking for today, lie outside the hours
// that staff have set by hand. With several services, the highest count is returned.
func minutesClosedByHand(q *queue.State, b *Booking) (most int) {
	if q.Day.ByPlan {
		return 0
	}

	for _, id := range b.Services() {
		open := b.overlap(q.HoursOf(id))
		for _, gap := range q.Day.BreaksOf(id) {
			open -= b.overlap(gap.From, gap.To)
		}
		most = max(most, b.Minutes-int(open/time.Minute))
	}
	return most
}

// isExtraCalledOff reports whether staff have made an extra appointment of today impossible since
// it was booked: by closing the day, by a new stop, or by shorter hours. It ignores the obstacles
// that staff knew of.
func isExtraCalledOff(q *queue.State, b *Booking) bool {
	known := cmp.Or(b.Despite, &Obstacles{})

	// The start and end of the business day matter only if staff have set them by hand, now or when
	// b was made. Otherwise the plan decides; see isNewlyClosed.
	dependsOnStaffsHours := !q.Day.ByPlan || known.ByHand
	isOutsideDay := b.At < q.Day.Opens || b.At >= q.Day.Closes

	switch {
	case !q.Day.Open, dependsOnStaffsHours && isOutsideDay:
		return true
	case latestStop(q, b) > known.Stop: // it was stopped after staff made the appointment
		return true
	}
	return minutesClosedByHand(q, b) > max(known.Closed, known.ClosedToday)
}

// seatExtras plans desks for the extra appointments in all, and adds them to desks, which has the
// desks of the ordinary appointments. Those may change desks but never lose one. Where no desk is
// free, an extra appointment shares one.
func seatExtras(p *plan.Plan, all []visit, desks map[ID]plan.DeskID) {
	alone := make([]visit, len(all)) // alone[i] is zero unless all[i] has a desk to itself
	for i := range all {
		if desks[all[i].ID] != "" {
			alone[i] = all[i]
		}
	}

	for i := range all {
		if v := &all[i]; v.Extra && len(v.desks) > 0 {
			desks[v.ID] = p.Desks[v.desks[0]].ID // it shares this one, unless it gets its own below
			if hasDeskBeside(alone, *v) {
				alone[i] = *v
			}
		}
	}

	// All who can have a desk to themselves are seated anew. The rest keep what they have. The second
	// result, whether desks were short, is not needed, since every visit has a desk to fall back on.
	better, _ := assignDesks(p, slices.DeleteFunc(alone, func(v visit) bool { return v.ID == "" }))
	for i := range all {
		desks[all[i].ID] = cmp.Or(better[all[i].ID], desks[all[i].ID])
	}
}
