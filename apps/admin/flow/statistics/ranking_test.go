package statistics

import (
	"strings"
	"testing"
)

func TestEachDepartmentStandsBesideItsPreviousMonth(t *testing.T) {
	since := town
	since.Now = since.Now.AddDate(0, 1, 0)
	g := open(t, since)

	// figures returns the cells of each row of the month's table, by the row's name.
	figures := func(month string) map[string][]string {
		g.pick(periodID, month)
		rows := map[string][]string{}
		for i := range g.block("table_" + summaryID).Rows {
			cells := strings.Split(g.row(summaryID, i), " | ")
			rows[cells[0]] = cells[1:]
		}
		return rows
	}
	october, november := figures("2026-10-01/2026-10-31"), figures("2026-11-01/2026-11-30")

	// October has no full month before it, and so no columns of earlier figures.
	same(t, len(november), since.Departments)
	for name, cells := range november {
		same(t, cells[1], october[name][0])
		same(t, cells[3], october[name][1])
	}

	printed := g.m.summary().Rankings[0]
	same(t, g.m.localize(printed.Columns[2].Header), "People before")
	same(t, g.m.localize(printed.Columns[4].Header), "Wait before")
	same(t, len(printed.Total), len(printed.Columns))
}
