package plan

import (
	"cmp"
	"slices"

	"okienko/office/calendar"
)

// This file works out when a service gives tickets and when it can be booked, within the opening
// hours of day_hours.go. A calendar entry's [Access] changes both. The numbered rules are in
// docs/reference/calendar.md.
//
// An entry's subject is the part of the office that it names. Its [depth] grows as the subject gets
// narrower: unnamed, then office, building, department and service. A resolver lists the entries
// for one service from the weakest to the strongest, so later ones override earlier ones. A duty
// is an entry that adds hours although the rest is closed. An offer is a set of bookable times.

// setsAccess reports whether an entry says how residents get their turn: by ticket, by appointment
// or both. A closure says so only for the subjects that it leaves open, whose e.effect is
// OtherHours.
func (e *dayEntry) setsAccess() bool { return e.Access != "" && e.effect != Closed }

// accessHours returns the part of the day whose access an entry decides. An evening's duty says nothing of the morning.
func (r *resolver) accessHours(e *dayEntry) calendar.Span {
	switch {
	case e.effect != OnDuty || !e.HasHours():
		return e.during()
	case e.givesOneEnd(): // a duty such as "until 18:00" decides only outside the ordinary hours
		return calendar.AllDay().Outside(r.withoutDuties().hours)
	}
	return cmp.Or(e.Hours, e.Week[r.weekday])
}

// replacePart returns hours with one part of the day taken from replacement instead. For example,
// 8:00-16:00 with the afternoon replaced by 14:00-15:00 gives 8:00-12:00 and 14:00-15:00.
func replacePart(hours, part, replacement calendar.Span) calendar.Span {
	return hours.Outside(part).Union(replacement.Within(part))
}

// ticketLimit returns the hours outside which a service gives no tickets. An entry for a wider subject, such as the office,
// cannot give tickets that were withheld for a narrower one, such as the service (rule 6 of docs/reference/calendar.md).
//
// For example, passports are always by appointment. A working Saturday of the whole office "with tickets" gives none
// for passports. An entry that names passports does.
func (r *resolver) ticketLimit() calendar.Span {
	// limitDepth is the depth of the narrowest subject that has set the limit so far, or unnamed while none has.
	limit := calendar.AllDay()
	limitDepth := unnamed
	if r.who.settings.ByAppointment {
		limit = calendar.Span{}
		limitDepth = asService
	}

	for i := range r.entries {
		e := &r.entries[i]
		if !e.setsAccess() {
			continue
		}

		// hours is when this entry gives tickets: never if it allows only appointments, and
		// otherwise in its TicketHours or all day.
		var hours calendar.Span
		if e.Access != AppointmentsOnly {
			hours = cmp.Or(e.TicketHours, calendar.AllDay())
		}
		if e.depth < limitDepth { // the entry is for a wider subject
			hours = hours.Within(limit)
		}

		limit = replacePart(limit, r.accessHours(e), hours)
		limitDepth = max(limitDepth, e.depth)
	}
	return limit
}

// Bookable returns the hours in which a service can be booked through one [Offer]: the offer's
// weekly hours, as the day's entries change them. Slots are counted from the start of these hours.
// The caller must still check that the service is open for a slot.
func (d Day) Bookable(o Offer, id ServiceID) calendar.Span {
	return d.BookableBy(o, id, d.PlannedHours)
}

// BookableBy is like [Day.Bookable], for a caller that caches [Day.PlannedHours] and passes its
// cache as planned.
func (d Day) BookableBy(o Offer, id ServiceID, planned func(ServiceID) PlannedHours) calendar.Span {
	if o.ChangesAfter(d.Date) {
		o = o.On(d.Date)
	}
	hours := o.Hours[d.Date.Weekday()]
	if o.WhenOpen {
		hours = planned(id).Open
	}

	if !d.hasAccessEntry(id) {
		return hours
	}

	beforeEntries := hours
	open := planned(id).Open
	r := d.resolver(d.serviceSubject(id))

	// A service that has hours without tickets depends on its appointments, so they are protected from entries for wider
	// subjects. For example, "tickets only" for the whole office does not apply to passports that are always by appointment.
	// protectedAt is the depth of the narrowest subject that was given hours without tickets, or unnamed while none was.
	protectedAt := unnamed
	if s := r.who.settings; s != nil && s.ByAppointment {
		protectedAt = asService
	}

	for _, e := range r.entries {
		if !e.setsAccess() {
			continue
		}

		if e.depth < protectedAt { // the entry is for a wider subject than the protected one
			// It may only add times, and not even that if the service is booked on just some weekdays (rule 6).
			mayTakeTimesAway := e.Access == TicketsOnly || e.effect == OtherAccess
			if mayTakeTimesAway || d.booksOnlySomeDays(id, &r.calendar.Week) {
				continue
			}
		}

		limitsTickets := e.Access == BothWays && e.TicketHours.Valid()
		if e.Access == AppointmentsOnly || limitsTickets {
			protectedAt = max(protectedAt, e.depth)
		}

		part := r.accessHours(&e)
		switch {
		case e.Access == TicketsOnly:
			hours = hours.Outside(part)
		case e.BookingHours.Valid():
			hours = replacePart(hours, part, e.BookingHours.Within(open))
		case e.effect != OtherAccess: // such as a duty, all of whose hours can be booked
			hours = hours.Union(open.Within(part))
		case !hours.Valid():
			// The entry allows appointments without naming hours, and no bookable times are left. The offer's own times come
			// back, but not all opening hours, since the author may mean appointments by telephone.
			hours = beforeEntries.Within(part)
		}
	}
	return hours
}

// booksOnlySomeDays reports whether a service can be booked on some weekdays, but not on every working day. A service that
// is booked only on Tuesdays, say, gets no appointments when the office works on a Saturday.
func (d Day) booksOnlySomeDays(id ServiceID, working *calendar.Week) bool {
	var hasBookableDay, omitsWorkingDay bool

	for day := range working {
		isBookable := slices.ContainsFunc(d.plan.Appointments, func(o Offer) bool {
			o = o.On(d.Date)
			return (o.WhenOpen || o.Hours[day].Valid()) && slices.Contains(o.Services, id)
		})
		if isBookable {
			hasBookableDay = true
		} else if working[day].Valid() {
			omitsWorkingDay = true
		}
	}
	return hasBookableDay && omitsWorkingDay
}

// hasAccessEntry reports whether an entry on tickets or appointments names a service.
func (d *Day) hasAccessEntry(id ServiceID) bool {
	var who subject
	for i := range d.entries {
		if e := &d.entries[i]; e.Access != "" {
			if who.service == "" { // it is looked up only when needed
				who = d.serviceSubject(id)
			}
			if e.Who.depthOf(&who) != unnamed {
				return true
			}
		}
	}
	return false
}

// Appointments returns the hours in which a service takes appointments: the bookable hours of all
// its offers, within its opening hours.
func (d Day) Appointments(id ServiceID) (hours calendar.Span) {
	for i := range d.plan.Appointments {
		if o := &d.plan.Appointments[i]; slices.Contains(o.Services, id) {
			hours = hours.Union(d.Bookable(*o, id))
		}
	}

	if !hours.Valid() {
		return hours
	}
	return hours.Within(d.Service(id).Hours)
}

// ClosedToBooking returns the hours in which entries let nobody make a new appointment for a service, or move one there.
// It is zero if there are none. Those entries withdraw nothing, so Bookable and Appointments still include the hours.
func (d Day) ClosedToBooking(id ServiceID) (hours calendar.Span) {
	for i := range d.entries {
		e := &d.entries[i]
		if e.What != NoNewBookings {
			continue
		}
		if who := d.serviceSubject(id); e.appliesTo(&who) {
			hours = hours.Union(e.during())
		}
	}
	return hours
}

// Reception returns the hours in which residents can come for a service. These are its opening
// hours, unless it is always by appointment and is in an [Offer]: then they are its bookable times.
// Without an offer, staff arrange appointments in any of its hours.
func (d Day) Reception(id ServiceID) calendar.Span { return d.reception(id, d.Service(id)) }

// reception is like [Day.Reception], for a caller that already has the service's day.
func (d Day) reception(id ServiceID, day ServiceDay) calendar.Span {
	// It is by appointment on this date, has bookable times, and gives no tickets on the usual day either.
	if day.IsByAppointment() && len(d.plan.OffersOf(id)) > 0 && !d.Usual().Service(id).TicketLimit.Valid() {
		return d.Appointments(id)
	}
	return day.Hours
}
