package overview

import (
	"slices"
	"strconv"
	"time"

	"okienko/internal/status/feed"
	"okienko/office/audittrail"
	"okienko/office/calendar"
	"okienko/office/queue"
	"okienko/office/stats"
)

// The overview compares today's tickets and waits with those of a usual day. The members (the office's
// always-on computers) count the figures. This file asks them for a report of each day, and keeps the
// answers. overview_cards.go draws them.

// Count is an intent that asks the members for the statistics of single days, today first. The
// result is [Counted].
type Count struct{ Days []stats.Query }

// Counted is the result of [Count]. It has a report for each day, or none if no member answered.
type Counted struct{ Days []stats.Report }

// A usual day is the median of the same weekday in the last usualWeeks, if at least minDays of them had tickets.
const (
	usualWeeks = 6
	minDays    = 3
)

// dayFigures contains the statistics of the business day, and of the same weekday in earlier weeks.
// The earlier days are requested again only until they are complete.
type dayFigures struct {
	date       string         // of the business day
	begins     string         // the first day that statistics count, or ""
	today      *stats.Report  // nil before the first result, and after a failure
	earlier    []stats.Report // only days on which tickets were issued
	isComplete bool           // no earlier day was missing
	isFresh    bool           // nothing has happened since the last request
	hasFailed  bool           // the last request got no answer
	askedAt    queue.Moment
}

// withUpdate marks the figures as outdated if something has happened, and discards them when a new
// business day begins or the beginning of statistics changes.
func (f dayFigures) withUpdate(update feed.Update) dayFigures {
	date, begins := update.State.Queue.Day.Date, update.State.History.StatisticsBegin
	if date != f.date || begins != f.begins {
		return dayFigures{date: date, begins: begins}
	}
	f.isFresh = f.isFresh && len(update.Events) == 0 && !update.Jump
	return f
}

func (m Model) maySeeFigures() bool {
	return m.office.Forbids(m.cfg.Self, m.client, audittrail.ExportOf(audittrail.Figures, ""), m.now) == nil
}

// today returns the date, and whether it is that of the business day.
func (m Model) today() (calendar.Date, bool) {
	date := calendar.DateOf(m.now.Time(), m.cfg.Zone)
	return date, date.String() == m.figures.date
}

// RequestFigures requests new statistics if the overview is shown and something has happened, at
// most once a minute. current says whether the window is up to date with the office.
func (m Model) RequestFigures(current bool) (Model, []Intent) {
	f := &m.figures
	isShown := !m.isHidden && m.AtHome()
	isDue := !f.isFresh && m.now.Since(f.askedAt).Abs() >= time.Minute
	if !isShown || !current || !isDue {
		return m, nil
	}
	today, hasBegun := m.today()
	if !hasBegun || !m.maySeeFigures() {
		return m, nil
	}

	earlierWeeks := usualWeeks
	if f.isComplete {
		earlierWeeks = 0
	}
	var c Count
	for week := 0; week <= earlierWeeks; week++ {
		date := today.AddDays(-7 * week).String()
		c.Days = append(c.Days, stats.Query{From: date, To: date, By: stats.ByHour})
	}

	f.askedAt = m.now
	f.isFresh = true
	return m, []Intent{c}
}

// withReports returns f with the result of a request. A result for another business day is ignored.
func (f dayFigures) withReports(c Counted) dayFigures {
	if len(c.Days) == 0 {
		f.today = nil // Outdated figures must not look current.
		f.hasFailed = true
		f.isFresh = false
		return f
	}
	if c.Days[0].From != f.date {
		return f
	}

	f.today = &c.Days[0]
	f.hasFailed = false
	if earlier := c.Days[1:]; len(earlier) > 0 {
		f.isComplete = !slices.ContainsFunc(earlier, func(r stats.Report) bool { return r.Missing > 0 })
		f.earlier = slices.DeleteFunc(slices.Clone(earlier), func(r stats.Report) bool { return r.All.Issued == 0 })
	}
	return f
}

// usual returns the median of a figure over the earlier days, or false if there are too few of
// them.
func (f dayFigures) usual(of func(*stats.Report) int) (int, bool) {
	n := len(f.earlier)
	if n < minDays {
		return 0, false
	}

	values := make([]int, n)
	for i := range values {
		values[i] = of(&f.earlier[i])
	}
	slices.Sort(values)

	// The two indexes are the same for an odd count, and are the two middle values for an even
	// count. Adding 1 rounds their mean up.
	return (values[(n-1)/2] + values[n/2] + 1) / 2, true
}

// issuedBetween estimates the number of tickets issued between two minutes of a day. The report has
// a row for each hour, whose tickets are taken to be evenly spread. For example, 20 tickets in the
// hour from 9:00 count as 5 between 9:00 and 9:15.
func issuedBetween(r *stats.Report, from, to int) int {
	sum := 0 // tickets times minutes
	for i := range r.Rows {
		if hour, err := strconv.Atoi(r.Rows[i].Key); err == nil {
			start := minutesPerHour * hour
			overlap := max(0, min(to, start+minutesPerHour)-max(from, start)) // this hour's minutes between from and to
			sum += r.Rows[i].Issued * overlap
		}
	}
	return (sum + minutesPerHour/2) / minutesPerHour // rounded to the nearest ticket
}

func issuedInHour(r *stats.Report, hour int) int {
	return issuedBetween(r, minutesPerHour*hour, minutesPerHour*(hour+1))
}
