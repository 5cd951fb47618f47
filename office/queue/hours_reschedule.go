package queue

import (
	"slices"
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// Staff can give today new hours by hand, for example to close early. The functions here work out
// what that means for each service, and build the command. They need the time zone, so they run in
// the sender and not in Apply. An [Opening] holds hours as moments, and a [calendar.Span] holds
// them by the local clock.

// Span returns the day's hours by the local clock.
func (d Day) Span(zone *time.Location) calendar.Span {
	return d.whole().Span(zone)
}

// Span returns the hours by the local clock, until midnight at most. It is zero if they are empty.
func (h Opening) Span(zone *time.Location) calendar.Span {
	if h.Closes <= h.Opens {
		return calendar.Span{}
	}
	date := calendar.DateOf(h.Opens.Time(), zone)
	local := func(m Moment) calendar.TimeOfDay { return timeOfDay(m, date, zone) }
	span := calendar.Span{From: local(h.Opens), To: local(h.Closes)}
	for _, b := range h.Breaks() {
		span = span.Without(calendar.Break{From: local(b.From), To: local(b.To)})
	}
	return span
}

// Rescheduled returns the command that gives the day new hours.
//
// A service's own hours are clamped to the new hours. Where the service opens, has a break or
// closes together with the office, it moves with the office. Its own hours are taken from the plan,
// so extending the day restores hours that were cut short earlier. Whatever a calendar entry has
// closed stays closed.
func Rescheduled(p *plan.Plan, day Day, hours calendar.Span, zone *time.Location) ChangeHours {
	date, err := calendar.ParseDate(day.Date)
	if err != nil {
		return ChangeHours{}
	}

	serviceHours := movedHours(p, day, date, hours, zone)
	planned := p.On(date)
	reopened := planned.Reopened() // without a day off of the whole office, which staff overrule
	return ChangeHours(openDayCommand(p, planned, openingOn(hours, date, zone), zone, func(s plan.Service) Opening {
		return openingOn(serviceHours(s).Within(hours).Outside(reopened.Barred(s.ID)), date, zone)
	}))
}

// movedHours returns a function that gives a service's planned hours, adjusted to the day's new
// hours but not yet clamped to them. An end that the service shares with the office moves with the
// office's.
func movedHours(p *plan.Plan, day Day, date calendar.Date, hours calendar.Span, zone *time.Location) func(plan.Service) calendar.Span {
	resolved := p.On(date)
	planned := resolved.Span()
	if day.Opens >= openingOn(planned, date, zone).Closes { // a free day, or opened after hours
		return func(s plan.Service) calendar.Span {
			if staysClosed(p, resolved, s) {
				return calendar.Span{}
			}
			return hours
		}
	}

	// The office's planned breaks are filled in, since the new hours bring their own.
	withoutOfficeBreak := func(s calendar.Span) calendar.Span {
		for _, b := range s.Breaks() {
			if slices.Contains(planned.Breaks(), b) {
				s = s.Union(calendar.Span{From: b.From, To: b.To})
			}
		}
		return s
	}

	return func(service plan.Service) calendar.Span {
		building, own := p.ServiceHours(service, date)
		own = withoutOfficeBreak(building).Within(withoutOfficeBreak(own))
		if !own.Valid() {
			return calendar.Span{}
		}

		if own.From == planned.From {
			own.From = hours.From
		}
		if own.To == planned.To {
			own.To = hours.To
		}
		return own
	}
}
