package statistics

import (
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/office/queue"
	"okienko/office/stats"
)

// A member computes the figures. For each selection, the section sends one [Count] with several
// queries (stats.Query), and gets a report for each. The queries share the department and
// differ in their grouping, or in the period.

// The indexes of the reports that the pages and files are made of.
const (
	detail   = iota // grouped as the user has chosen
	timeline        // by hour, day or month
	parts           // by department, or by service within one
	services        // by service
	earlier         // like parts, for the period that it is compared with
	reportCount
)

// Count asks for the reports of several queries.
type Count struct {
	Queries [reportCount]stats.Query

	begins string // Model.begins, which the member applies by itself; a change makes the figures outdated
}

// Counted is the result of [Count]. On failure, Reason is a catalogue key.
type Counted struct {
	Count
	Reports [reportCount]stats.Report
	Reason  string
}

// Run calls ask once for each distinct query, and stops asking at the first error. A zero query
// gets an empty report.
func (c Count) Run(ask func(stats.Query) (stats.Report, error)) (_ Counted, err error) {
	result := Counted{Count: c}
	known := map[stats.Query]stats.Report{{}: {}}
	for i, q := range c.Queries {
		if _, found := known[q]; !found && err == nil {
			known[q], err = ask(q)
		}
		result.Reports[i] = known[q]
	}
	return result, err
}

// request is a Count with the time at which it was sent.
type request struct {
	Count
	at           queue.Moment
	isUnfinished bool // the period was not over
}

// result is an answered request. Models share it, so it never changes.
type result struct {
	request
	reports [reportCount]stats.Report
}

// maxChartDays is the length of the longest period that is charted by day.
const maxChartDays = 62

// count requests the figures. The old ones stay on screen until the reply.
func (m Model) count() (Model, []Intent) {
	m = m.withoutForbidden()
	if m.forbids(m.query) != nil {
		return m, nil
	}

	var q [reportCount]stats.Query
	for i := range q {
		q[i] = m.query
	}

	p := periodOf(m.query)
	q[timeline].By = stats.ByDay
	q[parts].By = stats.ByDepartment
	q[services].By = stats.ByService
	if p.days() == 1 {
		q[timeline].By = stats.ByHour
	} else if p.days() > maxChartDays {
		q[timeline].By = stats.ByMonth
	}
	if m.query.Department != "" || len(m.plan.Departments) == 1 {
		q[parts].By = stats.ByService
	}
	q[earlier] = m.comparison(q[parts])

	m.lastRequest = request{Count: Count{Queries: q, begins: m.begins}, at: m.env.Now, isUnfinished: m.isUnfinished(p)}
	m.isCounting = true
	m.isStale = false
	return m, []Intent{m.lastRequest.Count}
}

// refreshInterval is the interval between automatic refreshes. One more visit changes little, and a
// table that keeps changing cannot be read.
const refreshInterval = 30 * time.Second

// refresh requests the figures again if the section is shown and needsCount says so.
func (m Model) refresh() (Model, []Intent) {
	if m.env.NavItem != section.Statistics || m.query.From == "" {
		return m, nil
	}
	m = m.withoutForbidden()
	if !m.needsCount() {
		return m, nil
	}
	return m.count()
}

// countState says how the figures relate to the user's selection.
type countState int

const (
	countMissing    countState = iota // nothing has been asked for this selection
	countAwaited                      // a member is counting
	countFailed                       // the member could not be asked, or refused
	countIncomplete                   // the figures lack days, or their period has gone on since
	countFinal
)

func (m Model) countState() countState {
	if m.lastRequest.Queries[detail] != m.query || m.lastRequest.begins != m.begins {
		return countMissing
	}
	if m.isCounting {
		return countAwaited
	}
	if m.failure != "" {
		return countFailed
	}
	if m.shown == nil { // they were discarded, as when another person signed in
		return countMissing
	}
	if m.shown.lacksDays() || m.isStale && m.shown.isUnfinished {
		return countIncomplete
	}
	return countFinal
}

// needsCount reports whether a new request is due.
func (m Model) needsCount() bool {
	switch m.countState() {
	case countMissing:
		return true
	case countFailed, countIncomplete:
		clockWentBack := m.env.Now < m.lastRequest.at
		return clockWentBack || m.env.Now >= m.lastRequest.at.Add(refreshInterval)
	}
	return false
}

// lacksDays reports whether the member could not read some days of either period.
func (r *result) lacksDays() bool { return r.reports[detail].Missing+r.reports[earlier].Missing > 0 }

// onCounted stores a result. It ignores the reply to a superseded request.
func (m Model) onCounted(c Counted) Model {
	if c.Count != m.lastRequest.Count {
		return m
	}
	m.isCounting = false
	m.failure = c.Reason
	if c.Reason == "" {
		m.shown = &result{m.lastRequest, c.Reports}
		for i := range m.shown.reports {
			m.shown.reports[i].Rows = sortedRows(&m.shown.reports[i])
		}
	}
	return m
}
