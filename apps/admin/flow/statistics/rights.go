package statistics

import (
	"okienko/office/figures"
	"okienko/office/queue"
	"okienko/office/trace"
)

// exportRecord returns the command that notes in the audit trail that the figures selected by q were exported.
func exportRecord(q figures.Query) trace.RecordExport {
	what := trace.Figures
	if q.By == figures.ByClerk {
		what = trace.PersonsFigures
	}
	record := trace.ExportOf(what, q.Department)
	record.From, record.To = q.From, q.To
	return record
}

// forbids returns why the user may not see the figures selected by q, or nil. Seeing them takes the same right as
// exporting them. The member that computes the figures checks this too.
func (m Model) forbids(q figures.Query) *queue.Refusal { return m.env.Forbids(exportRecord(q)) }

// withoutForbidden discards the shown figures if the user may not see their detailed report, and
// changes the selection to one that the user may see.
func (m Model) withoutForbidden() Model {
	if m.shown != nil && m.forbids(m.shown.Queries[detail]) != nil {
		m.shown = nil
	}
	m.query = m.nearestAllowed(m.query)
	return m
}

// nearestAllowed changes a forbidden q into one that the user may see. It first groups by service instead of by clerk,
// and then tries each single department. If nothing helps, the result is still forbidden.
func (m Model) nearestAllowed(q figures.Query) figures.Query {
	if q.By == figures.ByClerk && m.forbids(q) != nil {
		q.By = figures.ByService
	}
	if m.forbids(q) == nil {
		return q
	}
	for _, d := range m.plan.Departments {
		inDepartment := q
		inDepartment.Department = d.ID
		if m.forbids(inDepartment) == nil {
			return inDepartment
		}
	}
	return q
}
