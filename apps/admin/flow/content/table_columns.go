package content

import (
	"slices"
	"strconv"

	"okienko/internal/sheets/table"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// A spreadsheet often has more columns than a slide should show. The user ticks the columns to show,
// and the buffer keeps the others (HiddenColumns), so that they can be ticked again. Only the shown
// columns are saved in the office. Of the others, the table may name some in Omitted.Columns.

// column is a column of the edited table. A column that is not shown, also called spare, is kept in
// the buffer so that it can be ticked again.
type column struct {
	table.Column
	shown bool
}

// allColumns returns the columns of the edited item's table, with the spare ones in their places.
func (it editedItem) allColumns() (all []column) {
	g := it.grid()
	for i, name := range g.Header {
		cells := builder.Map(g.Rows, func(row []string) string { return row[i] })
		all = append(all, column{Column: table.Column{Name: name, Cells: cells}, shown: true})
	}
	for _, c := range it.buffer.HiddenColumns {
		all = slices.Insert(all, min(c.Index, len(all)), column{Column: c})
	}
	return all
}

// setColumns is the reverse of allColumns.
func (it editedItem) setColumns(all []column) {
	it.editGrid(func(g *signage.Grid) {
		g.Header = nil
		g.Rows = make([][]string, len(g.Rows))
		it.buffer.HiddenColumns = nil
		for place, c := range all {
			c.Index = place
			if !c.shown {
				it.buffer.HiddenColumns = append(it.buffer.HiddenColumns, c.Column)
				continue
			}
			g.Header = append(g.Header, c.Name)
			for i := range g.Rows {
				g.Rows[i] = append(g.Rows[i], c.Cells[i])
			}
		}
	})
}

// tickColumn shows or hides column i of allColumns, or returns why it cannot.
func (it editedItem) tickColumn(i int) (problem phrase.Text) {
	all := it.allColumns()
	grid := &it.buffer.Edition.Content.Data.Table
	switch {
	case it.buffer.hasRejectedRows():
		return phrase.T("editor.line_mend")
	case all[i].shown && len(grid.Header) == 1:
		return phrase.T("editor.line_last_column")
	case !all[i].shown && len(grid.Header) >= signage.MaxWideColumns:
		return phrase.T("editor.line_many_columns", "Most", strconv.Itoa(signage.MaxWideColumns))
	}

	all[i].shown = !all[i].shown
	it.setColumns(all)

	omitted := grid.Omitted.Columns
	if at := slices.Index(omitted, all[i].Name); at >= 0 && all[i].shown {
		grid.Omitted.Columns = slices.Concat(omitted[:at], omitted[at+1:])
	}
	return phrase.Text{}
}

// keepColumns shows and charts the columns that the user chose for an earlier edition of the edited
// item's table.
func (it editedItem) keepColumns(had signage.Grid) {
	all := it.allColumns()

	// kept says of each column whether the earlier table showed it. It is nil if the file holds a
	// different table, whose columns are then left as they are.
	kept := table.Successors(builder.Map(all, func(c column) string { return c.Name }), had.Header)
	if kept == nil {
		return
	}

	// The kept columns are shown as far as there is room. omitted names those that did not fit, and
	// those that the earlier table had already omitted.
	room := signage.MaxWideColumns
	var omitted []string
	for i, c := range all {
		all[i].shown = kept[i] && room > 0
		if all[i].shown {
			room--
		} else if kept[i] || slices.Contains(had.Omitted.Columns, c.Name) {
			omitted = append(omitted, c.Name)
		}
	}

	it.setColumns(all)
	it.editGrid(func(g *signage.Grid) {
		g.Omitted.Columns = omitted
		g.Reading.Labels = had.Reading.Labels
		g.Reading.Series = table.Renamed(had.Reading.Series, g.Header)
	})
}

// columnChoice offers a table's columns to be ticked, each with its first cells.
func (pb *tableControls) columnChoice() {
	const examples = 3
	all := pb.editor.allColumns()
	if len(all) < 2 {
		return
	}

	var options []builder.Option
	for i, c := range all {
		options = append(options, builder.Option{
			ID:     strconv.Itoa(i),
			Label:  orUntitled(c.Name),
			Detail: joinDetails(slices.Clone(c.Cells[:min(len(c.Cells), examples)])...),
			On:     c.shown,
			Choose: func() { pb.editor.finishChange(pb.editor.tickColumn(i)) },
		})
	}
	pb.dropDown("shown_columns", options).MultiSelect = true
}
