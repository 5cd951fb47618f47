package statistics

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strconv"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/stats"
)

// This file turns a report's rows into tables and charts, for both the screen and the exports.

func isOverTime(by stats.By) bool {
	return by == stats.ByHour || by == stats.ByDay || by == stats.ByMonth
}

// sortedRows returns a sorted copy of a report's rows. Times keep their order, desks go by number, and
// everything else by most visits.
func sortedRows(r *stats.Report) []stats.Row {
	rows := slices.Clone(r.Rows)
	if r.By == stats.ByDesk {
		slices.SortStableFunc(rows, func(a, b stats.Row) int { return numberIn(a.Name) - numberIn(b.Name) })
	} else if !isOverTime(r.By) {
		slices.SortStableFunc(rows, func(a, b stats.Row) int { return b.Visits - a.Visits })
	}
	return rows
}

// numberIn parses the number of a desk or an hour. Any other text gives a number that sorts last.
func numberIn(text string) int {
	if n, err := strconv.Atoi(text); err == nil {
		return n
	}
	return math.MaxInt32
}

// label returns the first cell of a row.
func (m Model) label(by stats.By, r *stats.Row) phrase.Cell {
	switch {
	case by == stats.ByNothing:
		return phrase.TextCell(phrase.T("figures.together"))
	case r.Key == "" && by == stats.ByClerk && m.namesErasedUntil != "":
		return phrase.TextCell(phrase.T("names.none"))
	case r.Key == "":
		return phrase.TextCell(phrase.T("figures.nobody"))
	case by == stats.ByClass:
		return phrase.TextCell(phrase.T("class." + r.Key))
	case by == stats.BySource:
		return phrase.TextCell(phrase.T("source." + r.Key))
	case by == stats.ByDesk && r.Name != "":
		return phrase.TextCell(phrase.T("figures.desk", "Number", r.Name))
	case by == stats.ByHour:
		h := numberIn(r.Key)
		return phrase.TimeOfDayCell(phrase.Literal(strconv.Itoa(h)+"–"+strconv.Itoa(h+1)), h*60)
	case by == stats.ByDay:
		d := dateOf(r.Key)
		return phrase.DateCell(phrase.Literal(calendartext.FormatDate(d)), midnight(d), "d.mm.yyyy")
	case by == stats.ByMonth:
		d := dateOf(r.Key + "-01")
		return phrase.DateCell(monthOf(d).text(), midnight(d), "mm.yyyy")
	}
	return phrase.TextCell(phrase.Literal(cmp.Or(m.names[nameKey(by, r.Key)].In(m.env.Lang), r.Name, r.Key)))
}

// axisLabel returns a row's label on a chart's axis.
func (m Model) axisLabel(by stats.By, r *stats.Row) phrase.Text {
	switch by {
	case stats.ByHour:
		return phrase.Literal(timeOfDay(60 * numberIn(r.Key)))
	case stats.ByDay:
		return phrase.Literal(midnight(dateOf(r.Key)).Format("2.01"))
	case stats.ByMonth:
		return phrase.Literal(midnight(dateOf(r.Key + "-01")).Format("01.2006"))
	}
	return m.label(by, r).Text
}

func timeOfDay(minute int) string { return phrase.HourMinute(minute/60, minute%60) }

// table returns a table of the given measures, without the columns and rows in which nothing was
// recorded.
func (m Model) table(r *stats.Report, columns []measure) screen.Table {
	columns = recordedIn(&r.All, columns)
	t := screen.Table{
		Columns: []screen.Column{{Header: byText(r.By)}},
		Total:   cells(m.label(stats.ByNothing, nil), &r.All, columns, measure.cell),
	}
	for _, c := range columns {
		t.Columns = append(t.Columns, c.column())
	}
	for i := range r.Rows {
		row := cells(m.label(r.By, &r.Rows[i]), &r.Rows[i].Figures, columns, measure.rowCell)
		if slices.ContainsFunc(row, func(c phrase.Cell) bool { return c.Kind == phrase.KindNumber }) {
			t.Rows = append(t.Rows, row)
		}
	}
	return t
}

// cells returns a table row: the label, and then the result of cell for each column.
func cells(label phrase.Cell, f *stats.Figures, columns []measure, cell func(measure, *stats.Figures) phrase.Cell) []phrase.Cell {
	row := append(make([]phrase.Cell, 0, 1+len(columns)), label)
	for _, c := range columns {
		row = append(row, cell(c, f))
	}
	return row
}

// A bar chart has at most maxBars bars. A chart over time has columns, or a line if there are more
// than maxColumns values.
const (
	maxBars    = 14
	maxColumns = 40
)

// chart returns a chart with a series for each measure. Rows over time keep their order. Other rows
// become bars, sorted by the last measure.
func (m Model) chart(r *stats.Report, charted []measure) screen.Chart {
	c := screen.Chart{Form: screen.BarChart, Digits: charted[0].unit.digits()}
	sortKey := charted[len(charted)-1]
	var rows []*stats.Row
	for i := range r.Rows {
		if isOverTime(r.By) || sortKey.chartValue(&r.Rows[i].Figures) != screen.NoValue {
			rows = append(rows, &r.Rows[i])
		}
	}

	if isOverTime(r.By) {
		c.Form, c.Axis = screen.ColumnChart, byText(r.By)
		if len(rows) > maxColumns {
			c.Form = screen.LineChart
		}
	} else {
		slices.SortStableFunc(rows, func(a, b *stats.Row) int {
			return sortKey.chartValue(&b.Figures) - sortKey.chartValue(&a.Figures)
		})
		if len(rows) > maxBars {
			rows, c.Note = rows[:maxBars], phrase.T("figures.more_lines") // without a number: a low chart draws even fewer
		}
	}

	for _, series := range charted {
		c.Series = append(c.Series, screen.Series{Name: series.header()})
	}
	for _, row := range rows {
		c.Labels = append(c.Labels, m.axisLabel(r.By, row))
		for i, series := range charted {
			c.Series[i].Values = append(c.Series[i].Values, series.chartValue(&row.Figures))
		}
	}
	return c
}

// nameKey returns the key of a department or a service in Model.names.
func nameKey(by stats.By, id string) string { return string(by) + " " + id }

// namesIn returns the multilingual names of departments and services, for row headings.
func namesIn(p *plan.Plan) map[string]plan.Names {
	names := make(map[string]plan.Names, len(p.Departments)+len(p.Services))
	for _, d := range p.Departments {
		names[nameKey(stats.ByDepartment, string(d.ID))] = d.Name
	}
	for _, s := range p.Services {
		names[nameKey(stats.ByService, string(s.ID))] = s.Name
	}
	return names
}

// withShortNames returns the model with the departments' short names. The screen uses them, because
// a full name would be cut. Files use the full names.
func (m Model) withShortNames() Model {
	m.names = maps.Clone(m.names)
	for _, d := range m.plan.Departments {
		m.names[nameKey(stats.ByDepartment, string(d.ID))] = d.Brief()
	}
	return m
}
