package plan

import "okienko/office/calendar"

// This file has the views of a [Day] that appointments need: the day at the time of a visit, and a
// quick way to get a service's planned hours.

// During returns the day as a resident who comes in the given hours finds it. An absence that
// overlaps these hours counts as an absence for the whole day, and any other absence is dropped.
// Use the result for places and desks, and not for hours.
func (d Day) During(hours calendar.Span) Day {
	d = d.without(func(e *CalendarEntry) bool { return e.What == Away && !e.during().Within(hours).Valid() })
	for i, e := range d.entries {
		if e.What == Away && e.During.Valid() {
			whole := *e.CalendarEntry // a copy, since the entry itself belongs to the plan
			whole.During = calendar.Span{}
			d.entries[i].CalendarEntry = &whole
		}
	}
	return d
}

// At is like [Day.During], for a resident who comes at the time t.
func (d Day) At(t calendar.TimeOfDay) Day { return d.During(calendar.Span{From: t, To: t + 1}) }

// IsCertain reports whether the day has no closure or absence that may be over by its date, such as an illness until further
// notice whose appointments are withdrawn only up to an earlier day. Certain removes such entries.
func (d Day) IsCertain() bool {
	for i := range d.entries {
		if until := d.entries[i].WithdrawUntil; !until.IsZero() && until.Before(d.Date) {
			return false
		}
	}
	return true
}

// PlannedHours holds a service's planned hours (see ServiceDay.Planned), and the part of them in
// which it gives tickets.
type PlannedHours struct{ Open, Tickets calendar.Span }

// PlannedHours returns the part of [Day.Service] that booking needs. It is quicker, since it works
// out neither the usual hours nor Why. The result is zero if the service is closed or unknown.
func (d Day) PlannedHours(id ServiceID) PlannedHours {
	who := d.serviceSubject(id)
	if who.settings == nil { // the service is unknown
		return PlannedHours{}
	}

	r := d.resolver(who)
	limit := r.ticketLimit()
	open, _ := r.resolve()
	if !open.Valid() {
		return PlannedHours{}
	}
	if d.isSeasonal(who) && !r.isInSeason() {
		return PlannedHours{}
	}

	open = open.Within(d.staffedHours(who.settings))
	return PlannedHours{Open: open, Tickets: open.Within(limit)}
}

// serviceSubject returns a service as a subject. Its settings point into the plan, which saves
// the copy that [Plan.Service] would make. They are nil if the service is unknown.
func (d *Day) serviceSubject(id ServiceID) subject {
	if s := d.settings(id); s != nil {
		return d.plan.serviceSubject(s)
	}
	return subject{service: id}
}

// StandIns returns the desks that stand in for any other desk on this day.
func (d Day) StandIns() (list []DeskID) {
	for i := range d.entries {
		list = append(list, d.entries[i].StandIns...)
	}
	return list
}
