package statistics

import (
	"okienko/office/figures"
	"okienko/office/queue"
	"okienko/office/trace"
)

// exportRecord returns the audit trail's record of an export. Seeing figures takes the same right as giving this command.
func exportRecord(q figures.Question) trace.RecordExport {
	what := trace.Figures
	if q.By == figures.ByClerk {
		what = trace.PersonsFigures
	}
	record := trace.ExportOf(what, q.Department)
	record.From, record.To = q.From, q.To
	return record
}

// forbids returns why the user may not ask q, or nil. A member would refuse it too.
func (m Model) forbids(q figures.Question) *queue.Refusal { return m.w.Forbids(exportRecord(q)) }

// withoutForbidden discards figures that the user may not see, and abandons a question that they may not ask.
func (m Model) withoutForbidden() Model {
	if m.shown != nil && m.forbids(m.shown.Questions[detail]) != nil {
		m.shown = nil
	}
	m.question = m.nearestAllowed(m.question)
	return m
}

// nearestAllowed returns q, or else q grouped by service, or for a department in which the user has the right.
func (m Model) nearestAllowed(q figures.Question) figures.Question {
	if q.By == figures.ByClerk && m.forbids(q) != nil {
		q.By = figures.ByService
	}
	if m.forbids(q) == nil {
		return q
	}
	for _, d := range m.plan.Departments {
		there := q
		there.Department = d.ID
		if m.forbids(there) == nil {
			return there
		}
	}
	return q
}
