package overview

import (
	"slices"

	"okienko/internal/text/hourstext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// For a department or a service that is closed today, the overview says when it opens again.

// reopening says when a closed service opens again.
type reopening struct {
	kind reopeningKind
	day  calendar.Date // set for reopensOnDay, unless the calendar has no open day in sight
}

type reopeningKind int

const (
	reopensOnDay reopeningKind = iota
	closedUntilFurtherNotice
	closedForGood
)

// reopeningOf returns when a service that is closed today opens again.
func (m Model) reopeningOf(id plan.ServiceID) reopening {
	days := plan.Days{Plan: &m.office.Queue.Plan}
	s := m.planned.services[id]

	// ForGood and NoEnd describe the calendar entry that closes the service: it is permanent, or has no end date.
	if s.ForGood && days.IsClosedForGood(id, m.planned.Date) {
		return reopening{kind: closedForGood}
	}
	if s.NoEnd && !s.ForGood {
		return reopening{kind: closedUntilFurtherNotice}
	}
	if s.isClosedByEntry() { // withPlannedDay has already searched for the day
		return reopening{kind: reopensOnDay, day: s.reopens}
	}
	return reopening{kind: reopensOnDay, day: days.NextOpen(id, m.planned.Date)}
}

// reopeningText names the day on which the first of these services opens again. If no such day is
// known, it says that they are closed until further notice, closed for good, or merely closed.
func (m Model) reopeningText(services ...plan.ServiceID) phrase.Text {
	var days []calendar.Date
	counts := map[reopeningKind]int{}
	for _, id := range services {
		r := m.reopeningOf(id)
		counts[r.kind]++
		if !r.day.IsZero() {
			days = append(days, r.day)
		}
	}

	if len(days) > 0 {
		first := slices.MinFunc(days, calendar.Date.Compare)
		return phrase.T("now.state.absent", "Date", i18n.DayOfMonth(m.lang, hourstext.Noon(first)))
	}
	if counts[closedUntilFurtherNotice] > 0 {
		return phrase.T("now.state.no_end")
	}
	if len(services) > 0 && counts[closedForGood] == len(services) {
		return phrase.T("differs.closed_for_good")
	}
	return phrase.T("now.state.closed")
}
