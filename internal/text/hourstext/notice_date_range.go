package hourstext

import (
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// Differences from the usual opening hours are found one day at a time. This file extends the
// notice of one day into a run: the range of following days on which the same is true.
//
// A notice without Services is about the building. A day's Usual hours are the hours without
// holidays and temporary calendar entries, and a span of hours that is not Valid means closed. A
// duty is a service that is open in a closed building. NoEnd means that no last day is known, and
// ForGood that there will never be one.

// dayCache is the working state of one call that computes notices. It resolves each date once, for
// all the notices that include it.
type dayCache struct {
	Audience
	first       calendar.Date      // the first day that the notices cover
	begins      calendar.TimeOfDay // the time on that day from which they cover it
	today       calendar.Date
	onlyService plan.ServiceID // if set, lines mention no other service
	isPage      bool           // the lines are for a page, which covers pageDays
	cached      map[calendar.Date]*audienceDay
}

// restOf returns the hours of a date that are still to come.
func (c *dayCache) restOf(date calendar.Date) calendar.Span {
	if date == c.first {
		return calendar.Span{From: c.begins, To: wholeDay.To}
	}
	return wholeDay
}

// on returns the resolved day for a date.
func (c *dayCache) on(date calendar.Date) *audienceDay {
	if c.cached == nil {
		c.cached = make(map[calendar.Date]*audienceDay)
		c.Days = c.Days.Indexed()
	}
	if c.cached[date] == nil {
		c.cached[date] = c.day(date)
	}
	return c.cached[date]
}

// withRun extends a notice over the following working days that are like it. An extra day, such as
// an open Saturday, is not extended.
//
// A closure on Friday and the next Monday is one run, since nobody would have come at the weekend.
// If a run outlasts the coming week because of an entry without an end, the notice has no end
// either.
func (c *dayCache) withRun(n Notice) Notice {
	if n.entry != nil {
		return c.withSeason(n.withDaysOfEntry())
	}

	building := c.on(n.First).building
	opensHoliday := building.Open && building.Holiday != ""
	isExtraDay := !building.Usual.Valid() || opensHoliday
	if n.Kind == OfWeekday || isExtraDay {
		return n
	}

	// A day with a duty gets a notice of its own, and does not end a closure that has no end.
	isIndefinite := n.IsClosure() && n.Services == nil && n.Duties == nil && building.NoEnd
	for i := 1; i < maxRangeDays; i++ {
		day := c.on(n.First.AddDays(i))
		isLike, isFree := day.compare(n)
		staysClosed := isIndefinite && !day.building.Open
		if !isLike && !isFree && !staysClosed {
			break
		}

		if isLike {
			n.skipsDays = n.skipsDays || n.Last.AddDays(1) != day.Date
			n.Last = day.Date
		}
		// A holiday that runs on into the office's own day off becomes a notice OfBuilding.
		if isLike && n.Kind == OfHoliday {
			n.Kind = day.buildingNotice(wholeDay).Kind
		}

		// Once the run has outlasted the coming week, stop as soon as its cause turns out to have
		// no end.
		if !isLike || i <= noticeDays {
			continue
		}
		if cause := day.causeOf(n); cause.NoEnd {
			// A closure until further notice may be followed by a permanent closure. The run is then
			// not for good, since the place may yet open in between.
			first := c.on(n.First).causeOf(n)
			n.ForGood = cause.ForGood && (first.ForGood || !first.NoEnd)
			n.hasBegun = n.ForGood && n.cause != nil && n.cause.When.Has(c.first.AddDays(-1)) && n.cause.When.Has(c.first)
			return n.withoutEnd()
		}
	}
	return n
}

// withWeekdays lists the weekdays of a run where "on working days" would mislead, as in a building that never opens on Mondays.
func (c *dayCache) withWeekdays(n Notice) Notice {
	isAllClosed := !n.Hours.Valid() && n.Duties == nil
	if !n.skipsDays || isAllClosed {
		return n
	}

	// Look at the run's first week. The weekdays are listed only if the run skips a day from Monday
	// to Friday on which the building is never open.
	var isOpen [7]bool
	var skipsWorkingDay bool
	for i := range min(len(isOpen), n.First.DaysUntil(n.Last)+1) {
		day := c.on(n.First.AddDays(i))
		weekday := day.Date.Weekday()
		isLike, _ := day.compare(n)
		isOpen[weekday] = isLike || day.building.Usual.Valid()
		isWeekend := weekday == time.Saturday || weekday == time.Sunday
		if !isOpen[weekday] && !isWeekend {
			skipsWorkingDay = true
		}
	}

	for i := 1; i <= len(isOpen) && skipsWorkingDay; i++ { // from Monday (1) to Sunday (7)
		if isOpen[i%7] {
			n.weekdays = append(n.weekdays, time.Weekday(i%7))
		}
	}
	return n
}

func (n Notice) withoutEnd() Notice {
	n.NoEnd = true
	n.Last = n.First.AddDays(maxRangeDays)
	return n
}

// withDaysOfEntry extends a notice to the end of its entry's current range of days.
func (n Notice) withDaysOfEntry() Notice {
	days, _ := n.entry.When.RangeOf(n.First)
	for _, next := range n.entry.When.Days { // a list of days in a row
		if next.From == days.To.AddDays(1) {
			days.To = next.To
		}
	}
	switch {
	case len(n.entry.When.Nth) > 0: // a monthly day stands alone
	case days.To.IsZero():
		return n.withoutEnd()
	default:
		n.Last = days.To
	}
	return n
}

// causeOf returns the cause of what n announces on this day. Callers use only its NoEnd and
// ForGood.
func (d *audienceDay) causeOf(n Notice) plan.Cause {
	if len(n.Services) == 0 {
		return d.building.Cause
	}
	id := n.Services[0]
	if !n.Place.Moved && !n.onlyAccess {
		return d.Service(id).Cause
	}

	// dependsOn reports whether the room or the access would be different without the entries that match.
	dependsOn := func(matches func(*plan.CalendarEntry) bool) bool {
		rest := d.Day
		for _, e := range d.entries {
			if matches(e) {
				rest = rest.Without(e.ID)
			}
		}
		if n.Place.Moved {
			return rest.Place(id) != n.Place
		}
		return rest.Service(id).TicketLimit != d.Service(id).TicketLimit
	}

	if dependsOn((*plan.CalendarEntry).AwaitsEnd) {
		return plan.Cause{NoEnd: true}
	}
	isForGood := dependsOn((*plan.CalendarEntry).IsClosedForGood)
	return plan.Cause{NoEnd: isForGood, ForGood: isForGood}
}

// compare reports whether the day is as n says (isLike), and whether a run may skip the day because
// nobody would have come (isFree).
func (d *audienceDay) compare(n Notice) (isLike, isFree bool) {
	building := d.building

	// For the building, a day that just follows the ordinary week (ByWeek), or is usually closed,
	// does not continue the run.
	if len(n.Services) == 0 {
		own := d.buildingNotice(wholeDay)
		isFree = !building.Open && d.isFree() && own.Duties == nil
		return own.isLike(n) && building.Usual.Valid() && building.Why != calendar.ByWeek, isFree
	}

	id := n.Services[0]
	own := d.Service(id)
	isClosedAsUsual := !own.Usual.Valid() && !n.Hours.Valid()
	switch {
	case own.Why == plan.OutOfSeason:
		return false, false
	case !own.Hours.Valid() && (!own.Building.Valid() || isClosedAsUsual): // hours must hold on each working day
		return false, true
	case n.Place.Moved:
		// While a clerk is absent (plan.Away), a stand-in may serve in yet another room. That has its
		// own notice, so the run skips the day if the service would be in n.Place without absences.
		other := d.placeNotice(id)
		staffed := d.Only(func(e *plan.CalendarEntry) bool { return e.What != plan.Away })
		isInThirdRoom := other.Place != n.Place && other.Place.Moved && other.Place.Room != ""
		return other.isLike(n), isInThirdRoom && staffed.Place(id) == n.Place
	case n.onlyAccess:
		return d.accessNotice(id, own).isLike(n), !own.Hours.Valid()
	}
	isUnusual := own.Hours != own.Usual || own.Building != d.building.Usual
	return d.hoursNotice(id, own).isLike(n) && isUnusual, false
}
