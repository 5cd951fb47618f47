// Package hours computes the opening hours shown to residents, so that kiosks and hall displays
// agree.
package hours

import (
	"slices"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Day holds the opening hours of one day.
type Day struct {
	Date time.Time   // a time on that day
	Span string      // "9:30–17:30" or "8:00–12:00, 13:00–16:00"; empty when it is closed
	Why  phrase.Text // the holiday or other reason for unusual hours
}

// Today holds one day's hours as changed by staff. The zero value means no change.
type Today struct {
	date  calendar.Date
	hours calendar.Span // zero if closed
}

// Changed returns staff's changes to the current day in the selected departments:
// different hours, an early close, or all services stopped for the rest of the day.
func Changed(s *queue.State, now queue.Moment, zone *time.Location, selected func(plan.DepartmentID) bool) Today {
	date, err := calendar.ParseDate(s.Day.Date)
	if err != nil {
		return Today{}
	}
	opens, closes, changed := Tickets(s, now, selected)
	if !s.Day.Open && !s.Day.Over && (s.Day.Closed > 0 || now < s.Day.Closes) {
		closes, changed = min(closes, s.Day.Closed), true
	}
	if !changed {
		return Today{}
	}
	today := Today{date: date}
	if opens < closes {
		today.hours = calendar.Span{From: timeOfDay(opens, date, zone), To: timeOfDay(closes, date, zone)}.Without(commonBreak(s, zone, selected))
	}
	return today
}

// commonBreak returns the break in which none of the selected departments works on the current day.
func commonBreak(s *queue.State, zone *time.Location, selected func(plan.DepartmentID) bool) calendar.Break {
	var spans []calendar.Span
	for _, service := range s.Plan.Services {
		if selected(service.Department) && s.Listed(service) {
			spans = append(spans, s.Day.Of(service.ID).Span(zone))
		}
	}
	return calendar.Cover(spans...).Break
}

// Break returns the current day's break in the selected departments, if they all have one together.
func Break(s *queue.State, zone *time.Location, selected func(plan.DepartmentID) bool) queue.Interval {
	date, err := calendar.ParseDate(s.Day.Date)
	if err != nil || !s.Day.Open || !s.Day.Again().HasBreak() {
		return queue.Interval{}
	}
	from, to, ok := commonBreak(s, zone, selected).On(date, zone)
	if !ok {
		return queue.Interval{}
	}
	return queue.Interval{From: queue.At(from), To: queue.At(to)}
}

// AsChanged returns the plan with staff's changes to the current day written into the hours of the
// office and of its buildings. Units that have hours of their own keep them.
func AsChanged(s *queue.State, now queue.Moment, zone *time.Location) plan.Plan {
	p := s.Plan
	changed := func(c calendar.Calendar, at func(plan.Site) bool) calendar.Calendar {
		selected := func(id plan.DepartmentID) bool {
			d, _ := s.Plan.Department(id)
			site, _ := s.Plan.Site(d.Site)
			return at(site)
		}
		if !slices.ContainsFunc(p.Departments, func(d plan.Department) bool { return selected(d.ID) }) {
			return c
		}
		return Changed(s, now, zone, selected).applyTo(c)
	}
	p.Hours = changed(p.Hours, func(v plan.Site) bool { return !v.HasHours() })
	p.Sites = slices.Clone(p.Sites)
	for i, site := range p.Sites {
		if site.HasHours() {
			p.Sites[i].Hours = changed(site.Hours, func(v plan.Site) bool { return v.ID == site.ID })
		}
	}
	return p
}

// applyTo returns a calendar in which the day has these hours.
func (t Today) applyTo(c calendar.Calendar) calendar.Calendar {
	if t != (Today{}) && c.Hours(t.date).Hours != t.hours {
		c.Closures = slices.DeleteFunc(slices.Clone(c.Closures), func(v calendar.Closure) bool { return v.Date == t.date })
		c.Special = slices.DeleteFunc(slices.Clone(c.Special), func(v calendar.Special) bool { return v.Date == t.date })
		if t.hours.Valid() {
			c.Special = append(c.Special, calendar.Special{Date: t.date, Hours: t.hours})
		} else {
			c.Closures = append(c.Closures, calendar.Closure{Date: t.date})
		}
	}
	return c
}

// timeOfDay returns the local time of day of m, or 24:00 if m is after day.
func timeOfDay(m queue.Moment, day calendar.Date, zone *time.Location) calendar.TimeOfDay {
	t := m.Time().In(zone)
	if day.Before(calendar.DateOf(t, zone)) {
		return 24 * 60
	}
	return calendar.TimeOfDay(t.Hour()*60 + t.Minute())
}

// ClosedAt returns the time at which staff closed today, such as "13:00". It returns "" if they
// have not closed, or did so before opening time.
func (t Today) ClosedAt(now time.Time, zone *time.Location) string {
	if at := t.hours.To; at > 0 && t.date == calendar.DateOf(now, zone) && timeOfDay(queue.At(now), t.date, zone) >= at {
		return calendartext.Time(at)
	}
	return ""
}

// Tickets returns the period in which the selected departments issue tickets on the current day,
// and whether staff changed it. If they issue none, closes is not after opens.
func Tickets(s *queue.State, now queue.Moment, selected func(plan.DepartmentID) bool) (opens, closes queue.Moment, changed bool) {
	changed = !s.Day.ByPlan
	for _, service := range s.Plan.Services {
		if !selected(service.Department) || !s.Listed(service) {
			continue
		}
		from, to := s.HoursOf(service.ID)
		if stop, is := s.Stopped(service.ID, now); is && (stop.Until == 0 || stop.Until >= to) {
			to, changed = min(to, stop.Since), true
		}
		if from >= to {
			continue
		}
		if opens == 0 || from < opens {
			opens = from
		}
		closes = max(closes, to)
	}
	return opens, closes, changed
}

// Week returns the hours of today and the next six days, allowing for holidays, closures, special
// hours and today's changes by staff.
func Week(c calendar.Calendar, changed Today, now time.Time, zone *time.Location) [7]Day {
	today := calendar.DateOf(now, zone)
	var week [7]Day
	for i := range week {
		date := today.AddDays(i)
		day := c.Hours(date)
		week[i] = Day{Date: time.Date(date.Year, date.Month, date.Day, 12, 0, 0, 0, zone), Why: Why(day)}
		if day.Open {
			week[i].Span = calendartext.Hours(day.Hours)
		}
		if date == changed.date {
			week[i].Span = calendartext.Hours(changed.hours)
		}
	}
	return week
}

// Why returns the reason for a day's unusual hours: the office's own text or the holiday's name.
func Why(d calendar.Day) phrase.Text {
	switch {
	case d.Reason != "":
		return phrase.Words(d.Reason)
	case d.Holiday != "" && !d.Open:
		return phrase.T(d.Holiday)
	}
	return phrase.Text{}
}

// Next returns when tickets are next available. Today's hours may differ from the calendar's,
// because staff can change them for a day. It returns now if the day is due but not open yet, as after
// a late start of the computers.
func Next(c calendar.Calendar, today queue.Day, now queue.Moment, zone *time.Location) (time.Time, bool) {
	if today.Open && now < today.Opens {
		return today.Opens.Time().In(zone), true
	}
	date := calendar.DateOf(now.Time(), zone).String()
	switch {
	case today.Open:
	case today.Date == date:
		now = max(now, today.Closes) // a day that staff have closed stays closed
	case today.Date < date && c.OpenAt(now.Time(), zone):
		return now.Time().In(zone), true
	}
	if ends, onBreak := c.BreakAt(now.Time(), zone); onBreak && today.Date == date {
		now = queue.At(ends) // tickets that staff have ended do not resume after the planned break
	}
	next, ok := c.NextOpening(now.Time(), zone)
	return next.In(zone), ok
}
