package plan

import (
	"slices"

	"okienko/office/calendar"
)

// Staff can change today's hours by hand, in the queue. Package queue uses this file to combine
// those hours with the calendar's entries, which are planned changes such as closures. A duty is an
// entry that opens a service although the rest is closed. A season offers a service only on its
// own days.

// Barred returns the hours in which entries keep a service closed, whatever hours staff set by
// hand. It is zero if there are none. Only closures, seasons and absences bar hours: staff may
// still lengthen a duty, or a day that an entry has given other hours.
func (d Day) Barred(id ServiceID) calendar.Span {
	if len(d.entries)+len(d.seasons) == 0 {
		return calendar.Span{}
	}

	service, _ := d.plan.Service(id)
	day := d.planned(&service)
	isClosedByEntry := !day.Planned.Valid() && day.Entry != ""
	if day.Why == OutOfSeason || isClosedByEntry {
		return calendar.AllDay()
	}

	// Bar the hours without a desk and the hours of closures, except where the plan opens in spite
	// of them, as for a duty.
	hours := calendar.AllDay().Outside(d.staffedHours(&service))
	for _, e := range d.entriesFor(d.plan.serviceSubject(&service)) {
		// A closure of the whole day bars nothing if a duty has opened the service, so that staff can lengthen the duty.
		if e.effect == Closed && (e.During.Valid() || !day.Planned.Valid()) {
			hours = hours.Union(e.during())
		}
	}
	return hours.Outside(day.Planned)
}

// Reopened returns the day without the entries that make it a day off for the whole office. Staff who open the office by
// hand on such a day overrule those entries, but no other closure.
func (d Day) Reopened() Day {
	if d.Span().Valid() { // something is open, so it is no day off
		return d
	}

	return d.without(func(e *CalendarEntry) bool {
		isDayOff := e.What == Closed && !e.During.Valid()
		isForAllBuildings := e.Who.Office || len(e.Who.Sites) == len(d.plan.Sites)
		return isDayOff && isForAllBuildings
	})
}

// Amend returns the hours that staff have given a service by hand, changed by the entries that were
// saved afterwards, which later lists. Each entry decides only the part of the day that it
// mentions.
//
// For example, staff have opened at 7:00 instead of 8:00. Then an entry closes the office at 13:00.
// The day is now 7:00-13:00, since the entry says nothing of the morning.
func (d Day) Amend(id ServiceID, hours calendar.Span, later []EntryID) calendar.Span {
	service, _ := d.plan.Service(id)
	planned := d.planned(&service).Planned
	r := d.resolver(d.plan.serviceSubject(&service))

	for _, e := range r.entries {
		if !slices.Contains(later, e.ID) {
			continue
		}

		switch {
		case e.effect == OnDuty: // the duty's planned hours are added
			hours = hours.Union(planned.Within(r.accessHours(&e)))
		case !e.setsHours(), d.Without(e.ID).planned(&service).Planned == planned:
			// The entry gives no hours, or the plan is the same without it. The hours set by hand stay.
		case e.OnlyShorter:
			hours = r.hoursBy(&e, hours)
		case e.Closes > 0: // the plan applies from the earlier of the two closings on
			hours = replacePart(hours, calendar.Span{From: min(hours.To, e.Closes), To: calendar.AllDay().To}, planned)
		case e.Opens > 0: // the plan applies until the later of the two openings
			hours = replacePart(hours, calendar.Span{To: max(hours.From, e.Opens)}, planned)
		default: // the entry gives the whole day's hours
			hours = planned
		}
	}

	return hours.Outside(d.Barred(id))
}

// Reusing is like all.On(d.Date), but reuses the entries of d instead of searching the calendar
// again. d must have been resolved from the same calendar.
func (all Days) Reusing(d Day) Day {
	d.plan = all.Plan
	d.index = all.validIndex()
	d.openInAbsence = all.OpenInAbsence
	d.closedUnits = all.ClosedUnits

	d.today = Today{}
	if all.Today.Date == d.Date {
		d.today = all.Today
	}
	return d
}

// Only returns the day with just the entries that match.
func (d Day) Only(match func(*CalendarEntry) bool) Day {
	return d.without(func(e *CalendarEntry) bool { return !match(e) })
}
