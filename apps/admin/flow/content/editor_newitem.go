package content

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// "New item" does not ask for a kind first. It opens a blank notice, which becomes another kind
// when the user adds a file or picks a tile.

// isBlank reports whether the editor has a new notice that nobody has touched. It can still become
// any kind.
func (ed *editor) isBlank() bool {
	_, isTouched := ed.unsaved.unsavedBuffer(ed.buffer.Item)
	return ed.buffer.Edition.Content.Kind == signage.Notice && ed.buffer.Revision == 0 && !isTouched
}

// blankForm builds the form of a blank item: boxes for text and files, and beside them tiles for
// the kinds that have their own forms. Typing the first letter brings the rest of a notice's form,
// and its preview.
func (pb *editorPages) blankForm() {
	pb.Page.Title = phrase.T("editor.do.new")
	pb.titleField("title", pb.editor.mainVariant()).Empty = phrase.T("editor.begin.title")
	pb.fields.ownText("text", pb.editor.mainText(&pb.editor.buffer.Edition.Content.Text))
	pb.Body(phrase.T("editor.begin.files"))
	pb.Actions("file", pb.files.firstFileButtons()...)
	pb.UseRightColumn()
	pb.kindTiles()
}

// kindsWithoutTile are the kinds that an item gets from its text or its file.
var kindsWithoutTile = []signage.Kind{signage.Notice, signage.Picture, signage.Gallery, signage.Document, signage.Film}

func (pb *editorPages) kindTiles() {
	kinds := slices.DeleteFunc(signage.Kinds(), func(k signage.Kind) bool { return slices.Contains(kindsWithoutTile, k) })

	// A small window shows only the first tiles, and a warning is written in a hurry.
	if at := slices.Index(kinds, signage.Warnings); at >= 0 {
		kinds = slices.Delete(kinds, at, at+1)
		kinds = slices.Insert(kinds, slices.Index(kinds, signage.Outage)+1, signage.Warnings)
	}

	rows := builder.Map(kinds, func(k signage.Kind) page.Row {
		row := page.Row{ID: string(k), Glyph: kindGlyphs[k], Text: kindName(k)}
		return pb.thumbs.withPicture(row, kindPicture+string(k))
	})
	pb.Rows(page.Block{Kind: page.Thumbs, ID: "kinds", Text: phrase.T("editor.begin.kinds"), Rows: rows}, func(i int) {
		pb.editor.beginItem(kinds[i])
		pb.route.focusCount++
	})
}

// keepTitleOpen runs after a blank item has got its first file. A single picture is a poster,
// unless the user goes on to type a title, which makes it the photograph of a notice.
func (ed *editor) keepTitleOpen() {
	focus := ed.route.focus
	if c := &ed.buffer.Edition.Content; c.Kind == signage.Picture && c.Untitled {
		ed.buffer.MayBeNotice = true
		*ed.buffer = ed.keep(*ed.buffer)
		focus = "title"
	}
	ed.route.focusOn(focus)
}

// awaitsTitle reports whether a title would turn the edited item's poster into a notice.
func (w EditBuffer) awaitsTitle() bool {
	c := &w.Edition.Content
	return w.MayBeNotice && w.Revision == 0 && c.Kind == signage.Picture && c.Untitled
}

// openTitleField adds the empty title of a poster that may yet become a notice.
func (pb *editorPages) openTitleField() *page.Block {
	w := pb.editor.buffer
	c := &w.Edition.Content
	return pb.fields.field("title", "", func(text string) phrase.Text {
		w.MayBeNotice = false
		c.Kind = signage.Notice
		c.Untitled = false
		c.Cropped = startsCropped(&signage.Content{Kind: signage.Notice}, c.Media)
		title := pb.editor.mainText(&c.Title)
		*title = "" // the file's name must go even if the text is too long
		return setText(title, text, signage.MaxTitle)
	})
}
