package listform

import (
	"cmp"
	"slices"

	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/draft"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// This file draws the table on the left of the page, in which the user selects the item to edit. Several
// lists may share it, such as halls and the places of kiosks.

// minFilteredRows is the number of rows from which a table has a filter.
const minFilteredRows = 8

// Table says how a page's table differs from the usual one. Each field is optional.
type Table struct {
	Hidden       forms.Kind   // the list of this kind has no rows, unless one of them is selected
	Add          func()       // is called instead of appending an item
	BeforeRemove draft.Change // is applied just before the selected item is removed
}

// ItemTable adds the top of the page, and the table of the lists that are shown. The first list defines
// the columns.
func (pg *Page) ItemTable(t Table) {
	at := pg.State.at
	lists := at.Lists(at.Depth())
	pg.headerButtons(lists, t.Add)
	if at.Depth() > 0 {
		pg.nestedHeader()
	} else {
		pg.Tabs()
	}

	pg.Out.Focus = pg.Out.Name
	pg.Out.LeftShare = tableShare(len(lists[0].Columns), pg.List.ImportSubject != "")
	if pg.OnlyFields {
		return
	}

	isHidden := func(l forms.List) bool { return l.Kind == t.Hidden && l.Kind != pg.List.Kind }
	pg.tableBlock(slices.DeleteFunc(slices.Clone(lists), isHidden), pg.itemActions(t.BeforeRemove))
}

// tableShare returns the share of the page's width that a table gets.
func tableShare(columns int, canImport bool) float32 {
	const narrow, medium, wide = 0.3, 0.5, 0.58
	if columns == 1 {
		return narrow
	}
	if columns == 2 && !canImport {
		return medium
	}
	return wide
}

// tableBlock adds the table itself, with buttons for its selected item.
func (pg *Page) tableBlock(lists []forms.List, buttons []screen.Item) {
	first := lists[0]
	table := page.Block{
		Kind:    page.Table,
		ID:      pg.Out.Name,
		Columns: controls.Columns(first.Columns...),
		Items:   buttons,
		Empty:   phrase.T(cmp.Or(first.EmptyKey, "setup.nothing_yet")),
	}

	type item struct {
		list  *forms.List
		index int
	}
	var items []item // in the order of the rows
	for k, l := range lists {
		for i, row := range pg.itemRows(l, len(table.Columns)) {
			if len(lists) > 1 {
				row.Glyph = cmp.Or(row.Glyph, l.Glyph)
			}
			table.Rows = append(table.Rows, row)
			items = append(items, item{&lists[k], i})
		}
	}

	table.Filter = len(table.Rows) >= minFilteredRows
	pg.Rows(table, func(n int) {
		if !table.Rows[n].On {
			pg.State.SelectItem(*items[n].list, items[n].index)
		}
	})
}

// itemRows returns a row for each item of a list, in a table with a number of columns. If something
// is wrong with an item, a warning replaces its second column.
func (pg *Page) itemRows(l forms.List, columns int) []page.Row {
	var cells [][]page.Cell
	if l.Cells != nil {
		cells = l.Cells(pg.Plan, pg.Lang)
	}

	selected := pg.State.at.Trail[pg.State.at.Depth()]
	warnings := pg.mistakes().byItem(l)
	rows := make([]page.Row, l.Size(pg.Plan))
	for i := range rows {
		r := l.Row(pg.Plan, i, pg.Lang)
		row := page.Row{
			ID:     cmp.Or(r.ID, l.Item(i)),
			Letter: r.Letter,
			Glyph:  r.Glyph,
			Text:   r.Text,
			Order:  r.Order,
			On:     selected == forms.ItemRef{List: l.Path, Index: i},
		}
		if cells != nil {
			row.Cells = cells[i]
		} else {
			// The first column shows row.Text, so the cells fill only the remaining columns.
			row.Cells = []page.Cell{{Text: r.Detail}, {Text: r.End}}[:columns-1]
		}

		row.Warn = !warnings[i].Empty()
		if row.Warn && len(row.Cells) > 0 {
			row.Cells[0] = page.Cell{Text: warnings[i], Tone: page.Bad}
		}
		rows[i] = row
	}
	return rows
}

// itemActions returns the buttons that move and remove the selected item.
func (pg *Page) itemActions(beforeRemove draft.Change) (items []screen.Item) {
	l, i := pg.List, pg.Index
	if !pg.HasItem || l.IsFixed {
		return nil
	}

	if n := l.Size(pg.Plan); n > 1 && !l.IsSorted {
		up := pg.ActionButton("up", "setup.do_up", "arrow-up", func() Result { return pg.State.moveItem(pg.Facts, l, i, i-1) })
		down := pg.ActionButton("down", "setup.do_down", "arrow-down", func() Result { return pg.State.moveItem(pg.Facts, l, i, i+1) })
		up.Off = i == 0
		down.Off = i == n-1
		items = append(items, up, down)
	}
	remove := func() Result { return pg.State.removeItem(pg.Facts, l, i, beforeRemove) }
	return append(items, pg.ActionButton("remove", "setup.do_remove", "cross", remove))
}
