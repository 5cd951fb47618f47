package planeditor

import (
	"cmp"
	"slices"

	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
)

// This file draws the table on the left of the page, in which the user selects the item to edit. Several
// lists may share it, such as halls and the places of kiosks.

// minFilteredRows is the number of rows from which a table has a filter.
const minFilteredRows = 8

// table adds the table of the lists. The first list defines its columns, and selected has the selection.
func (pb *pageBuilder) table(lists []forms.List, selected forms.List) {
	pb.page.Focus = pb.page.Name
	pb.page.LeftShare = tableShare(len(lists[0].Columns), selected.ImportSubject != "")
	if !pb.OnlyFields {
		pb.itemTable(listsInTable(lists, selected, pb.plan))
	}

	if pb.state.at.Part == forms.PlacesPart { // the kiosks and displays themselves are elsewhere
		open := pb.intentButton("show_computers", "frame.computers", section.Open{NavItem: section.Computers})
		pb.Add(page.Block{Kind: page.Note, ID: "computers", Text: phrase.T("places.computers_elsewhere"), Items: []screen.Item{open}})
	}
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

// listsInTable leaves out the lists whose rows would only confuse.
func listsInTable(lists []forms.List, selected forms.List, p *plan.Plan) []forms.List {
	return slices.DeleteFunc(slices.Clone(lists), func(l forms.List) bool {
		switch l.Kind {
		case forms.KioskPlaceKind: // a single place would be mistaken for a second name of the kiosk
			return len(p.Kiosks) <= 1 && len(p.Sites) <= 1 && selected.Kind != l.Kind
		case forms.BookingRulesKind: // without the row, an empty table of offers says how to begin
			return len(p.Appointments) == 0 && selected.Kind != l.Kind
		}
		return false
	})
}

func (pb *pageBuilder) itemTable(lists []forms.List) {
	first := lists[0]
	table := page.Block{
		Kind:    page.Table,
		ID:      pb.page.Name,
		Columns: controls.Columns(first.Columns...),
		Items:   pb.itemActions(),
		Empty:   phrase.T(cmp.Or(first.EmptyKey, "setup.nothing_yet")),
	}

	type item struct {
		list  *forms.List
		index int
	}
	var items []item // in the order of the rows
	for k, l := range lists {
		for i, row := range pb.itemRows(l, len(table.Columns)) {
			if len(lists) > 1 {
				row.Glyph = cmp.Or(row.Glyph, l.Glyph)
			}
			table.Rows = append(table.Rows, row)
			items = append(items, item{&lists[k], i})
		}
	}

	table.Filter = len(table.Rows) >= minFilteredRows
	pb.Rows(table, func(n int) {
		if !table.Rows[n].On {
			pb.state.selectItem(*items[n].list, items[n].index)
		}
	})
}

// itemRows returns a row for each item of a list, in a table with a number of columns. If something
// is wrong with an item, a warning replaces its second column.
func (pb *pageBuilder) itemRows(l forms.List, columns int) []page.Row {
	var cells [][]page.Cell
	if l.Cells != nil {
		cells = l.Cells(pb.plan, pb.Lang)
	}

	selected := pb.state.at.Trail[pb.state.at.Depth()]
	warnings := pb.mistakes().byItem(l)
	rows := make([]page.Row, l.Size(pb.plan))
	for i := range rows {
		r := l.Row(pb.plan, i, pb.Lang)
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
func (pb *pageBuilder) itemActions() (items []screen.Item) {
	l, i, isSelected := pb.state.at.Selected(pb.plan)
	if !isSelected || l.IsFixed {
		return nil
	}

	if n := l.Size(pb.plan); n > 1 && !l.IsSorted {
		up := pb.button("up", "setup.do_up", "arrow-up", func() Result { return pb.state.moveItem(pb.Facts, l, i, i-1) })
		down := pb.button("down", "setup.do_down", "arrow-down", func() Result { return pb.state.moveItem(pb.Facts, l, i, i+1) })
		up.Off = i == 0
		down.Off = i == n-1
		items = append(items, up, down)
	}
	return append(items, pb.button("remove", "setup.do_remove", "cross", func() Result { return pb.state.removeItem(pb.Facts, l, i) }))
}
