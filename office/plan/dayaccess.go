package plan

import (
	"cmp"
	"slices"

	"okienko/office/calendar"
)

func (e *dayEntry) setsAccess() bool { return e.Access != "" && e.what != Closed }

// accessHours returns the part of the day whose access an entry decides. An evening's duty says nothing of the morning.
func (r *resolver) accessHours(e *dayEntry) calendar.Span {
	switch {
	case e.what != OnDuty || !e.HasHours():
		return e.during()
	case e.Opens+e.Closes > 0:
		return calendar.AllDay().Outside(r.withoutDuties().hours)
	}
	return cmp.Or(e.Hours, e.Week[r.weekday])
}

// replaced returns some hours with a part of the day taken from others.
func replaced(hours, part, by calendar.Span) calendar.Span {
	return hours.Outside(part).Union(by.Within(part))
}

// ticketLimit returns the hours outside which a service gives no tickets. What is said of a wider subject can only
// take away from what was said of a narrower one.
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
		if e.depth < setBy {
			hours = hours.Within(limit)
		}
		limit, setBy = replaced(limit, r.accessHours(e), hours), max(setBy, e.depth)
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
	offered, open, r := hours, planned(id).Open, d.resolver(d.plan.ofServiceID(id))
	needsBooking := unnamed // how narrowly it was said that some hours have no tickets; nothing wider takes their appointments
	if s := r.who.planned; s != nil && s.ByAppointment {
		needsBooking = asService
	}
	for _, e := range r.entries {
		if !e.setsAccess() || e.depth < needsBooking && (e.Access == TicketsOnly || e.what == OtherAccess || d.plan.booksOnlySomeDays(id, &r.calendar.Week)) {
			continue
		}
		if e.Access == AppointmentsOnly || e.Access == BothWays && e.TicketHours.Valid() {
			needsBooking = max(needsBooking, e.depth)
		}
		part := r.accessHours(&e)
		switch {
		case e.Access == TicketsOnly:
			hours = hours.Outside(part)
		case e.BookingHours.Valid():
			hours = replaced(hours, part, e.BookingHours.Within(open))
		case e.what != OtherAccess:
			hours = hours.Union(open.Within(part))
		case !hours.Valid(): // it adds no times of its own, since she may mean appointments by telephone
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
		has, omits = has || isOffered, omits || !isOffered && working[day].Valid()
	}
	return has && omits
}

// hasAccessEntry reports whether an entry on tickets or appointments names a service.
func (d *Day) hasAccessEntry(id ServiceID) bool {
	var who subject
	for i := range d.entries {
		if e := &d.entries[i]; e.Access != "" {
			if who.service == "" {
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
