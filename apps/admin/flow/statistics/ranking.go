package statistics

import (
	"slices"
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/stats"
)

// A ranking is the summary's table of departments or of services, those that served most people first.
// The main ranking puts the earlier period's count and wait beside the present ones, so that a manager
// sees which department has changed. parts, services and earlier are indexes of reports; see counting.go.

// comparedMeasures maps the IDs of the measures that get a column for the earlier period to the
// catalogue keys of those columns' headers.
var comparedMeasures = map[string]string{
	peopleServed.id: "figures.people_before",
	waitMean.id:     "figures.wait_before",
}

// ranking returns up to maxRows rows of the report with the index which. The ranking of parts also has
// a total, and the earlier period's figures if that is comparable.
func (m Model) ranking(which, maxRows int) screen.Table {
	r := m.shown.reports[which]
	r.Rows = slices.Clone(r.Rows)
	slices.SortStableFunc(r.Rows, func(a, b stats.Row) int { return b.People - a.People })

	t := m.table(&r, headlineMeasures)
	t.Title = phrase.T("figures.ranking." + string(r.By))
	if which != parts {
		t.Total = nil
	} else if m.shown.isComparable() {
		t = withEarlier(t, &r, &m.shown.reports[earlier])
	}

	if len(t.Rows) > maxRows {
		t.Note = phrase.T("figures.busiest", "Some", strconv.Itoa(maxRows), "All", strconv.Itoa(len(t.Rows)))
		t.Rows = t.Rows[:maxRows]
	}
	return t
}

// withEarlier adds the figures of the report then to t, the table of the report now. t has a row for each
// row of now, since the number of people served is always known.
func withEarlier(t screen.Table, now, then *stats.Report) screen.Table {
	before := make(map[string]*stats.Figures, len(then.Rows))
	for i := range then.Rows {
		before[then.Rows[i].Key] = &then.Rows[i].Figures
	}

	// Columns are inserted from the right, so that the positions on the left stay valid.
	for i, c := range slices.Backward(recordedIn(&now.All, headlineMeasures)) {
		header, isCompared := comparedMeasures[c.id]
		if !isCompared {
			continue
		}

		at := i + 2 // after the row's label and the measure itself
		t.Columns = slices.Insert(t.Columns, at, screen.Column{Header: phrase.T(header), Unit: c.unit.brief()})
		t.Total = slices.Insert(t.Total, at, c.cell(&then.All))
		for row := range t.Rows {
			var cell phrase.Cell // stays empty for a department that had no visits then
			if figures := before[now.Rows[row].Key]; figures != nil {
				cell = c.cell(figures)
			}
			t.Rows[row] = slices.Insert(t.Rows[row], at, cell)
		}
	}
	return t
}
