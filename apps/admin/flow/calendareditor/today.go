package calendareditor

import (
	"slices"
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Today differs from other days, because staff can change it without changing the plan. They can
// stop a service's tickets, for a while or for the rest of the day. And a desk can "help": it calls
// the tickets of another department's service while nobody is at that service's own desks. The texts
// call such a helper a stand-in. This file works out today as it is, and as a [change] to the
// calendar would leave it.

// actualDays returns the days of the plan in force, with what staff have done today.
func (m *Model) actualDays() plan.Days {
	days := m.daysOf(m.plan)
	days.Today = m.staffToday
	return days
}

// queueAfter returns the state of the queue as it would be just after c.
func (m *Model) queueAfter(c change) *queue.State {
	return m.appointments.DayAfterCommand(m.commandFor(c), m.planAfter(c), m.env.Now, m.env.Zone)
}

// daysIn returns the days of a state from [Model.queueAfter]. Such a predicted state has no staff,
// so daysIn fills in who is at work from the real day.
func (m *Model) daysIn(q *queue.State) plan.Days {
	days := m.daysOf(&q.Plan)
	days.Today = q.Days(m.env.Now, m.env.Zone).Today
	before, after := m.plan.On(days.Today.Date), q.Planned()

	// Absent means that an absence closes the service and nobody stands in. The predicted value is
	// kept only if the change alters whether all the service's desks are absent, and no desk is
	// helping. Otherwise the real value still applies.
	days.Today.Present = m.staffToday.Present
	for _, was := range m.staffToday.Services {
		if i := slices.IndexFunc(days.Today.Services, func(s plan.ServiceToday) bool { return s.Service == was.Service }); i >= 0 {
			s := &days.Today.Services[i]
			s.Vacant = was.Vacant
			s.Helpers = was.Helpers
			if after.AllAbsent(s.Service) == before.AllAbsent(s.Service) || len(s.Helpers) > 0 {
				s.Absent = was.Absent
			}
		}
	}
	return days
}

// daysWithout returns the days as they would be without the stored entry old, which may be zero.
// The announcement of an entry describes the difference from these days.
func (m *Model) daysWithout(old plan.CalendarEntry) plan.Days {
	if old.ID == "" {
		return m.actualDays()
	}
	return m.daysIn(m.queueAfter(change{from: old}))
}

func waitingByService(q *queue.State) map[plan.ServiceID]int {
	counts := make(map[plan.ServiceID]int)
	for i := range q.Tickets {
		if t := &q.Tickets[i]; t.Phase == queue.Waiting {
			counts[t.Service]++
		}
	}
	return counts
}

// waitingNotes warns of the residents who wait for a service that a change closes at once, for the
// rest of the day or for a while. days are the days after the change.
func (m *Model) waitingNotes(days plan.Days) (notes []page.Block) {
	if len(m.waiting) == 0 {
		return nil
	}
	clock := m.env.Now.Time().In(m.env.Zone)
	restOfDay := calendar.Span{From: calendar.TimeOfDay(clock.Hour()*60 + clock.Minute()), To: calendar.AllDay().To}
	before, after := m.actualDays().On(m.today()), days.On(m.today())

	var shut, delayed int
	for id, n := range m.waiting {
		was, is := before.Service(id).Hours.Within(restOfDay), after.Service(id).Hours.Within(restOfDay)
		if !was.Valid() { // it would not have opened again today anyway
			continue
		}
		if !is.Valid() {
			shut += n
		} else if is.From > was.From {
			delayed += n
		}
	}

	if shut > 0 {
		notes = append(notes, warning("waiting_closed", phrase.T("dates.waiting_closed", "Number", strconv.Itoa(shut))))
	}
	if delayed > 0 {
		notes = append(notes, warning("waiting_break", phrase.T("dates.waiting_break", "Number", strconv.Itoa(delayed))))
	}
	return notes
}
