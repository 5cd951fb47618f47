package flow

import (
	"strconv"

	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/office"
	"okienko/office/figures"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/trace"
)

// guardFigures updates the user's rights to figures and hides those no longer permitted, for
// example after sign-out. A member would refuse them too.
func (m Model) guardFigures(s *office.State) Model {
	forbids := func(what string) refusals {
		all := refusals{}
		for _, d := range append([]plan.DepartmentID{""}, m.office.departments...) {
			all[d] = s.Forbids(string(m.cfg.Self), m.client, trace.ExportOf(what, d), m.now)
		}
		return all
	}
	m.office.noFigures, m.office.noPersons = forbids(trace.Figures), forbids(trace.PersonsFigures)
	return m.withhold()
}

// refusals maps a department to the reason its figures may not be viewed. The key "" is the whole
// office.
type refusals map[plan.DepartmentID]*queue.Refusal

// of returns the refusal for d. A removed department is treated as the whole office.
func (r refusals) of(d plan.DepartmentID) *queue.Refusal {
	if why, known := r[d]; known {
		return why
	}
	return r[""]
}

// withhold discards figures that the user may not see, including a reply that was in flight at
// sign-out.
func (m Model) withhold() Model {
	c, asked := &m.count, m.allowedOf(m.count.asked)
	if c.known && m.forbidsCount(c.report.Question) != nil {
		c.report, c.known, c.stale = figures.Report{}, false, true
	}
	if asked != c.asked { // the pending reply is obsolete
		c.asked, c.asking, c.stale = asked, false, true
	}
	if why := m.forbidsCount(asked); why != nil {
		c.failed = "refusal." + string(why.Code)
	}
	return m
}

// forbidsCount returns why the user may not ask q, or nil.
func (m Model) forbidsCount(q figures.Question) *queue.Refusal {
	if q.By == figures.ByClerk {
		return m.office.noPersons.of(q.Department)
	}
	return m.office.noFigures.of(q.Department)
}

// allowedOf returns q or the closest permitted question: grouped by service, or for a department
// in which the user has the right.
func (m Model) allowedOf(q figures.Question) figures.Question {
	if q.By == figures.ByClerk && m.office.noPersons.of(q.Department) != nil {
		q.By = figures.ByService
	}
	if m.office.noFigures.of(q.Department) == nil {
		return q
	}
	for _, d := range m.office.departments {
		if m.office.noFigures.of(d) == nil {
			q.Department = d
			return q
		}
	}
	return q
}

// pendingExport is an export that is waiting to be recorded in the audit trail.
type pendingExport struct {
	tag    string // of the audit command; empty if none is pending
	intent Intent
}

// recordExport records an export in the audit trail and defers i until that succeeds.
func (m Model) recordExport(i Intent) (Model, []Intent) {
	r := m.count.report
	what := trace.Figures
	if r.By == figures.ByClerk {
		what = trace.PersonsFigures
	}
	record := trace.ExportOf(what, r.Department)
	record.From, record.To = r.From, r.To
	if why := m.forbidsCount(r.Question); why != nil {
		m.line = page.Line{Weight: page.Warning, Text: refusal.Text(why)}
		return m, nil
	}
	m.line = page.Line{Text: phrase.T("admin.line_running")}
	if m.count.taking.tag != "" {
		return m, nil // one export at a time
	}
	m.seq++
	m.count.taking = pendingExport{record.Kind() + "-" + strconv.Itoa(m.seq), i}
	return m, []Intent{feed.Send{Tag: m.count.taking.tag, Command: record}}
}

// recorded runs the pending export, or shows why it could not be recorded.
func (m Model) recorded(a feed.Answered) (Model, []Intent) {
	kept := m.count.taking
	m.count.taking, m.line = pendingExport{}, page.Line{}
	switch {
	case a.Lost:
		return m.say("figures.line_not_recorded"), nil
	case a.Answer.Refusal != nil:
		m.line = page.Line{Weight: page.Warning, Text: refusal.Text(a.Answer.Refusal)}
		return m, nil
	}
	return m, []Intent{kept.intent}
}
