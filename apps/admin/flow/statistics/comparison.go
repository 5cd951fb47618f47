package statistics

import (
	"slices"
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/stats"
)

// The summary compares the chosen period with the period before it, such as March with February.
// This file chooses that earlier period, so that the comparison is fair.

// businessDays returns the dates on which the office has worked since statistics began, oldest first.
func businessDays(s *office.State) (dates []string) {
	for _, seal := range s.History.Sealed {
		dates = append(dates, seal.Date)
	}
	for i := range s.Queue.Past {
		dates = append(dates, s.Queue.Past[i].Day.Date)
	}
	if s.Queue.Day.Date != "" {
		dates = append(dates, s.Queue.Day.Date)
	}
	dates = slices.DeleteFunc(dates, func(date string) bool { return !s.History.IsCounted(date) })
	slices.Sort(dates)
	return slices.Compact(dates)
}

// daysIn returns the business days within p. The result shares memory with m.businessDays.
func (m Model) daysIn(p period) []string {
	from, _ := slices.BinarySearch(m.businessDays, p.from.String())
	to, _ := slices.BinarySearch(m.businessDays, p.to.AddDays(1).String())
	return m.businessDays[from:max(from, to)]
}

// isUnfinished reports whether the figures of p can still change: it ends in the future, or ends
// today and today's work is not over.
func (m Model) isUnfinished(p period) bool {
	today := m.today()
	return today.Before(p.to) || today == p.to && (m.isDayOpen || m.lastDay != today.String())
}

// comparison returns the query for the period before the period of q, or the zero query if the
// office has too little history. An unfinished period is compared with the same number of business
// days, the last of them only up to the present time of day.
func (m Model) comparison(q stats.Query) stats.Query {
	p := periodOf(q)
	before := p.shift(-1)
	if p.days() < 7 { // a Monday is not like a Friday, so take the same days of the week before
		before = period{p.from.AddDays(-7), p.to.AddDays(-7)}
	}

	daysBefore := m.daysIn(before)
	daysWorked := len(m.daysIn(p))
	if daysWorked == 0 || len(daysBefore) == 0 {
		return stats.Query{}
	}

	// The office's records must go back to the start of the earlier period, or that period would look
	// too quiet. They may begin a little later, since the period may begin with days off: one day for
	// each of its weeks, up to a long weekend.
	const longWeekend = 4 // days without work, with which a month may begin
	latestStart := before.from.AddDays(min(longWeekend, p.days()/7))
	if m.businessDays[0] > latestStart.String() {
		return stats.Query{}
	}

	if m.isUnfinished(p) && daysWorked <= len(daysBefore) {
		before.to = dateOf(daysBefore[daysWorked-1])
		now := m.env.Now.Time().In(m.env.Zone)
		if m.isDayOpen && m.lastDay == m.today().String() {
			q.Until = max(1, 60*now.Hour()+now.Minute()) // in minutes since midnight; zero would mean the whole day
		}
	}
	return before.in(q)
}

// isComparable reports whether the earlier figures are fit for a comparison.
func (r *result) isComparable() bool {
	then := &r.reports[earlier]
	return then.All.Visits > 0 && !r.lacksDays()
}

// comparisonText says what the figures are compared with.
func (m Model) comparisonText() phrase.Text {
	if !m.shown.isComparable() {
		return phrase.T("figures.basis_none")
	}
	then := &m.shown.reports[earlier]
	days := m.localize(periodOf(then.Query).text())
	if then.Until > 0 {
		days = m.localize(phrase.T("figures.until", "Period", days, "Time", timeOfDay(then.Until)))
	}
	return phrase.T("figures.basis", "Period", days, "Now", strconv.Itoa(m.shown.reports[parts].Days), "Then", strconv.Itoa(then.Days))
}

// change returns the change from then to now in per cent, or an empty cell if there is none to
// compute. It takes rounded values, so that a reader can check it.
func change(now, then phrase.Cell) phrase.Cell {
	if now.Kind != phrase.KindNumber || then.Number <= 0 {
		return phrase.Cell{}
	}
	return phrase.CountCell(round(100*(now.Number-then.Number), then.Number))
}
