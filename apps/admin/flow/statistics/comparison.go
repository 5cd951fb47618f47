package statistics

import (
	"slices"
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/figures"
)

// businessDays returns the dates on which the office has worked, oldest first.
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
	slices.Sort(dates)
	return slices.Compact(dates)
}

func (m Model) daysIn(p period) []string {
	from, _ := slices.BinarySearch(m.days, p.from.String())
	to, _ := slices.BinarySearch(m.days, p.to.AddDays(1).String())
	return m.days[from:max(from, to)]
}

func (m Model) unfinished(p period) bool {
	today := m.today()
	return today.Before(p.to) || today == p.to && (m.open || m.day != today.String())
}

// comparison returns the question for the period before q's, or none if the office has too little history.
// An unfinished period is set against as many business days, the last of them up to the same time.
func (m Model) comparison(q figures.Question) figures.Question {
	p := periodOf(q)
	before := p.shift(-1)
	if p.days() < 7 { // a Monday is not like a Friday
		before = period{p.from.AddDays(-7), p.to.AddDays(-7)}
	}
	then, worked := m.daysIn(before), len(m.daysIn(p))
	const longWeekend = 4 // with which a month may begin
	if worked == 0 || len(then) == 0 || m.days[0] > before.from.AddDays(min(longWeekend, p.days()/7)).String() {
		return figures.Question{}
	}
	if m.unfinished(p) && worked <= len(then) {
		before.to = dateOf(then[worked-1])
		if now := m.w.Now.Time().In(m.w.Zone); m.open && m.day == m.today().String() {
			q.Until = max(1, 60*now.Hour()+now.Minute())
		}
	}
	return before.in(q)
}

// compares reports whether the earlier figures are fit for it. An older member does not know Until, and leaves it out of its answer.
func (r *result) compares() bool {
	return r.of[earlier].All.Visits > 0 && r.of[earlier].Question == r.Questions[earlier] && !r.lacksDays()
}

// basis says what the figures are compared with.
func (m Model) basis() phrase.Text {
	if !m.shown.compares() {
		return phrase.T("figures.basis_none")
	}
	then := &m.shown.of[earlier]
	days := m.say(periodOf(then.Question).text())
	if then.Until > 0 {
		days = m.say(phrase.T("figures.until", "Period", days, "Time", timeOfDay(then.Until)))
	}
	return phrase.T("figures.basis", "Period", days, "Now", strconv.Itoa(m.shown.of[parts].Days), "Then", strconv.Itoa(then.Days))
}

// change returns the change in per cent. It takes rounded values, so that a reader can check it.
func change(now, then phrase.Cell) phrase.Cell {
	if now.Is != phrase.NumberCell || then.Number <= 0 {
		return phrase.Cell{}
	}
	return phrase.Count(round(100*(now.Number-then.Number), then.Number))
}
