package hours

import (
	"okienko/office/calendar"
	"okienko/office/plan"
)

// dayCache resolves each date once, for all the notices that run over it.
type dayCache struct {
	Audience
	first calendar.Date // of the notices
	known map[calendar.Date]*audienceDay
}

func (c *dayCache) on(date calendar.Date) *audienceDay {
	if c.known == nil {
		c.known = make(map[calendar.Date]*audienceDay)
	}
	if c.known[date] == nil {
		c.known[date] = c.day(date)
	}
	return c.known[date]
}

// withRun extends a notice over the working days that follow it and are like it. An extra day stands alone.
func (c *dayCache) withRun(n Notice) Notice {
	if n.entry != nil {
		return n.withDaysOfEntry()
	}
	if first := c.on(n.First).building; n.Kind == OfWeekday || !first.Usual.Valid() || first.Open && first.Holiday != "" {
		return n
	}
	// A day with a duty gets a notice of its own, and does not end a closure that has no end.
	isIndefinite := n.IsClosure() && n.Services == nil && n.Duties == nil && c.on(n.First).building.NoEnd
	for i := 1; i < maxRangeDays; i++ {
		day := c.on(n.First.AddDays(i))
		isLike, isFree := day.compare(n)
		if !isLike && !isFree && !(isIndefinite && !day.building.Open) {
			break
		}
		if isLike {
			n.Last, n.skipsDays = day.Date, n.skipsDays || n.Last.AddDays(1) != day.Date
		}
		if isLike && n.Kind == OfHoliday {
			n.Kind = day.ofBuilding(wholeDay).Kind
		}
		if isLike && i > noticeDays && day.hasNoEnd(n) {
			return n.withoutEnd()
		}
	}
	return n
}

func (n Notice) withoutEnd() Notice {
	n.NoEnd, n.Last = true, n.First.AddDays(maxRangeDays)
	return n
}

func (n Notice) withDaysOfEntry() Notice {
	days, _ := n.entry.When.RangeOf(n.First)
	for _, next := range n.entry.When.Days { // a list of days in a row
		if next.From == days.To.AddDays(1) {
			days.To = next.To
		}
	}
	switch {
	case len(n.entry.When.Nth) > 0:
	case days.To.IsZero():
		return n.withoutEnd()
	default:
		n.Last = days.To
	}
	return n
}

// hasNoEnd reports whether what a notice is about is decided on this day by an entry that holds until further notice.
func (d *audienceDay) hasNoEnd(n Notice) bool {
	if len(n.Services) == 0 {
		return d.building.NoEnd
	}
	id := n.Services[0]
	if !n.Place.Moved && !n.onlyAccess {
		return d.Service(id).NoEnd
	}
	ending := d.Day
	for _, e := range d.entries {
		if e.When.FurtherNotice || e.IsIndefinite() {
			ending = ending.Without(e.ID)
		}
	}
	if n.Place.Moved {
		return ending.Place(id) != n.Place
	}
	return ending.Service(id).TicketLimit != d.Service(id).TicketLimit
}

// compare reports whether the day is as a notice says, or else one on which nobody would have come.
func (d *audienceDay) compare(n Notice) (isLike, isFree bool) {
	if o := d.building; len(n.Services) == 0 {
		own := d.ofBuilding(wholeDay)
		isFree = !o.Open && (!o.Usual.Valid() || o.Holiday != "") && own.Duties == nil
		return own.isLike(n) && o.Usual.Valid() && o.Why != calendar.ByWeek, isFree
	}
	id := n.Services[0]
	own := d.Service(id)
	switch {
	case own.Why == plan.OutOfSeason:
		return false, false
	case !own.Hours.Valid() && (!own.Building.Valid() || !own.Usual.Valid() && !n.Hours.Valid()): // hours must hold on each working day
		return false, true
	case n.Place.Moved:
		// A stand-in's week has its own notice, and does not end a move.
		other, staffed := d.ofPlace(id), d.Only(func(e *plan.CalendarEntry) bool { return e.What != plan.Away })
		return other.isLike(n), other.Place != n.Place && other.Place.Moved && other.Place.Room != "" && staffed.Place(id) == n.Place
	case n.onlyAccess:
		return d.ofAccess(id, own).isLike(n), !own.Hours.Valid()
	}
	return d.ofHours(id, own).isLike(n) && (own.Hours != own.Usual || own.Building != d.building.Usual), false
}
