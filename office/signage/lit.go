package signage

import (
	"cmp"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// A screen is lit (switched on) either by its own schedule, Settings.Lit, or around the opening
// hours of its location, if Settings.WhenOpen is set. At other times it is dark.
//
// A screen whose layout is [ContentAlone] shows no queue. The other layouts show the queue, so the
// hours in which the building issues and calls tickets can matter for them too.

// A screen that follows the opening hours is lit for these extra minutes, because people come early
// and the last are served late.
const (
	litBeforeOpening = 30
	litAfterClosing  = 60
)

// OpeningHours is like [Settings.OpeningHoursOn], by the plan alone.
func (s Settings) OpeningHours(p *plan.Plan, date calendar.Date) calendar.Span {
	return s.OpeningHoursOn(plan.Days{Plan: p}, date)
}

// OpeningHoursOn returns the opening hours of the screen's location on a date. The location is the
// screen's unit (an institution such as a library) or its site (a building). A screen whose
// building is unknown gets hours that cover all buildings.
//
// A day that staff have chosen to close counts as open, since people come and must read why it is
// closed. A building also counts as open during a duty: hours in which one of its services works
// although the building is otherwise closed. [plan.Day.Doors] returns its hours with duties.
func (s Settings) OpeningHoursOn(days plan.Days, date calendar.Date) calendar.Span {
	day := days.On(date)
	expected := day.WithoutClosures() // its hours are used where the real day has none
	ofSite := func(id plan.SiteID) calendar.Span {
		return cmp.Or(day.Site(id).Hours, expected.Site(id).Hours).Union(day.Doors(id))
	}

	unit, _ := days.Plan.Unit(s.Unit)
	site := cmp.Or(s.Site, unit.Site)
	isInUnitsBuilding := site != "" && site == unit.Site

	// The cases, of which the first that applies decides:
	//   - The unit has weekly hours of its own (HasOwnWeek): only the unit's hours count.
	//   - The screen is in its unit's building: the unit's hours count, and the building's too if
	//     the screen shows the queue.
	//   - The screen's building is known: the building's hours count.
	switch {
	case day.HasOwnWeek(s.Unit), isInUnitsBuilding:
		own := cmp.Or(day.Unit(s.Unit).Hours, expected.Unit(s.Unit).Hours)
		if s.Layout == ContentAlone || day.HasOwnWeek(s.Unit) {
			return own
		}
		return own.Union(day.Doors(site)) // the screen shows the queue, and the unit has no week of its own
	case site != "":
		return ofSite(site)
	}

	var all []calendar.Span
	for _, site := range days.Plan.Sites {
		all = append(all, ofSite(site.ID))
	}
	return calendar.Cover(all...)
}

// checkLit reports whether the screen is lit at the time stable.at.
//
// Each checkPassed reports whether a time has been reached. It also narrows the period in which the
// caller may keep the result; see [stablePeriod].
func (q *Query) checkLit(stable *stablePeriod) bool {
	settings := q.Screen.Settings
	if !settings.WhenOpen {
		return settings.Lit.verdict(q, stable) == Shown // Shown means that the schedule is on
	}

	clock := wallClockAt(stable, q.Zone)
	days := q.Days
	days.Plan = cmp.Or(days.Plan, q.Plan)
	if days.Plan == nil { // without a plan the hours are unknown, so the screen stays on
		return true
	}

	open := settings.OpeningHoursOn(days, clock.date)
	before := calendar.TimeOfDay(litBeforeOpening)
	if settings.Unit == "" || settings.Layout != ContentAlone { // the office's own screens, and those with a queue, are lit for early tickets too
		before += calendar.TimeOfDay(days.Plan.Rules.TicketsBefore)
	}
	if !open.Valid() {
		return false
	}

	isSwitchedOn := clock.checkPassed(open.From - before)
	if !isSwitchedOn {
		return false
	}
	return !clock.checkPassed(open.To + litAfterClosing)
}
