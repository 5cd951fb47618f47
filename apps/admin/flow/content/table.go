package content

import (
	"slices"

	"okienko/internal/sheets/table/meaning"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// A table, or the numbers of a chart, is a signage.Grid. It has cells, and a Reading that says what
// they mean, such as which column has the labels. Package meaning works that out, and must do so
// again after each change. So every change of the edited item's table goes through editGrid. This
// file also has the pages on which a column is renamed, moved or removed.

// grid returns the edited item's table as it is edited.
func (it editedItem) grid() signage.Grid {
	return meaning.Analysed(meaning.FromLegacy(it.buffer.Edition.Content.Data.Table))
}

// hasRejectedRows reports whether the table's box has text that was not understood. Any other change
// of the table must then wait, since it would write the box anew and lose that text.
func (w *EditBuffer) hasRejectedRows() bool { return !w.Typed[tableLines].Error.Empty() }

func cloneCells(g signage.Grid) signage.Grid {
	g.Header = slices.Clone(g.Header)
	g.Rows = builder.Map(g.Rows, slices.Clone)
	return g
}

// editGrid changes the edited item's table, and works out again what it means.
func (it editedItem) editGrid(change func(*signage.Grid)) {
	before := it.grid()
	g := cloneCells(before)
	change(&g)
	if len(g.Header) == 0 {
		g, it.buffer.HiddenColumns = signage.Grid{}, nil
	}

	it.buffer.Edition.Content.Data.Table, _ = meaning.Reanalyse(before, g)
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

// columns returns the listing of a table's columns. Adding, removing or moving a column does the
// same to its cells.
func (pb *rowPages) columns() listing {
	header := pb.editor.buffer.Edition.Content.Data.Table.Header
	each := func(change func(cells []string) []string) {
		pb.editor.editGrid(func(g *signage.Grid) { g.Header, g.Rows = change(g.Header), builder.Map(g.Rows, change) })
	}
	return listing{
		id: "columns", count: len(header), maxCount: signage.MaxWideColumns,
		form: func(n int) {
			pb.fields.field("column", header[n], func(text string) (problem phrase.Text) {
				pb.editor.editGrid(func(g *signage.Grid) { problem = renameColumn(g, n, text) })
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
		if !pb.editor.buffer.hasRejectedRows() {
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
