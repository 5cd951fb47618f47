package statistics

import (
	"slices"
	"strings"

	"okienko/apps/admin/flow/audit"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/figures"
	"okienko/office/plan/edit"
)

// fileName returns the name of an export file, without extension: period, department and grouping.
func (m Model) fileName() string {
	r := m.report
	parts := []string{"okienko", r.From}
	if r.To != r.From {
		parts = append(parts, r.To)
	}
	if r.Department != "" {
		parts = append(parts, m.inName(m.department(r.Department), string(r.Department)))
	}
	if r.By != figures.ByNothing {
		parts = append(parts, m.inName(phrase.T("figures.do_by."+string(r.By)), string(r.By)))
	}
	return strings.Join(parts, "-")
}

// inName returns t as a slug for a file name, or otherwise if the slug is empty.
func (m Model) inName(t phrase.Text, otherwise string) string {
	if name := edit.Slug(i18n.Say(m.w.Lang, t)); name != "" {
		return name
	}
	return otherwise
}

// document returns the full report, for export and printing.
func (m Model) document() screen.Document {
	r := m.report
	d := screen.Document{
		Title: phrase.T("figures.title"),
		Under: []phrase.Text{phrase.Words(m.plan.Name.In(m.w.Lang)), periodOf(r.Question).text(), m.department(r.Department)},
		Tables: []screen.Table{
			m.table(topic{title: "figures.table_all", columns: allMeasures}, true),
		},
	}
	for i, t := range topics {
		if i != queueTopic && (i != appointmentsTopic || r.All.Appointments() > 0) {
			table := m.table(t, false)
			if anyNumber(table.Rows) {
				table.Chart = m.chartOf(i)
			} else {
				table.Rows = nil // only a total, as with desk hours by service
			}
			d.Tables = append(d.Tables, table)
		}
	}
	d.Tables = append(d.Tables, m.queueTable(), m.fairTable())
	for _, one := range r.Fair {
		if one.Longest != nil {
			d.Notes = append(d.Notes, overtaking(*one.Longest), reason(*one.Longest))
		}
	}
	if r.All.FromCall > 0 {
		d.Notes = append(d.Notes, countedFromCall(&r.All))
	}
	if r.Missing > 0 {
		d.Gaps = append(d.Gaps, phrase.Plural("figures.missing", r.Missing))
	}
	return d
}

// table returns a topic's table for export.
func (m Model) table(t topic, wide bool) screen.Table {
	table := screen.Table{Title: phrase.T(t.title), Wide: wide, Columns: []screen.Column{{Head: byText(m.report.By)}}}
	for _, c := range t.columns {
		table.Columns = append(table.Columns, screen.Column{Head: phrase.T(c.head), Unit: c.unit.text()})
	}
	row := func(label phrase.Cell, f *figures.Figures) []phrase.Cell {
		cells := []phrase.Cell{label}
		for _, c := range t.columns {
			cells = append(cells, c.cell(f))
		}
		return cells
	}
	for _, r := range m.inOrder() {
		table.Rows = append(table.Rows, row(m.labelCell(r), &r.Figures))
	}
	table.Total = row(phrase.Word(phrase.T("figures.together")), &m.report.All)
	return table
}

func anyNumber(rows [][]phrase.Cell) bool {
	return slices.ContainsFunc(rows, func(row []phrase.Cell) bool {
		return slices.ContainsFunc(row, func(c phrase.Cell) bool { return c.Is == phrase.NumberCell })
	})
}

func (m Model) queueTable() screen.Table {
	s := m.queueSheet()
	table := screen.Table{Title: phrase.T("figures.chart.queue"), Chart: m.queueChart()}
	for _, head := range s.Heads {
		table.Columns = append(table.Columns, screen.Column{Head: head})
	}
	for _, r := range s.Rows {
		table.Rows = append(table.Rows, r.Cells)
	}
	return table
}

func (m Model) fairTable() screen.Table {
	table := screen.Table{Title: phrase.T("figures.title_fair"), Columns: []screen.Column{{Head: phrase.T("figures.by.class")}}}
	columns := []measure{waitMedian, waitNinth, waitLongest}
	for _, c := range columns {
		table.Columns = append(table.Columns, screen.Column{Head: phrase.T(c.head), Unit: c.unit.text()})
	}
	for _, one := range m.report.Fair {
		row := []phrase.Cell{phrase.Word(phrase.T("class." + one.Class))}
		for _, c := range columns {
			row = append(row, c.cell(&figures.Figures{Wait: one.Wait}))
		}
		table.Rows = append(table.Rows, row)
	}
	return table
}

// fairPage shows the fairness report.
func (m Model) fairPage(p page.Page) page.Page {
	table := m.fairTable()
	sheet := page.SheetData{}
	for _, c := range table.Columns {
		sheet.Heads = append(sheet.Heads, c.Head)
	}
	for _, r := range table.Rows {
		sheet.Rows = append(sheet.Rows, page.SheetRow{Cells: r})
	}
	p.Left = []page.Block{{Kind: page.Quiet, Text: phrase.T("figures.fair_how")}, {Kind: page.Sheet, ID: "table", Sheet: sheet}}
	p.Right = []page.Block{{Kind: page.Lead, Text: phrase.T("figures.fair_lead")}}
	some := false
	for _, one := range m.report.Fair {
		if one.Longest != nil {
			some = true
			p.Right = append(p.Right,
				page.Block{Kind: page.Body, Text: overtaking(*one.Longest)}, page.Block{Kind: page.Quiet, Text: reason(*one.Longest)})
		}
	}
	if !some {
		p.Right = append(p.Right, page.Block{Kind: page.Body, Text: phrase.T("figures.fair_nobody")})
	}
	return p
}

// overtaking says who was overtaken by whom.
func overtaking(o figures.Overtaking) phrase.Text {
	return phrase.Plural("figures.overtaking", round(o.Seconds, 60), "Number", o.Number, "By", o.By, "Date", calendartext.Date(dateOf(o.Date)))
}

// reason returns the reason that was recorded when the overtaking happened.
func reason(o figures.Overtaking) phrase.Text { return audit.WhyFirst(o.Rail, o.ByClass) }
