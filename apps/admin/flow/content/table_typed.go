package content

import (
	"slices"

	"okienko/apps/admin/flow/listtext"
	"okienko/internal/sheets/table/meaning"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// A table is edited as lines of text, which show only its cells. But a table also has hidden columns,
// a highlighted row, and a Reading, which says which columns hold the labels and the series, and
// which rows are totals. This file carries those over to the typed cells, so that they follow their
// rows and columns. For example, the highlighted team stays highlighted when its name is corrected.
//
// The origin of a typed row or column is the index that it had before, or -1 if it is new.

// withTypedCells returns the state of a table after its cells have been replaced by the typed ones.
func withTypedCells(before listState, typed signage.Grid) listState {
	if len(typed.Header) == 0 {
		return listState{}
	}

	old := meaning.Analysed(meaning.FromLegacy(before.Table))
	rows := listtext.RowOrigins(old.Rows, typed.Rows)
	columns := listtext.RowOrigins(asRowsOfOneCell(old.Header), asRowsOfOneCell(typed.Header))

	// The new cells go into the old table, so that its Reading stays. If no row or column is left
	// of the old table, nothing is carried over.
	g := old
	g.Header, g.Rows = typed.Header, typed.Rows
	if !slices.ContainsFunc(slices.Concat(rows, columns), func(origin int) bool { return origin >= 0 }) {
		g, before = typed, listState{}
	}
	g.Typed = true

	// The Reading and the highlight refer to columns and rows by name. The columns are renamed
	// first, since one of them holds the names of the rows.
	column := renameMapper(columns, meaning.Distinct(old.Header), meaning.Distinct(g.Header))
	g.Reading.Labels = column(g.Reading.Labels)
	g.Reading.Series = builder.Map(g.Reading.Series, column)
	g, _ = meaning.Reanalyse(old, g)

	row := renameMapper(rows, meaning.RowNames(old), meaning.RowNames(g))
	g.Reading.Totals = builder.Map(g.Reading.Totals, row)
	g.Reading.Parts = builder.Map(g.Reading.Parts, row)
	g, _ = meaning.Reanalyse(old, g)

	after := listState{Table: g, Highlight: row(before.Highlight)}
	for _, hidden := range before.Spare {
		hidden.Cells = cellsByOrigin(hidden.Cells, rows)
		after.Spare = append(after.Spare, hidden)
	}
	return after
}

// asRowsOfOneCell lets headings be compared by listtext.RowOrigins, which compares rows.
func asRowsOfOneCell(headings []string) [][]string {
	return builder.Map(headings, func(heading string) []string { return []string{heading} })
}

// cellsByOrigin returns a hidden column's cell for each typed row. A new row gets an empty cell.
func cellsByOrigin(cells []string, origins []int) []string {
	return builder.Map(origins, func(origin int) string {
		if origin < 0 {
			return ""
		}
		return cells[origin]
	})
}

// renameMapper returns a function from a name before an edit to the name after it. origins[i] is
// the index in before of after[i], or -1. A name that is unknown, or whose row or column is gone,
// is returned unchanged.
func renameMapper(origins []int, before, after []string) func(string) string {
	return func(name string) string {
		if old := slices.Index(before, name); old >= 0 && slices.Contains(origins, old) {
			return after[slices.Index(origins, old)]
		}
		return name
	}
}
