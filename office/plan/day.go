package plan

import (
	"slices"

	"okienko/office/calendar"
)

// Days holds everything that decides whether, when and where an office serves: the plan, and what
// staff have changed today. [Days.On] resolves it for a date. It is plain data, which a window may
// retain and the web program receives. queue.State.Days returns the Days of a working office.
type Days struct {
	Plan  *Plan `json:"plan"`
	Today Today `json:"today,omitzero"`

	ClosedUnits []UnitClosure `json:"closed_units,omitempty"` // the times for which notices on screens close units

	// OpenInAbsence keeps a service open although all its desks are absent. Older releases did so, and it is set until the
	// office has been upgraded to feature.AbsenceClosesService.
	OpenInAbsence bool `json:"open_in_absence,omitempty"`

	index *index // see Indexed
}

// Day says whether, when and where the office serves on one date. It picks the date's calendar
// entries when it is made, and works everything else out on demand. The rules are in
// docs/reference/calendar.md.
//
// An entry is a change to the usual week, such as a closure. A duty is an entry that opens a
// service although the rest is closed. A unit is an institution with information screens of its
// own, such as a culture centre. A subject is the building, unit or service whose day is being
// worked out.
type Day struct {
	Date calendar.Date

	plan          *Plan
	index         *index // of the plan, or nil
	today         Today  // zero on any other date
	openInAbsence bool
	closedUnits   []UnitClosure
	noClosures    bool // see WithoutClosures
	isUsual       bool // see Usual

	entries []dayEntry       // of this date
	seasons []*CalendarEntry // the entries "offered only then" of all dates, since they close a service on its other days
}

// On resolves a date. Code that shows hours or rooms to residents must read its result, and not the
// plan's fields.
func (all Days) On(date calendar.Date) Day {
	d := Day{
		Date:          date,
		plan:          all.Plan,
		index:         all.validIndex(),
		openInAbsence: all.OpenInAbsence,
		closedUnits:   all.ClosedUnits,
	}
	if d.plan == nil { // a window that has not heard from the office yet
		d.plan = new(Plan)
	}
	if all.Today.Date == date {
		d.today = all.Today
	}

	d.pickEntries()
	return d
}

// On resolves a date by the plan alone, without what staff have done today.
func (p *Plan) On(date calendar.Date) Day { return Days{Plan: p}.On(date) }

// Opening holds the hours of the office, a building or a unit on one date, and their cause.
type Opening struct {
	calendar.Day
	Usual  calendar.Span // the usual hours on that weekday
	ByHand bool          // staff have changed it today
	Cause
}

// openingBy returns the day by one calendar's week, holidays, closures and special days, without
// any [CalendarEntry].
func (d Day) openingBy(c calendar.Calendar) Opening {
	if d.isUsual {
		hours := c.Week[d.Date.Weekday()]
		return Opening{Day: calendar.Day{Open: hours.Valid(), Hours: hours, Why: calendar.ByWeek}, Usual: hours}
	}

	if d.noClosures {
		c.Closures = nil
	}
	return Opening{Day: c.Hours(d.Date), Usual: c.Week[d.Date.Weekday()]}
}

// Site returns a building's day. For the ID "", it returns the day of the buildings that use the
// office's hours.
func (d Day) Site(id SiteID) Opening {
	return d.PartOf(id, func(department DepartmentID) bool {
		details, _ := d.plan.Department(department)
		site, _ := d.plan.Site(details.Site)
		keepsOfficeHours := id == "" && !site.HasHours()
		return details.Site == id || keepsOfficeHours
	})
}

// PartOf is like [Day.Site], but today's changes by staff count only in the departments for which
// has returns true, such as the departments of one hall.
func (d Day) PartOf(id SiteID, has func(DepartmentID) bool) Opening {
	o := d.opening(subject{site: id})

	// Staff set hours and stop tickets for services, not for buildings. Once they have, the building is open while its
	// services give tickets. A service on duty does not count, since it works while the building is closed. Only an entry
	// makes a duty, so a day without entries skips that check.
	counts := func(s Service) bool {
		return has(s.Department) && (len(d.entries) == 0 || !d.planned(&s).IsOnDuty())
	}
	if hours, changed := d.today.hoursOf(d.plan, counts); changed && hours != o.Hours {
		o.Hours = hours
		o.Open = hours.Valid()
		o.ByHand = true
	}
	return o
}

// opening returns the planned day of a building, or of a unit.
func (d Day) opening(who subject) Opening {
	r := d.resolver(who)
	o := r.base
	if len(r.entries) == 0 {
		return o
	}

	hours, cause := r.resolve()
	o.Usual = d.usualHours(who)
	o.Hours = hours
	o.Open = hours.Valid()
	o.Cause = cause

	switch {
	case cause.Entry == "": // no entry is the cause, so Why and Reason stay as they were, such as a holiday
	case o.Open:
		o.Why = calendar.BySpecial
		o.Reason = ""
	default:
		o.Why = calendar.ByClosure
		o.Reason = ""
	}
	return o
}

// Unit returns a unit's day. A unit without a week of its own starts from its building's day, or the office's. Entries and
// notices for the unit then change that.
func (d Day) Unit(id UnitID) Opening {
	who := d.unitSubject(id)
	o := d.opening(who)
	if !who.hasOwnWeek && o == d.opening(subject{site: who.site}) {
		o = d.Site(who.site) // it is planned exactly like its building, so today's changes by staff apply to it too
	}
	return d.withNotices(id, o)
}

// KeepsHours reports whether the hours that [Day.Unit] returns are really the unit's, so that they
// may be shown under its name. Otherwise they are only the office's. Unlike [Plan.KeepsHours], it
// also counts a week that an entry gives the unit.
func (d Day) KeepsHours(id UnitID) bool { return d.plan.KeepsHours(id) || d.unitSubject(id).hasOwnWeek }

// Doors returns the hours in which a building is open or has a service on duty. Its kiosks and
// displays must work then.
func (d Day) Doors(id SiteID) calendar.Span {
	hours := d.Site(id).Hours
	if len(d.entries) == 0 { // only an entry puts a service on duty
		return hours
	}

	for i := range d.plan.Services {
		s := &d.plan.Services[i]
		if s.Resting || d.plan.serviceSubject(s).site != id {
			continue
		}
		day := d.Service(s.ID)
		if !day.IsOnDuty() {
			continue
		}

		// Hours set by hand replace the duty's. Otherwise the planned ones count, even if an absence has closed the service.
		if day.Why == ByHand {
			hours = hours.Union(day.Hours)
		} else {
			hours = hours.Union(day.Planned)
		}
	}
	return hours
}

// Span returns the hours from the first building's opening to the last building's closing,
// including duties.
func (d Day) Span() calendar.Span {
	var spans []calendar.Span
	for i := range d.plan.Sites {
		spans = append(spans, d.Doors(d.plan.Sites[i].ID))
	}
	return calendar.Cover(spans...)
}

// searchDays is how many days ahead the search for a service's next open day goes.
const searchDays = 366

// NextOpen returns the first date after the given one on which a service has a [Day.Reception]. It
// is zero if no date within a year can be promised. The search stops a week into a closure without
// an end, so that a later duty is not taken for the reopening.
func (all Days) NextOpen(id ServiceID, after calendar.Date) calendar.Date {
	return all.nextDay(id, after, func(d Day, day ServiceDay) bool { return d.reception(id, day).Valid() })
}

// NextWithTickets is like [Days.NextOpen], but returns the first date on which the service gives
// tickets.
func (all Days) NextWithTickets(id ServiceID, after calendar.Date) calendar.Date {
	return all.nextDay(id, after, func(_ Day, day ServiceDay) bool { return day.Tickets.Valid() })
}

// IsClosedForGood reports whether a service is never served again after a date. It is false while the service is closed
// until further notice, which may end before a closure for good begins.
func (all Days) IsClosedForGood(id ServiceID, after calendar.Date) bool {
	inAYear := all.On(after.AddDays(searchDays))
	if !slices.ContainsFunc(inAYear.Entries(), (*CalendarEntry).IsClosedForGood) {
		return false
	}

	// Search for an open day. On the way, note whether any day is closed until further notice, and whether the last day
	// searched is closed for good.
	var anyAwaitsEnd, lastIsForGood bool
	opens := all.nextDay(id, after, func(_ Day, day ServiceDay) bool {
		if day.NoEnd && !day.ForGood {
			anyAwaitsEnd = true
		}
		lastIsForGood = day.ForGood
		return day.Hours.Valid()
	})

	return opens.IsZero() && lastIsForGood && !anyAwaitsEnd
}

// nextDay returns the first date after the given one for which matches returns true, or zero if
// there is none within searchDays.
func (all Days) nextDay(id ServiceID, date calendar.Date, matches func(Day, ServiceDay) bool) calendar.Date {
	// withoutEnd counts the days in a row that are closed without an end. The search gives up only
	// after a whole week of them, since such a closure may apply to just some weekdays.
	for n, withoutEnd := 0, 0; n < searchDays && withoutEnd < len(calendar.Week{}); n++ {
		date = date.AddDays(1)
		d := all.On(date)
		day := d.Service(id)

		switch {
		case matches(d, day):
			return date
		case day.Why > OutOfSeason: // the later constants are NoDesk and NotOffered, which no date changes
			return calendar.Date{}
		case day.NoEnd && !day.Hours.Valid():
			withoutEnd++
		default:
			withoutEnd = 0
		}
	}
	return calendar.Date{}
}
