package statistics

import (
	"math"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// The screen and the exported files share their tables, which are of the type screen.Table. This file turns
// such a table into a block of the page. A table's first column names its rows, and the others hold numbers.

// minRowsForFilter is the number of rows from which a topic's table has a filter.
const minRowsForFilter = 16

// tableBlock returns a table for the screen, with its total first.
func (m Model) tableBlock(of topic, t screen.Table) page.Block {
	b := page.Block{
		Kind:       page.Table,
		ID:         "table_" + of.id,
		HidesLabel: true,
		Text:       t.Title,
		Filter:     of.columns != nil && len(t.Rows) >= minRowsForFilter,
	}
	for i, c := range t.Columns {
		b.Columns = append(b.Columns, page.Column{Header: m.heading(c), Number: i > 0})
	}

	if t.Total != nil {
		total := m.tableRow(t.Total, page.Strong)
		total.ID = page.TotalID
		b.Rows = append(b.Rows, total)
	}
	for _, cells := range t.Rows {
		b.Rows = append(b.Rows, m.tableRow(cells, page.Plain))
	}
	return b
}

func (m Model) tableRow(cells []phrase.Cell, tone page.Tone) page.Row {
	row := page.Row{
		Text:  cells[0].Text,
		Order: int64(24 * 60 * cells[0].Days), // a date or time sorts by its value in minutes
		Cells: make([]page.Cell, 0, len(cells)-1),
	}
	for _, c := range cells[1:] {
		cell := page.Cell{Text: phrase.Literal(i18n.Cell(m.env.Lang, c)), Order: int64(c.Number), Tone: tone}
		if c.Kind == phrase.KindEmpty { // a missing figure sorts below every number
			cell.Order = math.MinInt32
			cell.Tone = page.Dim
		}
		row.Cells = append(row.Cells, cell)
	}
	return row
}

// heading returns a column's header with its unit.
func (m Model) heading(c screen.Column) phrase.Text {
	if c.Unit.Empty() {
		return c.Header
	}
	return phrase.Literal(m.localize(c.Header) + " (" + m.localize(c.Unit) + ")")
}

func (pb *pageBuilder) addHeatMap(id string, t screen.Table) {
	pb.Add(page.Block{Kind: page.HeatMap, ID: id, Text: t.Title, Hint: t.Note, Sheet: page.SheetData{
		Headers: builder.Map(t.Columns, func(c screen.Column) phrase.Text { return c.Header }),
		Rows:    builder.Map(t.Rows, func(row []phrase.Cell) page.SheetRow { return page.SheetRow{Cells: row} }),
	}})
}
