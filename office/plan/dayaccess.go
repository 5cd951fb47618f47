package plan

import (
	"cmp"
	"slices"

	"okienko/office/calendar"
)

// setsAccess reports whether an entry says how residents get their turn: by ticket, by appointment or both.
func (e *dayEntry) setsAccess() bool { return e.Access != "" && e.what != Closed }

// accessHours returns the part of the day whose access an entry decides. An evening's duty says nothing of the morning.
func (r *resolver) accessHours(e *dayEntry) calendar.Span {
	switch {
	case e.what != OnDuty || !e.HasHours():
		return e.during()
	case e.givesOneEnd(): // a duty such as "until 18:00" decides only outside the ordinary hours
		return calendar.AllDay().Outside(r.withoutDuties().hours)
	}
	return cmp.Or(e.Hours, e.Week[r.weekday])
}

// replaced returns hours in which one part of the day follows by instead. For example, 8:00-16:00 with the afternoon
// replaced by 14:00-15:00 gives 8:00-12:00 and 14:00-15:00.
func replaced(hours, part, by calendar.Span) calendar.Span {
	return hours.Outside(part).Union(by.Within(part))
}

// ticketLimit returns the hours outside which a service gives no tickets. What is said of a wider subject can only
// take away from what was said of a narrower one.
//
// For example, passports are always by appointment. A working Saturday of the whole office "with tickets" gives none
// for passports. An entry that names passports does.
func (r *resolver) ticketLimit() calendar.Span {
	limit, setBy := calendar.AllDay(), unnamed
	if r.who.planned.ByAppointment {
		limit, setBy = calendar.Span{}, asService
	}
	for i := range r.entries {
		e := &r.entries[i]
		if !e.setsAccess() {
			continue
		}
		var hours calendar.Span
		if e.Access != AppointmentsOnly {
			hours = cmp.Or(e.TicketHours, calendar.AllDay())
		}
		if e.depth < setBy { // the entry is for a wider subject
			hours = hours.Within(limit)
		}
		limit = replaced(limit, r.accessHours(e), hours)
		setBy = max(setBy, e.depth)
	}
	return limit
}

// Bookable returns the hours from whose start an offer's slots for a service are counted. A slot must also lie
// within the service's hours.
func (d Day) Bookable(o Offer, id ServiceID) calendar.Span {
	return d.BookableBy(o, id, d.PlannedHours)
}

// BookableBy is like Bookable, for a caller who caches PlannedHours.
func (d Day) BookableBy(o Offer, id ServiceID, planned func(ServiceID) PlannedHours) calendar.Span {
	hours := o.Hours[d.Date.Weekday()]
	if o.WhenOpen {
		hours = planned(id).Open
	}
	if !d.hasAccessEntry(id) {
		return hours
	}
	offered := hours
	open := planned(id).Open
	r := d.resolver(d.plan.ofServiceID(id))

	// A service that has hours without tickets depends on its appointments. So "tickets only" for the whole office
	// leaves passports by appointment alone. needsBooking is the narrowest subject that was given such hours.
	needsBooking := unnamed
	if s := r.who.planned; s != nil && s.ByAppointment {
		needsBooking = asService
	}
	for _, e := range r.entries {
		if !e.setsAccess() {
			continue
		}
		if e.depth < needsBooking { // the entry is for a wider subject
			mayTakeTimesAway := e.Access == TicketsOnly || e.what == OtherAccess
			if mayTakeTimesAway || d.plan.booksOnlySomeDays(id, &r.calendar.Week) {
				continue
			}
		}
		limitsTickets := e.Access == BothWays && e.TicketHours.Valid()
		if e.Access == AppointmentsOnly || limitsTickets {
			needsBooking = max(needsBooking, e.depth)
		}
		part := r.accessHours(&e)
		switch {
		case e.Access == TicketsOnly:
			hours = hours.Outside(part)
		case e.BookingHours.Valid():
			hours = replaced(hours, part, e.BookingHours.Within(open))
		case e.what != OtherAccess: // such as a duty, all of whose hours can be booked
			hours = hours.Union(open.Within(part))
		case !hours.Valid():
			// The entry allows appointments, and no times are left. Only the offer's come back, and not all opening
			// hours, since the author may mean appointments by telephone.
			hours = offered.Within(part)
		}
	}
	return hours
}

// booksOnlySomeDays reports whether a service's offers have some of a week's working days, and omit others. Like a
// service with such a week of its own, it has no part in a working Saturday.
func (p *Plan) booksOnlySomeDays(id ServiceID, working *calendar.Week) bool {
	var has, omits bool
	for day := range working {
		isOffered := slices.ContainsFunc(p.Appointments, func(o Offer) bool {
			return (o.WhenOpen || o.Hours[day].Valid()) && slices.Contains(o.Services, id)
		})
		if isOffered {
			has = true
		} else if working[day].Valid() {
			omits = true
		}
	}
	return has && omits
}

// hasAccessEntry reports whether an entry on tickets or appointments names a service.
func (d *Day) hasAccessEntry(id ServiceID) bool {
	var who subject
	for i := range d.entries {
		if e := &d.entries[i]; e.Access != "" {
			if who.service == "" { // it is looked up only when needed
				who = d.plan.ofServiceID(id)
			}
			if e.Who.depthOf(&who) != unnamed {
				return true
			}
		}
	}
	return false
}

// Appointments returns when a service takes appointments, by all its offers.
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

// Reception returns when residents can come for a service. That is its hours, or those of its appointments if it
// is always by appointment. Without an offer, staff arrange those in any of its hours.
func (d Day) Reception(id ServiceID) calendar.Span { return d.reception(id, d.Service(id)) }

func (d Day) reception(id ServiceID, day ServiceDay) calendar.Span {
	if day.IsByAppointment() && len(d.plan.OffersOf(id)) > 0 && !d.Usual().Service(id).TicketLimit.Valid() {
		return d.Appointments(id)
	}
	return day.Hours
}
