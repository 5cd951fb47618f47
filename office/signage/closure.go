package signage

import (
	"slices"
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// WithClosures returns the plan as slides show it: a unit is closed for the days or hours that its published notices say.
// The office's own hours are those of its queue, which no notice changes.
func (s *State) WithClosures(p plan.Plan, zone *time.Location) plan.Plan {
	for _, item := range s.Items {
		if item.Live == nil || !item.Live.Content.Closes || !p.KeepsHours(item.Unit) {
			continue
		}
		if i := slices.IndexFunc(p.Units, func(u plan.Unit) bool { return u.ID == item.Unit }); i >= 0 {
			hours := item.Live.Content.closing(p.HoursOfUnit(item.Unit), zone)
			p.Units = slices.Clone(p.Units)
			p.Units[i].Hours = hours
		}
	}
	return p
}

// closing returns the hours without the time from At to Until, or else to the end of At's day.
func (c Content) closing(hours calendar.Calendar, zone *time.Location) calendar.Calendar {
	const maxDays, midnight = 2 * 366, 24 * 60
	hours.Closures, hours.Special = slices.Clone(hours.Closures), slices.Clone(hours.Special)
	clockOn := func(d calendar.Date, t time.Time, otherwise calendar.TimeOfDay) calendar.TimeOfDay {
		if calendar.DateOf(t, zone) != d {
			return otherwise
		}
		hour, minute, _ := t.In(zone).Clock()
		return calendar.TimeOfDay(hour*60 + minute)
	}
	first, last := calendar.DateOf(c.At.Time(), zone), calendar.DateOf(max(c.At, c.Until-1).Time(), zone)
	for d := first; !last.Before(d) && d.Before(first.AddDays(maxDays)); d = d.AddDays(1) {
		closed := calendar.Break{From: clockOn(d, c.At.Time(), 0), To: clockOn(d, c.Until.Time(), midnight)}
		before := hours.Hours(d).Hours
		switch left := before.Without(closed); {
		case !left.Valid():
			hours.Closures = append(hours.Closures, calendar.Closure{Date: d})
		case left != before:
			hours.Special = slices.DeleteFunc(hours.Special, func(s calendar.Special) bool { return s.Date == d })
			hours.Special = append(hours.Special, calendar.Special{Date: d, Hours: left})
		}
	}
	return hours
}
