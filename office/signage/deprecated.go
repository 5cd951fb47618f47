package signage

import (
	"slices"
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// OpeningHours is OpeningHoursOn by the plan alone.
func (s Settings) OpeningHours(p *plan.Plan, d calendar.Date) calendar.Span {
	return s.OpeningHoursOn(plan.Days{Plan: p}, d)
}

// WithClosures returns a copy of the plan in which each unit is closed for the days or hours that its published notices say.
// Screens use Days, which leaves the plan as it is.
func (s *State) WithClosures(p plan.Plan, zone *time.Location) plan.Plan {
	const maxDays = 2 * 366
	p.Units = slices.Clone(p.Units)
	for _, c := range s.closedUnits(&p, zone) {
		days := plan.Days{Plan: &p, ClosedUnits: []plan.UnitClosure{c}}
		hours := p.HoursOfUnit(c.Unit)
		hours.Closures = slices.Clone(hours.Closures)
		hours.Special = slices.Clone(hours.Special)
		for d := c.First; !c.Last.Before(d) && d.Before(c.First.AddDays(maxDays)); d = d.AddDays(1) {
			switch left := days.On(d).Unit(c.Unit); {
			case !left.Open:
				hours.Closures = append(hours.Closures, calendar.Closure{Date: d})
			case left.Hours != hours.Hours(d).Hours:
				hours.Special = slices.DeleteFunc(hours.Special, func(s calendar.Special) bool { return s.Date == d })
				hours.Special = append(hours.Special, calendar.Special{Date: d, Hours: left.Hours})
			}
		}
		at := slices.IndexFunc(p.Units, func(u plan.Unit) bool { return u.ID == c.Unit })
		p.Units[at].Hours = hours
	}
	return p
}
