package content

import (
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// rowPages builds the lists within the edited item, and the page on which one row is edited.
type rowPages struct {
	*pageBuilder

	office   *officeView
	route    *route
	editor   *editor
	tables   *tableEditor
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
		pb.Actions("adding_"+l.id, pb.Button("add_"+l.id, phrase.T("editor.add."+l.id), func() { pb.editor.addRow(l) }))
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

// listing returns the listing whose row is open, or false if that row is gone.
func (pb *rowPages) listing() (listing, bool) {
	all := pb.listings()
	isOpen := func(l listing) bool { return l.id == pb.editor.buffer.List && pb.editor.buffer.Row < l.count }
	if i := slices.IndexFunc(all, isOpen); i >= 0 {
		return all[i], true
	}
	return listing{}, false
}

// rowPage builds the page of the open row.
func (pb *rowPages) rowPage() {
	l, found := pb.listing()
	if !found {
		pb.OnEscape(pb.editor.closeRow)
		return
	}

	i := pb.editor.buffer.Row
	pb.Page.Bar = phrase.T("editor.row_of", "Row", strconv.Itoa(i+1), "Rows", strconv.Itoa(l.count))
	pb.fields.mailCutNote()
	l.form(i)
	pb.Actions("order", pb.moves(l, i)...)

	pb.UseRightColumn()
	if len(pb.Page.Right) == 0 { // the form of a mark has put its map there
		pb.pane.previewColumn(pb.editor.buffer.item())
	}

	pb.OnEscape(func() { pb.editor.finishRow(l) })
	pb.FooterButton(pb.button("remove_row", func() {
		r := &removal{pb.editor.buffer.clone(), phrase.T("lines.removed", "Name", pb.office.localize(l.row(i).Text))}
		l.remove(i)
		pb.editor.closeRow()
		pb.editor.markChanged()
		pb.editor.buffer.removal = r // after markChanged, which clears it
		pb.route.nav.Inform(r.notice)
	}), "")

	if l.add != nil && l.count < l.maxCount {
		pb.FooterButton(pb.Button("add_next", phrase.T("editor.add."+l.id), func() {
			if pb.editor.buffer.IsNewRow { // the open row is still blank
				return
			}
			isFinished := pb.editor.finishRow(l)
			if isFinished {
				pb.editor.addRow(l)
			}
		}), newKey)
	} else if l.add != nil && i+1 == l.count { // the last row of a full list: the button stays, disabled
		pb.FooterButton(pb.buttonIf(false, "add_next", "editor.add."+l.id, nil), newKey)
	} else {
		pb.FooterButton(pb.buttonIf(i+1 < l.count, "next_slide", "editor.do.next_slide", func() {
			isFinished := pb.editor.finishRow(l)
			if isFinished {
				pb.editor.openRow(l, i+1)
			}
		}), newKey)
	}
	pb.PrimaryButton(pb.button("done", func() { pb.editor.finishRow(l) }), page.ForwardKey)
}

// moves returns the buttons that move row i one place earlier or later.
func (pb *rowPages) moves(l listing, i int) []screen.Item {
	if l.count < 2 {
		return nil
	}
	move := func(id string, to int) screen.Item {
		return pb.buttonIf(0 <= to && to < l.count, id, "editor.do."+id, func() {
			l.swap(i, to)
			pb.editor.buffer.Row = to
			pb.editor.markChanged()
		})
	}
	return []screen.Item{move("earlier", i-1), move("later", i+1)}
}

// removal is the edited item as it was before a row was removed.
type removal struct {
	before EditBuffer
	notice phrase.Text
}

// removalOffer offers to undo a removal: in its notice, and when that has gone, beside the title.
func (pb *rowPages) removalOffer() {
	r := pb.editor.buffer.removal
	if r == nil || pb.office.hasErasedFile(r.before) {
		return
	}

	undo := func() {
		before := r.before
		before.Ref = pb.editor.buffer.Ref
		pb.editor.openEditor(before)
		pb.editor.markChanged()
		pb.editor.buffer.IsNewRow = before.IsNewRow // markChanged has cleared it
	}

	if reflect.DeepEqual(pb.route.nav.StatusLine().Text, r.notice) {
		pb.Page.Line = page.StatusLine{Text: r.notice, Action: pb.button("undo", undo)}
	} else {
		pb.HeaderButton(pb.button("restore_row", undo), "")
	}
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

// closeRow leaves a row's page. It drops the typed texts of the row's fields, and of the
// translations, whose rows may have moved.
func (ed *editor) closeRow() {
	maps.DeleteFunc(ed.buffer.Typed, func(id string, t TypedText) bool {
		isOfRow := t.List != ""
		isReadContacts := id == contactLines && t.Error.Empty() // their box is written anew from the rows
		return isOfRow || isReadContacts || strings.HasPrefix(id, "translated")
	})

	list := ed.buffer.List
	ed.buffer.List = ""
	ed.buffer.Row = 0
	ed.buffer.IsNewRow = false
	if _, unsaved := ed.unsaved.unsavedBuffer(ed.buffer.Item); unsaved {
		ed.markChanged()
	}
	ed.route.open(pageEdit)
	ed.route.focus = "adding_" + list
}
