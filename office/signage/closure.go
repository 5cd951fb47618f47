package signage

import (
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Days returns the days of buildings and units as screens show them: with what staff have changed today, and with each
// unit closed for the time that its published notices say. They have no absences, since a screen keeps them on its disk.
// For the days of services, see queue.State.Days.
func (s *State) Days(q *queue.State, zone *time.Location) plan.Days {
	days := q.Days(q.Now, zone)
	days.Plan = days.Plan.WithoutAbsences()
	days.Today = days.Today.ForBuildings()
	days.ClosedUnits = s.closedUnits(days.Plan, zone)
	return days
}

// closedUnits returns the closures that published notices announce. It leaves out the office itself: its hours are those
// of its queue, which no notice changes.
func (s *State) closedUnits(p *plan.Plan, zone *time.Location) (all []plan.UnitClosure) {
	for _, item := range s.Items {
		announcesClosure := item.Live != nil && item.Live.Content.Closes && !item.IsCancelled(item.Live)
		if !announcesClosure || item.Unit == "" || !p.HasUnit(item.Unit) {
			continue
		}
		c := item.Live.Content.closureOf(item.Unit, zone)
		// A unit that only shows the office's hours has none of its own to close.
		if p.On(c.First).KeepsHours(c.Unit) || p.On(c.Last).KeepsHours(c.Unit) {
			all = append(all, c)
		}
	}
	return all
}

// closureOf returns the time from At to Until, or else to the end of At's day.
func (c Content) closureOf(unit plan.UnitID, zone *time.Location) plan.UnitClosure {
	date := func(m queue.Moment) calendar.Date { return calendar.DateOf(m.Time(), zone) }
	clock := func(m queue.Moment) calendar.TimeOfDay {
		hour, minute, _ := m.Time().In(zone).Clock()
		return calendar.TimeOfDay(hour*60 + minute)
	}
	// Until-1 is the last closed moment, so a closure until midnight ends on the day before, at 24:00.
	closure := plan.UnitClosure{Unit: unit, First: date(c.At), Last: date(max(c.At, c.Until-1)), From: clock(c.At), To: 24 * 60}
	if date(c.Until) == closure.Last {
		closure.To = clock(c.Until)
	}
	return closure
}
