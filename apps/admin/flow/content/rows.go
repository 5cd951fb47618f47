package content

import (
	"maps"
	"slices"
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
)

// Some items hold a list, such as the pictures of a gallery or the contacts of a directory. The form
// shows it as a table, and a click opens one row on a page of its own (rows_page.go). This file has
// what all such lists share: their description, their place in the form, and how a row is opened
// and left.

// rowPages builds the lists within the edited item, and the page on which one row is edited.
type rowPages struct {
	*pageBuilder

	office   *officeView
	route    *route
	editor   *editor
	preview  *previewer
	importer *importer
	thumbs   *thumbnailer
	pane     *previewPane
	fields   *formFields
	files    *fileControls
}

// listing is a list within an edition, such as the pictures of a gallery. Each row has a page of its own.
type listing struct {
	id              string
	count, maxCount int
	row             func(i int) page.Row // describes a row in the list
	form            func(i int)          // adds a row's fields to its page
	add             func()               // nil if rows come from files
	remove          func(i int)
	swap            func(i, j int)
}

// listingOf returns the listing of a slice.
func listingOf[T any](id string, all *[]T, maxCount int, blank T, row func(T) page.Row, form func(*T)) listing {
	return listing{
		id: id, count: len(*all), maxCount: maxCount,
		row:    func(i int) page.Row { return row((*all)[i]) },
		form:   func(i int) { form(&(*all)[i]) },
		add:    func() { *all = append(*all, blank) },
		remove: func(i int) { *all = slices.Delete(*all, i, i+1) },
		swap:   func(i, j int) { (*all)[i], (*all)[j] = (*all)[j], (*all)[i] },
	}
}

// rows adds a listing to the editor's form.
func (pb *rowPages) rows(l listing) {
	if l.add != nil && l.count < l.maxCount {
		pb.Actions(addingID(l.id), pb.Button("add_"+l.id, phrase.T("editor.add."+l.id), func() { pb.editor.addRow(l) }))
	}
	if l.count == 0 {
		return
	}

	if l.id == mediaList {
		pb.mediaGrid(l)
		return
	}

	rows := make([]page.Row, l.count)
	for i := range rows {
		rows[i] = l.row(i)
		rows[i].ID = strconv.Itoa(i)
		rows[i].Order = int64(i)
		rows[i].Cells = builder.Cells(rows[i].Detail)
		rows[i].Detail = phrase.Text{}
	}

	const maxUnscrolled = 8
	pb.Table(l.id, rows, func(i int) { pb.editor.openRow(l, i) }, "editor.row."+l.id, "editor.details").FullHeight = l.count <= maxUnscrolled
}

// addRow appends a blank row and opens its page.
func (ed *editor) addRow(l listing) {
	l.add()
	ed.openRow(l, l.count) // the count from before adding is the new row's index
	ed.buffer.IsNewRow = true
}

func (ed *editor) openRow(l listing, i int) {
	ed.buffer.List = l.id
	ed.buffer.Row = i
	ed.route.open(pageRow)
	ed.route.focusCount++
}

// finishRow returns from a row's page to the editor. It returns false, and stays, if a field of the
// row is invalid. A new row that nobody has touched is removed.
func (ed *editor) finishRow(l listing) bool {
	for _, t := range ed.buffer.Typed {
		if t.List != "" && !t.Error.Empty() {
			ed.route.editedField = ""
			ed.route.nav.Warn(phrase.T("editor.line_mend_row"))
			return false
		}
	}

	if ed.buffer.IsNewRow {
		l.remove(ed.buffer.Row)
	}
	ed.closeRow()
	return true
}

// closeRow leaves a row's page for the editor's form.
func (ed *editor) closeRow() {
	list := ed.buffer.List
	ed.buffer.leaveRow()
	if _, unsaved := ed.unsaved.unsavedBuffer(ed.buffer.Item); unsaved {
		ed.markChanged()
	}
	ed.route.open(pageEdit)
	ed.route.focus = addingID(list)
}

// addingID returns the ID of the block with the button that adds a row to a listing.
func addingID(list string) string { return "adding_" + list }

// leaveRow forgets which row is open, and the typed texts that belong to it.
func (w *EditBuffer) leaveRow() {
	maps.DeleteFunc(w.Typed, func(id string, t TypedText) bool {
		isOfRow := t.List != ""
		isReadContacts := id == contactLines && t.Error.Empty() // their box is written anew from the rows
		return isOfRow || isReadContacts
	})
	w.forgetRowTranslations()
	w.Position = Position{Tab: w.Tab, Variant: w.Variant}
}

// forgetRowTranslations drops what was typed as the translations of rows. Their fields are numbered
// by position, so after a row has moved, the texts would appear at the wrong rows.
func (w *EditBuffer) forgetRowTranslations() {
	maps.DeleteFunc(w.Typed, func(id string, _ TypedText) bool { return fieldName(id) == "translated" })
}
