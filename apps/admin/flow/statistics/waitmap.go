package statistics

import (
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
)

// waitMap returns the heat map of the mean wait in minutes, by weekday and by the hour of arrival.
// It spans the hours whose visitors were called, and has no rows if nobody was.
func (m Model) waitMap() screen.Table {
	t := screen.Table{
		Title:   phrase.T("figures.wait_heat"),
		Note:    phrase.T("figures.wait_heat_note"),
		Columns: []screen.Column{{}},
	}

	week := m.shown.reports[parts].Week
	first, last := 24, -1
	for _, d := range week {
		for hour, calls := range d.Calls {
			if calls > 0 {
				first, last = min(first, hour), max(last, hour)
			}
		}
	}
	if last < 0 {
		return t
	}

	for hour := first; hour <= last; hour++ {
		t.Columns = append(t.Columns, screen.Column{Header: phrase.Literal(timeOfDay(60 * hour))})
	}
	for _, d := range week {
		row := []phrase.Cell{phrase.TextCell(phrase.Literal(i18n.Weekday(m.env.Lang, d.Day)))}
		for hour := first; hour <= last; hour++ {
			var cell phrase.Cell
			if calls := d.Calls[hour]; calls > 0 {
				cell = phrase.CountCell(round(d.Waited[hour], 60*calls))
			}
			row = append(row, cell)
		}
		t.Rows = append(t.Rows, row)
	}
	return t
}
