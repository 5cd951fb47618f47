package content

import (
	"slices"
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// Each row of a [listing], such as a contact or a picture of a gallery, is edited on a page of its
// own. The buffer's List and Row say which row is open. Its fields write into the item at once, so
// "Done" only leaves the page. A row that was added and never touched (IsNewRow) is then removed.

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

	finish := func() { pb.editor.finishRow(l) }
	pb.OnEscape(finish)
	pb.FooterButton(pb.button("remove_row", func() { pb.removeRow(l, i) }), "")
	pb.FooterButton(pb.nextRowButton(l, i), newKey)
	pb.PrimaryButton(pb.button("done", finish), page.ForwardKey)
}

// nextRowButton returns the button that adds another row. If no row can be added, it leads to the
// next row instead. At the end of a full list it stays the button that adds, but is disabled.
func (pb *rowPages) nextRowButton(l listing, i int) screen.Item {
	isLast := i+1 == l.count
	hasRoom := l.count < l.maxCount
	if l.add != nil && (hasRoom || isLast) {
		return pb.buttonIf(hasRoom, "add_next", "editor.add."+l.id, func() { pb.addNextRow(l) })
	}

	return pb.buttonIf(!isLast, "next_slide", "editor.do.next_slide", func() {
		if isFinished := pb.editor.finishRow(l); isFinished {
			pb.editor.openRow(l, i+1)
		}
	})
}

func (pb *rowPages) addNextRow(l listing) {
	if pb.editor.buffer.IsNewRow { // the open row is still blank
		return
	}
	if isFinished := pb.editor.finishRow(l); isFinished {
		pb.editor.addRow(l)
	}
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

// removeRow removes the open row, and remembers how to undo that.
func (pb *rowPages) removeRow(l listing, i int) {
	undo := &removal{
		before: pb.editor.buffer.clone(),
		notice: phrase.T("lines.removed", "Name", pb.office.localize(l.row(i).Text)),
	}
	l.remove(i)
	pb.editor.closeRow()
	pb.editor.markChanged()

	pb.editor.buffer.removal = undo // it lasts until the next change
	pb.route.nav.Inform(undo.notice)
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

	if pb.route.showsNotice(r.notice) {
		pb.Page.Line = page.StatusLine{Text: r.notice, Action: pb.button("undo", undo)}
	} else {
		pb.HeaderButton(pb.button("restore_row", undo), "")
	}
}
