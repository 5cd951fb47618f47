package now

import (
	"slices"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// closedByAbsence reports whether absences close all of these services that have a desk, and there is one.
func (m Model) closedByAbsence(services ...plan.ServiceID) bool {
	s := &m.office.Queue
	return s.Day.Open && slices.ContainsFunc(services, s.ClosedByAbsence) &&
		!slices.ContainsFunc(services, func(id plan.ServiceID) bool { return s.Plan.Served(id) && !s.ClosedByAbsence(id) })
}

// reopeningText names the day on which the first of some services has its desk back.
func (m Model) reopeningText(services ...plan.ServiceID) phrase.Text {
	days := plan.Days{Plan: &m.office.Queue.Plan}
	today, _ := m.today()
	var first calendar.Date
	for _, id := range services {
		if day := days.NextOpen(id, today); !day.IsZero() && (first.IsZero() || day.Before(first)) {
			first = day
		}
	}
	if first.IsZero() {
		return phrase.T("now.state.closed")
	}
	return phrase.T("now.state.absent", "Date", i18n.DayOfMonth(m.lang, time.Date(first.Year, first.Month, first.Day, 12, 0, 0, 0, time.UTC)))
}
