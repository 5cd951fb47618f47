package overview

import (
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
)

// Glance returns the table that a locked window shows: how many people wait in each department, and
// the longest wait. It names no person and no ticket, and needs no forecast, so it costs little to
// show all day. It returns nil while the office's day is not open.
func (m Model) Glance(lang string) []page.Block {
	if m.office == nil || !m.office.Queue.Day.Open || len(m.office.Queue.Plan.Departments) == 0 {
		return nil
	}
	m.lang = lang

	table := page.Block{
		Kind:       page.Table,
		ID:         "glance",
		Text:       phrase.T("frame.now"),
		FullHeight: true,
		Columns:    []page.Column{column("department"), numberColumn("waiting"), numberColumn("longest")},
	}
	waiting := m.waitingByDepartment()
	for _, department := range m.office.Queue.Plan.Departments {
		tickets := waiting[department.ID]
		var longest time.Duration
		for _, t := range tickets {
			longest = max(longest, m.now.Since(t.Reference)) // a ticket's wait counts from Reference
		}

		cells := []page.Cell{{Text: phrase.Literal(itoa(len(tickets))), Order: int64(len(tickets))}, {}}
		if len(tickets) > 0 {
			cells[1] = waitCell(longest, page.Plain)
		}
		table.Rows = append(table.Rows, page.Row{ID: string(department.ID), Text: m.shortText(department), Cells: cells})
	}
	return []page.Block{table}
}
