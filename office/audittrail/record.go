package audittrail

import (
	"strings"

	"okienko/office/plan"
	"okienko/office/queue"
)

// Searching the audit trail and exporting figures change nothing in the office, but must be
// recorded. The commands in this file exist only to leave that entry.

// Command is a command that only adds to the audit trail. The set is closed.
type Command interface {
	// Kind returns the command's name in the log. It never changes.
	Kind() string
	invalidField() string
}

// RecordAuditView records a search of the audit trail, with its filter and number of results.
type RecordAuditView struct {
	Filter   Filter `json:"filter"`
	Found    int    `json:"found"`
	Exported bool   `json:"exported,omitempty"` // the results were exported to a file
}

// RecordExport records that figures were exported to a file.
type RecordExport struct {
	What string `json:"what"` // Figures or PersonsFigures
	From string `json:"from"` // the first date of the export
	To   string `json:"to"`   // the last date

	Department plan.DepartmentID `json:"department,omitempty"` // or WholeOffice; empty in old entries
}

// WholeOffice stands for all departments together.
const WholeOffice plan.DepartmentID = "*"

// ExportOf returns the command that records an export for department d, or for the whole office if
// d is "".
func ExportOf(what string, d plan.DepartmentID) RecordExport {
	if d == "" {
		d = WholeOffice
	}
	return RecordExport{What: what, Department: d}
}

// The kinds of export other than the audit trail. [RecordExport.RightOf] returns the right that
// each requires.
const (
	Figures        = "figures"
	PersonsFigures = "persons"
)

// RightOf returns the right that the export requires.
func (c RecordExport) RightOf() plan.Right {
	if c.What == PersonsFigures {
		return plan.SeePersons
	}
	return plan.SeeStatistics
}

// Commands returns a zero value of each command, for decoding a log.
func Commands() []Command { return []Command{RecordAuditView{}, RecordExport{}, RecordContactView{}} }

// Kind names the command in the log.
func (RecordAuditView) Kind() string { return "record_audit_view" }

// Kind names the command in the log.
func (RecordExport) Kind() string { return "record_export" }

// Apply validates a command. Its audit entry is produced by Compare, as for any other command.
func Apply(c Command) *queue.Refusal {
	if field := c.invalidField(); field != "" {
		return &queue.Refusal{Code: queue.WrongRequest, Facts: map[string]string{"field": field}}
	}
	return nil
}

func (c RecordAuditView) invalidField() string {
	if c.Found < 0 || c.Filter.tooLong() {
		return "filter"
	}
	return ""
}

func (c RecordExport) invalidField() string {
	switch {
	case c.What != Figures && c.What != PersonsFigures:
		return "what"
	case len(c.From) > maxFieldLength || len(c.To) > maxFieldLength:
		return "dates"
	case len(c.Department) > maxFieldLength:
		return "department"
	}
	return ""
}

func (c RecordAuditView) facts() []Fact {
	about := "trace"
	if c.Exported {
		about = "trace/export"
	}
	return []Fact{{about, c.Filter.String()}}
}

func (c RecordExport) facts() []Fact {
	about := "export/" + c.What
	if c.Department != "" {
		about += "/" + string(c.Department)
	}
	return []Fact{{about, strings.Trim(c.From+".."+c.To, ".")}}
}
