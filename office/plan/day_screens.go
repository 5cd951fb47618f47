package plan

import (
	"time"

	"okienko/office/calendar"
)

// This file has the parts of a [Day] that information screens need. Their content shows opening
// hours, and a notice on them can itself close a unit.

// UnitClosure is a time for which a notice on the screens says that a unit is closed. It lasts without a break from the time
// From on the day First until the time To on the day Last.
type UnitClosure struct {
	Unit  UnitID             `json:"unit"`
	First calendar.Date      `json:"first"`
	Last  calendar.Date      `json:"last"`
	From  calendar.TimeOfDay `json:"from"`
	To    calendar.TimeOfDay `json:"to"`
}

// on returns the part of a date that is closed. covers is false if the closure does not include the
// date; closed is then meaningless.
func (c UnitClosure) on(date calendar.Date) (closed calendar.Break, covers bool) {
	closed.To = 24 * 60
	if date == c.First {
		closed.From = c.From
	}
	if date == c.Last {
		closed.To = c.To
	}
	return closed, !date.Before(c.First) && !c.Last.Before(date)
}

// withNotices takes out of a unit's day the hours for which its notices close it.
func (d Day) withNotices(id UnitID, o Opening) Opening {
	for _, closure := range d.closedUnits {
		closed, covers := closure.on(d.Date)
		remaining := o.Hours.Without(closed)
		if closure.Unit != id || !covers || remaining == o.Hours {
			continue
		}

		o.Hours = remaining
		o.Open = remaining.Valid()
		o.Why = calendar.BySpecial
		if !o.Open {
			o.Why = calendar.ByClosure
		}
		o.Reason = ""
		o.Cause = Cause{}
	}
	return o
}

// WithoutClosures returns the day without days off, units' notices and today's changes by staff. It is what somebody
// expects who has heard of none of them.
func (d Day) WithoutClosures() Day {
	d = Day{Date: d.Date, plan: d.plan, entries: d.entries, seasons: d.seasons, noClosures: true}
	return d.without(func(e *CalendarEntry) bool { return e.What == Closed && !e.IsLasting() })
}

// Includes reports whether the opening hours include t, which must be a local time on their date.
func (o Opening) Includes(t time.Time) bool {
	minute := calendar.TimeOf(t)
	return o.Open && o.Hours.Holds(minute, minute+1)
}

// QueueHours returns the hours in which the departments that has selects work, and the hours in
// which they give tickets, regardless of absences. It reads Days.Today, so both results are zero on
// any other date.
func (d Day) QueueHours(has func(DepartmentID) bool) (work, tickets calendar.Span) {
	var spans []calendar.Span
	for s, service := range d.today.withSettings(d.plan) {
		if has(service.Department) {
			spans = append(spans, s.Hours)
		}
	}

	tickets, _ = d.today.hoursOf(d.plan, func(s Service) bool { return has(s.Department) })
	return calendar.Cover(spans...), tickets
}

// Holidays returns the office's public holidays.
func (all Days) Holidays() (list calendar.HolidayList) {
	if all.Plan != nil {
		list = all.Plan.Hours.Holidays
	}
	return list
}

// ForBuildings returns only the part of t that [Day.Site] and [Day.Unit] need. It is zero unless
// staff have set hours by hand or stopped tickets until closing. This saves a screen from storing
// and drawing its content again for each pause or stand-in.
func (t Today) ForBuildings() Today {
	kept := Today{Date: t.Date, ByHand: t.ByHand}
	matters := t.ByHand
	for _, s := range t.Services {
		bare := ServiceToday{Service: s.Service, Hours: s.Hours}
		if tickets, _ := s.tickets(); tickets != s.Hours { // a stop lasts until closing
			bare.Stop = s.Stop
			matters = true
		}
		kept.Services = append(kept.Services, bare)
	}

	if !matters {
		return Today{}
	}
	return kept
}
