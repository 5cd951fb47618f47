package statistics

import (
	"sort"
	"strconv"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/calendar"
	"okienko/office/figures"
	"okienko/office/plan"
)

// inOrder returns the report's rows in display order: times chronologically, desks by number, and
// everything else by most visits.
func (m Model) inOrder() []figures.Row {
	rows := append([]figures.Row(nil), m.report.Rows...)
	switch m.report.By {
	case figures.ByHour, figures.ByDay, figures.ByMonth:
		return rows // already sorted by key
	case figures.ByDesk:
		sort.SliceStable(rows, func(i, j int) bool { return m.deskNumber(rows[i]) < m.deskNumber(rows[j]) })
	default:
		sort.SliceStable(rows, func(i, j int) bool { return rows[i].Visits > rows[j].Visits })
	}
	return rows
}

// deskNumber returns a row's desk number. Rows without a desk sort last.
func (m Model) deskNumber(r figures.Row) int {
	n, err := strconv.Atoi(r.Name)
	if err != nil {
		return 1 << 30
	}
	return n
}

// label returns the heading of a row.
func (m Model) label(r figures.Row) phrase.Text {
	by := m.report.By
	if r.Key == "" {
		return phrase.T("figures.nobody")
	}
	if names, known := m.names[string(by)+" "+r.Key]; known {
		return phrase.Words(names.In(m.w.Lang))
	}
	switch by {
	case figures.ByClass:
		return phrase.T("class." + r.Key)
	case figures.BySource:
		return phrase.T("source." + r.Key)
	case figures.ByHour:
		if h, err := strconv.Atoi(r.Key); err == nil {
			return phrase.Words(strconv.Itoa(h) + "–" + strconv.Itoa(h+1))
		}
	case figures.ByDay:
		return phrase.Words(calendartext.Date(dateOf(r.Key)))
	case figures.ByMonth:
		if d, err := calendar.ParseDate(r.Key + "-01"); err == nil {
			return monthOf(d).text()
		}
	case figures.ByDesk:
		if r.Name != "" {
			return phrase.T("figures.desk", "Number", r.Name)
		}
	}
	if r.Name != "" {
		return phrase.Words(r.Name)
	}
	return phrase.Words(r.Key)
}

// labelCell returns a row's heading for export, with dates and times as typed cells.
func (m Model) labelCell(r figures.Row) phrase.Cell {
	label := m.label(r)
	switch by := m.report.By; by {
	case figures.ByHour:
		if h, err := strconv.Atoi(r.Key); err == nil {
			return phrase.TimeOfDay(label, h*60)
		}
	case figures.ByDay:
		if d, err := time.Parse(time.DateOnly, r.Key); err == nil {
			return phrase.Date(label, d, "d.mm.yyyy")
		}
	case figures.ByMonth:
		if d, err := time.Parse("2006-01", r.Key); err == nil {
			return phrase.Date(label, d, "mm.yyyy")
		}
	}
	return phrase.Word(label)
}

// sheet returns the table of a topic, with the totals in the first row.
func (m Model) sheet(t topic) page.SheetData {
	if m.topic == queueTopic {
		return m.queueSheet()
	}
	s := page.SheetData{Heads: []phrase.Text{byText(m.report.By)}}
	for _, c := range t.columns {
		s.Heads = append(s.Heads, phrase.T(c.head))
	}
	add := func(label phrase.Text, f *figures.Figures, strong bool) {
		row := page.SheetRow{Cells: []phrase.Cell{phrase.Word(label)}, Strong: strong}
		for _, c := range t.columns {
			row.Cells = append(row.Cells, c.cell(f))
		}
		s.Rows = append(s.Rows, row)
	}
	add(phrase.T("figures.together"), &m.report.All, true)
	for _, r := range m.inOrder() {
		add(m.label(r), &r.Figures, false)
	}
	return s
}

func (m Model) queueSheet() page.SheetData {
	s := page.SheetData{Heads: []phrase.Text{phrase.T("figures.from_time"), phrase.T("figures.queue_mean"), phrase.T("figures.queue_most")}}
	for _, q := range m.report.Queue {
		s.Rows = append(s.Rows, page.SheetRow{Cells: []phrase.Cell{
			phrase.TimeOfDay(phrase.Words(timeOfDay(q.Minute)), q.Minute), phrase.Decimal(round(q.Mean, 10), 1), phrase.Count(q.Most),
		}})
	}
	return s
}

func timeOfDay(minute int) string {
	text := strconv.Itoa(minute/60) + ":"
	if minute%60 < 10 {
		text += "0"
	}
	return text + strconv.Itoa(minute%60)
}

// mostBars is the maximum number of labelled bars in a chart. A time series with more than
// mostColumns points is drawn as a line.
const (
	mostBars    = 8
	mostColumns = 40
)

// chartOf returns the chart of topics[i].
func (m Model) chartOf(i int) screen.Chart {
	if i == queueTopic {
		return m.queueChart()
	}
	t := topics[i]
	rows, c := m.inOrder(), screen.Chart{Form: screen.BarChart, Digits: t.drawn[0].unit.digits()}
	switch by := m.report.By; by {
	case figures.ByHour, figures.ByDay, figures.ByMonth:
		c.Form, c.Axis = screen.ColumnChart, byText(by)
		if len(rows) > mostColumns {
			c.Form = screen.LineChart
		}
	default:
		rows = m.drawnFirst(rows, t.drawn[len(t.drawn)-1])
		if len(rows) > mostBars {
			c.Note = phrase.T("figures.more_lines") // without a number: a low chart draws even fewer
			rows = rows[:mostBars]
		}
	}
	for _, d := range t.drawn {
		c.Series = append(c.Series, screen.Series{Name: phrase.T(d.head)})
	}
	for _, r := range rows {
		c.Labels = append(c.Labels, m.short(r))
		for i, d := range t.drawn {
			v := screen.NoValue
			if cell := d.cell(&r.Figures); cell.Is == phrase.NumberCell {
				v = cell.Number
			}
			c.Series[i].Values = append(c.Series[i].Values, v)
		}
	}
	return c
}

// drawnFirst sorts rows by a measure, largest first.
func (m Model) drawnFirst(rows []figures.Row, by measure) []figures.Row {
	value := func(r figures.Row) int { n, _ := by.of(&r.Figures); return n }
	sort.SliceStable(rows, func(i, j int) bool { return value(rows[i]) > value(rows[j]) })
	return rows
}

// short returns a row's short label for a chart axis.
func (m Model) short(r figures.Row) phrase.Text {
	switch d, err := calendar.ParseDate(r.Key); {
	case m.report.By == figures.ByHour:
		return phrase.Words(strconv.Itoa(atoi(r.Key)))
	case m.report.By == figures.ByDay && err == nil:
		return phrase.Words(strconv.Itoa(d.Day) + "." + twoDigits(int(d.Month)))
	case m.report.By == figures.ByMonth && len(r.Key) == len("2026-11"):
		return phrase.Words(r.Key[5:] + "." + r.Key[:4])
	}
	return m.label(r)
}

func atoi(s string) int {
	n, err := strconv.Atoi(s)
	if err != nil {
		return 0
	}
	return n
}

func twoDigits(n int) string {
	if n < 10 {
		return "0" + strconv.Itoa(n)
	}
	return strconv.Itoa(n)
}

func (m Model) queueChart() screen.Chart {
	c := screen.Chart{Form: screen.ColumnChart, Axis: phrase.T("figures.by.hour"), Digits: 1, Series: []screen.Series{
		{Name: phrase.T("figures.queue_mean")}, {Name: phrase.T("figures.queue_most")},
	}}
	for _, q := range m.report.Queue {
		c.Labels = append(c.Labels, phrase.Words(timeOfDay(q.Minute)))
		c.Series[0].Values = append(c.Series[0].Values, round(q.Mean, 10))
		c.Series[1].Values = append(c.Series[1].Values, 10*q.Most)
	}
	return c
}

// namesIn returns the multilingual names of departments and services, for row headings.
func namesIn(p *plan.Plan) map[string]plan.Names {
	names := make(map[string]plan.Names, len(p.Departments)+len(p.Services))
	for _, d := range p.Departments {
		names[string(figures.ByDepartment)+" "+string(d.ID)] = d.Name
	}
	for _, s := range p.Services {
		names[string(figures.ByService)+" "+string(s.ID)] = s.Name
	}
	return names
}
