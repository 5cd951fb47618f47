package stats

import (
	"slices"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// By selects how a report is grouped into rows.
type By string

// The groupings.
const (
	ByNothing    By = ""
	ByDepartment By = "department"
	ByService    By = "service"
	ByDesk       By = "desk"
	ByClerk      By = "clerk"
	ByClass      By = "class"
	BySource     By = "source"
	ByHour       By = "hour" // hour of the day in which a visit started
	ByDay        By = "day"
	ByMonth      By = "month"
)

// Bys returns all groupings.
func Bys() []By {
	return []By{ByNothing, ByDepartment, ByService, ByDesk, ByClerk, ByClass, BySource, ByHour, ByDay, ByMonth}
}

// Query specifies the period, department and grouping of a report.
type Query struct {
	From       string            `json:"from"` // the first business day, "2026-11-01"
	To         string            `json:"to"`   // the last one
	Department plan.DepartmentID `json:"department,omitempty"`
	By         By                `json:"by,omitempty"`

	// Until, if not zero, counts the last day only up to that time, in minutes since midnight. A
	// member too old to know this field counts the whole day, and leaves Until out of its Report.
	Until int `json:"until,omitempty"`
}

// Covers reports whether date is in the query's period.
func (q Query) Covers(date string) bool { return q.From <= date && date <= q.To }

// Asks reports whether the query is valid: it has two dates in order, a known grouping, and an
// Until within the day.
func (q Query) Asks() bool {
	for _, date := range []string{q.From, q.To} {
		if _, err := calendar.ParseDate(date); err != nil {
			return false
		}
	}
	return slices.Contains(Bys(), q.By) && q.From <= q.To && 0 <= q.Until && q.Until <= dayMinutes
}
