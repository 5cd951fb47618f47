package content

import (
	"cmp"
	"slices"

	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// Several pictures that are imported together become one gallery, but they may be meant as separate
// posters, which are items of one picture each. Only the user knows, so the form asks. Until she
// answers, the buffer's PosterTitles holds the name of each picture's file.

// mayBePosters reports whether several pictures that come into the edited item may be meant as an
// item each.
func (w EditBuffer) mayBePosters() bool {
	c := &w.Edition.Content
	isWrittenNotice := c.Kind == signage.Notice && c.MainTitle()+c.Text.Own(c.Main()) != ""
	return w.Revision == 0 && w.isPlain() && !isWrittenNotice
}

// postersQuestion asks whether the edited item's pictures are one gallery or separate posters.
func (pb *editorPages) postersQuestion() {
	w := pb.editor.buffer
	if len(w.PosterTitles) == 0 || len(w.Edition.Content.Media) < 2 {
		return
	}
	pb.Warning(phrase.T("editor.posters_or_gallery"),
		pb.button("posters", pb.editor.splitIntoPosters),
		pb.button("one_gallery", pb.editor.keepAsGallery),
	)
}

func (ed *editor) keepAsGallery() {
	c := &ed.buffer.Edition.Content
	c.Kind = signage.Gallery
	c.Cropped = false
	c.Closes = false
	ed.buffer.PosterTitles = nil
	ed.markChanged()
}

// splitIntoPosters replaces the edited item by an unsaved poster for each of its pictures, and opens
// the first.
func (ed *editor) splitIntoPosters() {
	gallery := *ed.buffer
	ed.unsaved.forget(ed.office.owner, gallery.Item)

	// The draft that is kept last comes first in the list, so the loop runs backwards.
	var first filledItem
	var ids []signage.ItemID
	for _, picture := range slices.Backward(gallery.Edition.Content.Media) {
		first = ed.office.posterOf(gallery, picture, ed.ids.newID())
		first.buffer = ed.keep(first.buffer)
		ids = slices.Insert(ids, 0, first.buffer.Item)
	}

	ed.openEditor(first.buffer)
	ed.route.focusOn(first.added.focus)
	ed.route.nav.Inform(ed.waitingText(ids))
}

// posterOf returns a new item with one picture of a gallery, and with the gallery's screens, dates
// and consent. The picture's caption, or else its file's name, becomes the item's name in the list.
func (ov *officeView) posterOf(gallery EditBuffer, picture signage.Media, id signage.ItemID) filledItem {
	w := gallery.clone()
	w.Ref = signage.Ref{Item: id}
	w.PosterTitles = nil
	clear(w.Typed)

	c := &w.Edition.Content
	name := cmp.Or(picture.Caption.Own(c.Main()), gallery.PosterTitles[picture.File.Sum], c.MainTitle())
	c.Kind = signage.Picture
	c.Title = signage.Text{}
	c.Media = nil
	c.Closes = false

	picture.Caption = signage.Text{}
	file := ImportedFile{Kind: signage.Picture, Title: name, Media: []signage.Media{picture}}
	added := editedItem{buffer: &w, office: ov}.addFile(file, false /* replaces */)
	return filledItem{buffer: w, added: added}
}
