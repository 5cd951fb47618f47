package signage

import (
	"cmp"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// The minutes that a screen which follows the opening hours is lit longer: people come early, and the last are served late.
const (
	litBeforeOpening = 30
	litAfterClosing  = 60
)

// OpeningHoursOn returns when the place in which a screen hangs is open on a date. A screen of no known building gets
// the hours of all. Days that the place has chosen to close count as open, since people come and must read why.
// The hours of a duty in the building count as open too.
func (s Settings) OpeningHoursOn(days plan.Days, date calendar.Date) calendar.Span {
	day := days.On(date)
	expected := day.WithoutClosures()
	ofSite := func(id plan.SiteID) calendar.Span {
		return cmp.Or(day.Site(id).Hours, expected.Site(id).Hours).Union(day.Doors(id))
	}
	unit, _ := days.Plan.Unit(s.Unit)
	site := cmp.Or(s.Site, unit.Site)
	hangsInUnitsBuilding := site != "" && site == unit.Site
	switch {
	case day.HasOwnWeek(s.Unit), hangsInUnitsBuilding:
		own := cmp.Or(day.Unit(s.Unit).Hours, expected.Unit(s.Unit).Hours)
		if s.Layout == ContentAlone || day.HasOwnWeek(s.Unit) {
			return own
		}
		return own.Union(day.Doors(site)) // it also calls the building's tickets
	case site != "":
		return ofSite(site)
	}
	var all []calendar.Span
	for _, site := range days.Plan.Sites {
		all = append(all, ofSite(site.ID))
	}
	return calendar.Cover(all...)
}

// checkLit reports whether the screen is lit, and narrows the period to the time in which that stays so.
func (q *Query) checkLit(stable *stablePeriod) bool {
	s := q.Screen.Settings
	if !s.WhenOpen {
		return s.Lit.verdict(q, stable) == Shown
	}
	c := wallClockAt(stable, q.Zone)
	days := q.Days
	days.Plan = cmp.Or(days.Plan, q.Plan)
	if days.Plan == nil {
		return true
	}
	open := s.OpeningHoursOn(days, c.date)
	before := calendar.TimeOfDay(litBeforeOpening)
	if s.Unit == "" || s.Layout != ContentAlone { // the office's own screens, and those with a queue, are lit for early tickets too
		before += calendar.TimeOfDay(days.Plan.Rules.TicketsBefore)
	}
	if !open.Valid() {
		return false
	}
	isSwitchedOn := c.checkPassed(open.From - before)
	if !isSwitchedOn {
		return false
	}
	return !c.checkPassed(open.To + litAfterClosing)
}
