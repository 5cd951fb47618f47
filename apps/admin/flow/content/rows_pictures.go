package content

import (
	"slices"
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// The pictures of a gallery or a notice, and the pages of a document, are the rows of a [listing].
// The form shows them as a grid in which they can be dragged, and each has a page for its caption
// and description. The item's cropping belongs to its first picture, so every change of the order
// goes through rearrange.

// mediaList is the listing's ID.
const mediaList = "media"

func (pb *rowPages) media() listing {
	c := &pb.editor.buffer.Edition.Content
	return listing{
		id:       mediaList,
		count:    len(c.Media),
		maxCount: signage.MaxMedia,
		row:      func(i int) page.Row { return captionedRow(*c, i) },
		form:     func(i int) { pb.pictureForm(&c.Media[i]) },
		remove:   func(i int) { rearrange(c, slices.Delete(slices.Clone(c.Media), i, i+1)) },
		swap:     func(i, j int) { rearrange(c, swapping[signage.Media](i, j)(slices.Clone(c.Media))) },
	}
}

func (pb *rowPages) pictureForm(m *signage.Media) {
	pb.fields.text("caption", pb.editor.mainText(&m.Caption), signage.MaxCell)
	pb.fields.description(m)
	pb.Actions("picture", pb.files.rotateButton(m.File))
}

// mediaRow names a picture of a gallery, or a page of a document.
func mediaRow(c signage.Content, i int) page.Row {
	n := strconv.Itoa(i + 1)
	row := page.Row{Text: phrase.T("editor.picture_number", "Number", n), Detail: phrase.Literal(c.Media[i].Caption.Own(c.Main()))}
	if c.Kind == signage.Document {
		row.Text = phrase.T("editor.page_of", "Page", n, "Pages", strconv.Itoa(len(c.Media)))
	}
	return row
}

// captionedRow is like mediaRow, but says so if the picture has no caption.
func captionedRow(c signage.Content, i int) page.Row {
	row := mediaRow(c, i)
	if row.Detail.Empty() {
		row.Detail = phrase.T("editor.no_caption")
	}
	return row
}

// mediaGrid shows the pictures, to be opened and put in order.
func (pb *rowPages) mediaGrid(l listing) {
	c := &pb.editor.buffer.Edition.Content
	copies := map[signage.File]int{} // a document may have the same page twice
	rows := make([]page.Row, len(c.Media))
	for i, m := range c.Media {
		rows[i] = pb.thumbs.withPicture(l.row(i), pictureOf(m.File, ""))
		// The ID names the picture and not its position, so that the keyboard's focus follows it
		// when it moves.
		rows[i].ID = m.File.Sum + strconv.Itoa(copies[m.File])
		copies[m.File]++
	}

	grid := page.Block{Kind: page.Thumbs, ID: l.id, Rows: rows, Size: page.SmallThumbs, FullHeight: true, Movable: true}
	grid.Hint = phrase.T("editor.document_hint")
	if c.Kind == signage.Gallery {
		grid.Hint = phrase.T("editor.gallery_hint")
	}
	pb.Rows(grid, func(i int) { pb.editor.openRow(l, i) })

	pb.On(l.id, func(moved page.Moved) {
		from := slices.IndexFunc(rows, func(r page.Row) bool { return r.ID == moved.Row })
		if from >= 0 && 0 <= moved.To && moved.To < len(rows) {
			pb.editor.buffer.movePicture(from, moved.To)
			pb.editor.markChanged()
		}
	})
}

func (w *EditBuffer) movePicture(from, to int) {
	pictures := slices.Clone(w.Edition.Content.Media)
	move(pictures, from, to)
	rearrange(&w.Edition.Content, pictures)
	w.forgetRowTranslations()
}
