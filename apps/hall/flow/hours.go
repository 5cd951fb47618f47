package flow

import (
	"slices"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

func (m Model) today() calendar.Date { return calendar.DateOf(m.now.Time(), m.config.Zone) }

func (m Model) businessDay() plan.Day { return m.audience.Days.On(m.audience.Days.Today.Date) }

// breakOf returns the break that some departments all have together.
func (m Model) breakOf(departments ...plan.DepartmentID) queue.Interval {
	day := m.businessDay()
	work, _ := day.QueueHours(func(id plan.DepartmentID) bool { return slices.Contains(departments, id) })
	from, to, ok := work.Break.On(day.Date, m.config.Zone)
	if !ok || !m.day.Open {
		return queue.Interval{}
	}
	return queue.Interval{From: queue.At(from), To: queue.At(to)}
}

// endOfTickets returns departmentQueue.closes.
func (m Model) endOfTickets(department plan.DepartmentID) queue.Moment {
	day := m.businessDay()
	_, tickets := day.QueueHours(func(id plan.DepartmentID) bool { return id == department })
	switch _, closes, ok := tickets.On(day.Date, m.config.Zone); {
	case !ok:
		return 0
	case tickets.To == 24*60: // a day that was opened by hand may run past midnight
		return m.day.Closes
	default:
		return queue.At(closes)
	}
}
