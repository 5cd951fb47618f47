package statistics

import (
	"okienko/office/audittrail"
	"okienko/office/queue"
	"okienko/office/stats"
)

// exportRecord returns the command that notes in the audit trail that the figures selected by q were exported.
func exportRecord(q stats.Query) audittrail.RecordExport {
	what := audittrail.Figures
	if q.By == stats.ByClerk {
		what = audittrail.PersonsFigures
	}
	record := audittrail.ExportOf(what, q.Department)
	record.From, record.To = q.From, q.To
	return record
}

// forbids returns why the user may not see the figures selected by q, or nil. Seeing them takes the same right as
// exporting them. The member that computes the figures checks this too.
func (m Model) forbids(q stats.Query) *queue.Refusal { return m.env.Forbids(exportRecord(q)) }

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
func (m Model) nearestAllowed(q stats.Query) stats.Query {
	if q.By == stats.ByClerk && m.forbids(q) != nil {
		q.By = stats.ByService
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
