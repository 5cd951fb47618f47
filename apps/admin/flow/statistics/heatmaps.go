package statistics

import (
	"slices"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
)

// A heat map has a row for each weekday and a column for each hour. One shows when residents come, and the
// other how long they then wait. A report's Week has the sums for each weekday, over all its Days in the period.

// heatMap returns the heat map of how many people joined a queue in each hour of an average Monday,
// Tuesday and so on. It spans the hours in which anybody came.
func (m Model) heatMap() screen.Table {
	r := &m.shown.reports[parts]
	var hours []int
	busiest := 0
	for _, d := range r.Week {
		for hour, visits := range d.Visits {
			if visits > 0 {
				hours = append(hours, hour)
				busiest = max(busiest, visits/d.Days)
			}
		}
	}

	countedAt := m.shown.at.Time().In(m.env.Zone)
	showsTenths := busiest < 10 && r.Days > len(r.Week) // the averages are small, and of several days
	t := m.weekTable(hours, func(row, hour int) phrase.Cell {
		d := &r.Week[row]
		observed := 60 * d.Days // in minutes
		if r.Today && d.Day == countedAt.Weekday() && d.Days > 1 {
			observed -= minutesToCome(hour, countedAt)
		}
		return average(60*d.Visits[hour], observed, showsTenths)
	})
	t.Title = phrase.T("figures.heat")
	t.Note = phrase.T("figures.heat_note")
	return t
}

// minutesToCome returns how much of one of today's hours lies after now. At 10:20, that is 40 minutes of
// the hour from 10, and all 60 of each later hour.
func minutesToCome(hour int, now time.Time) int {
	return min(60, max(0, 60*(hour+1-now.Hour())-now.Minute()))
}

// waitMap returns the heat map of the mean wait in minutes, by weekday and by the hour of arrival.
// It spans the hours whose visitors were called.
func (m Model) waitMap() screen.Table {
	week := m.shown.reports[parts].Week
	var hours []int
	for _, d := range week {
		for hour, calls := range d.Calls {
			if calls > 0 {
				hours = append(hours, hour)
			}
		}
	}

	t := m.weekTable(hours, func(row, hour int) phrase.Cell {
		d := &week[row]
		if d.Calls[hour] == 0 {
			return phrase.Cell{}
		}
		return phrase.CountCell(round(d.Waited[hour], 60*d.Calls[hour])) // Waited is in seconds
	})
	t.Title = phrase.T("figures.wait_heat")
	t.Note = phrase.T("figures.wait_heat_note")
	return t
}

// weekTable returns a table from the earliest of the hours to the latest, which has no rows if there are no
// hours. cell gets an index in the report's Week, and an hour.
func (m Model) weekTable(hours []int, cell func(row, hour int) phrase.Cell) screen.Table {
	t := screen.Table{Columns: []screen.Column{{}}}
	if len(hours) == 0 {
		return t
	}

	first, last := slices.Min(hours), slices.Max(hours)
	for hour := first; hour <= last; hour++ {
		t.Columns = append(t.Columns, screen.Column{Header: phrase.Literal(timeOfDay(60 * hour))})
	}
	for i, d := range m.shown.reports[parts].Week {
		row := []phrase.Cell{phrase.TextCell(phrase.Literal(i18n.Weekday(m.env.Lang, d.Day)))}
		for hour := first; hour <= last; hour++ {
			row = append(row, cell(i, hour))
		}
		t.Rows = append(t.Rows, row)
	}
	return t
}

// average returns the cell of sum/n, with one decimal place if tenths is set. A zero sum gives an
// empty cell.
func average(sum, n int, tenths bool) phrase.Cell {
	switch {
	case sum == 0:
		return phrase.Cell{}
	case tenths:
		return phrase.DecimalCell(round(10*sum, n), 1)
	}
	return phrase.CountCell(round(sum, n))
}
