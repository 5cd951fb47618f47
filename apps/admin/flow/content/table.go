package content

import (
	"slices"
	"strconv"

	"okienko/internal/sheets/table"
	"okienko/internal/sheets/table/meaning"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// tableEditor changes the table of the edited item. A table has cells, and a reading that says what
// they mean, such as which column has the labels. Package meaning works that out again after each
// change.
type tableEditor struct {
	office *officeView
	route  *route
	editor *editor
}

// grid returns the edited item's table as it is edited.
func (te *tableEditor) grid() signage.Grid {
	return meaning.Analysed(meaning.FromLegacy(te.editor.buffer.Edition.Content.Data.Table))
}

func cloneCells(g signage.Grid) signage.Grid {
	g.Header = slices.Clone(g.Header)
	g.Rows = builder.Map(g.Rows, slices.Clone)
	return g
}

// editGrid changes the edited item's table, and works out again what it means.
func (te *tableEditor) editGrid(change func(*signage.Grid)) {
	before := te.grid()
	g := cloneCells(before)
	change(&g)
	if len(g.Header) == 0 {
		g, te.editor.buffer.HiddenColumns = signage.Grid{}, nil
	}

	te.editor.buffer.Edition.Content.Data.Table, _ = meaning.Reanalyse(before, g)
}

// renameColumn changes a heading. The user's choices of labels and series name columns by heading,
// so they change too.
func renameColumn(g *signage.Grid, n int, text string) phrase.Text {
	before := meaning.Distinct(g.Header)
	problem := setText(&g.Header[n], text, signage.MaxCell)
	column := renameMapper(upTo(len(before)-1), before, meaning.Distinct(g.Header))
	g.Reading.Labels = column(g.Reading.Labels)
	g.Reading.Series = builder.Map(g.Reading.Series, column)
	return problem
}

// column is a column of the edited table. A column that is not shown, also called spare, is kept in
// the buffer so that it can be ticked again.
type column struct {
	table.Column
	shown bool
}

// allColumns returns the columns of the edited item's table, with the spare ones in their places.
func (te *tableEditor) allColumns() (all []column) {
	g := te.grid()
	for i, name := range g.Header {
		cells := builder.Map(g.Rows, func(row []string) string { return row[i] })
		all = append(all, column{Column: table.Column{Name: name, Cells: cells}, shown: true})
	}
	for _, c := range te.editor.buffer.HiddenColumns {
		all = slices.Insert(all, min(c.Index, len(all)), column{Column: c})
	}
	return all
}

// setColumns is the reverse of allColumns.
func (te *tableEditor) setColumns(all []column) {
	te.editGrid(func(g *signage.Grid) {
		g.Header = nil
		g.Rows = make([][]string, len(g.Rows))
		te.editor.buffer.HiddenColumns = nil
		for place, c := range all {
			c.Index = place
			if !c.shown {
				te.editor.buffer.HiddenColumns = append(te.editor.buffer.HiddenColumns, c.Column)
				continue
			}
			g.Header = append(g.Header, c.Name)
			for i := range g.Rows {
				g.Rows[i] = append(g.Rows[i], c.Cells[i])
			}
		}
	})
}

// columnChoice offers a table's columns to be ticked, each with its first cells.
func (pb *tableControls) columnChoice() {
	const examples = 3
	all := pb.tables.allColumns()
	if len(all) < 2 {
		return
	}

	var options []builder.Option
	for i, c := range all {
		first := slices.Clone(c.Cells[:min(len(c.Cells), examples)])
		options = append(options, builder.Option{
			ID: strconv.Itoa(i), Label: orUntitled(c.Name), Detail: joinDetails(first...), On: c.shown, Choose: func() { pb.tables.tickColumn(i) },
		})
	}
	pb.dropDown("shown_columns", options).MultiSelect = true
}

// tickColumn shows or hides column i of allColumns, or says why it cannot.
func (te *tableEditor) tickColumn(i int) {
	all := te.allColumns()
	shown := len(te.editor.buffer.Edition.Content.Data.Table.Header)
	switch {
	case !te.editor.buffer.Typed[tableLines].Error.Empty(): // the box would be rewritten, and lose its invalid text
		te.route.nav.Warn(phrase.T("editor.line_mend"))
	case all[i].shown && shown == 1:
		te.route.nav.Warn(phrase.T("editor.line_last_column"))
	case !all[i].shown && shown >= signage.MaxWideColumns:
		te.route.nav.Warn(phrase.T("editor.line_many_columns", "Most", strconv.Itoa(signage.MaxWideColumns)))
	default:
		all[i].shown = !all[i].shown
		te.setColumns(all)

		omitted := &te.editor.buffer.Edition.Content.Data.Table.Omitted
		if at := slices.Index(omitted.Columns, all[i].Name); at >= 0 && all[i].shown {
			omitted.Columns = slices.Concat(omitted.Columns[:at], omitted.Columns[at+1:])
		}
		te.editor.markChanged()
	}
}

// columns returns the listing of a table's columns. Adding, removing or moving a column does the
// same to its cells.
func (pb *rowPages) columns() listing {
	header := pb.editor.buffer.Edition.Content.Data.Table.Header
	each := func(change func(cells []string) []string) {
		pb.tables.editGrid(func(g *signage.Grid) { g.Header, g.Rows = change(g.Header), builder.Map(g.Rows, change) })
	}
	return listing{
		id: "columns", count: len(header), maxCount: signage.MaxWideColumns,
		form: func(n int) {
			pb.fields.field("column", header[n], func(text string) (problem phrase.Text) {
				pb.tables.editGrid(func(g *signage.Grid) { problem = renameColumn(g, n, text) })
				return problem
			})
		},
		row:    func(n int) page.Row { return page.Row{Text: orUntitled(header[n])} },
		add:    func() { each(func(cells []string) []string { return append(cells, "") }) },
		remove: func(i int) { each(removing[string](i)) },
		swap:   func(i, j int) { each(swapping[string](i, j)) },
	}
}

// columnOpener adds the drop-down that opens a column's page, where it can be moved or removed. In
// the box, that would take an edit of every line.
func (pb *tableControls) columnOpener() {
	l := pb.rowPages.columns()
	heading := func(n int) phrase.Text { return l.row(n).Text }
	const noneChosen = -1
	pb.Select(l.id, "table.field.column", builder.OneOf(noneChosen, func(n int) {
		if pb.editor.buffer.Typed[tableLines].Error.Empty() {
			pb.editor.openRow(l, n)
		} else {
			pb.route.nav.Warn(phrase.T("editor.line_mend"))
		}
	}, heading, upTo(l.count-1)...))
}

func removing[T any](i int) func([]T) []T {
	return func(all []T) []T { return slices.Delete(all, i, i+1) }
}

func swapping[T any](i, j int) func([]T) []T {
	return func(all []T) []T {
		all[i], all[j] = all[j], all[i]
		return all
	}
}
