package content

import (
	"cmp"
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// A poster is an item that consists of one picture. This file handles the titles and descriptions
// of such items, and asks whether several imported pictures are a gallery or separate posters.

// isPictorial reports whether a kind's pictures can do without a title.
func isPictorial(k signage.Kind) bool {
	return slices.Contains([]signage.Kind{signage.Picture, signage.Gallery, signage.Document, signage.Film, signage.Map}, k)
}

// hideFileTitle keeps a title that is only a file's name off the screens. The cursor moves on to
// the last day, which a file cannot supply. It stays if the required title is still empty, and in a
// map or a gallery.
func (ed *editor) hideFileTitle() {
	c := &ed.buffer.Edition.Content
	canHideTitle := isPictorial(c.Kind) || c.Kind == signage.Notice
	if canHideTitle {
		c.Untitled = true
		if c.MainTitle() != "" && c.Kind != signage.Map && c.Kind != signage.Gallery {
			ed.route.focus = "until"
		}
	}
}

// titledCheckbox asks whether a pictorial kind shows its title.
func (pb *editorPages) titledCheckbox() {
	e := &pb.editor.buffer.Edition
	canHideTitle := isPictorial(e.Content.Kind) || e.Content.Untitled
	hasTitle := !pb.editor.buffer.awaitsTitle()
	if canHideTitle && hasTitle {
		pb.Checkbox("titled", "editor.field.titled", !e.Content.Untitled, func(on bool) {
			e.Content.Untitled = !on
			pb.editor.markChanged()
		})
	}
}

// soleDescription adds the field that describes an item's picture or film, if it has only one.
func (pb *editorPages) soleDescription() {
	if c := &pb.editor.buffer.Edition.Content; len(c.Media) > 0 && !listsPictures(c) {
		pb.fields.description(&c.Media[0])
	}
}

func (pb *formFields) description(m *signage.Media) {
	b := pb.paragraph("alt", pb.editor.mainText(&m.Description))
	b.Hint = phrase.T("editor.description_hint")
	if pb.editor.buffer.Edition.Content.Kind == signage.Film {
		b.Text = phrase.T("editor.film_description")
		b.Hint = phrase.T("editor.film_description_hint")
	}
}

// descriptionProperty shows an approver the first picture's description, or says that a description
// is missing.
func (pb *itemPages) descriptionProperty(c *signage.Content) {
	if len(c.Media) == 0 {
		return
	}
	text := phrase.Literal(c.Media[0].Description.Own(c.Main()))
	isUndescribed := func(m signage.Media) bool { return m.Description.Own(c.Main()) == "" }
	lacksSome := c.Kind.TakesPictures() && slices.ContainsFunc(c.Media, isUndescribed)
	if text.Empty() || lacksSome {
		text = phrase.T("editor.no_description")
	}
	pb.LabelValue("editor.fact.alt", text)
}

// searchWords returns the text by which an item is found, besides its title.
func searchWords(c *signage.Content) string {
	words := c.Text.Own(c.Main()) + " " + c.Footnote.Own(c.Main()) + " " + c.Place + " " + c.Streets
	for _, m := range c.Media {
		words += " " + m.Description.Own(c.Main())
	}
	return words
}

// withPagesAsPosters returns the files with each document of one page turned into a picture.
func withPagesAsPosters(files []ImportedFile) []ImportedFile {
	return builder.Map(files, func(f ImportedFile) ImportedFile {
		if f.Kind == signage.Document && len(f.Media) == 1 {
			f.Kind = signage.Picture
		}
		return f
	})
}

// pictureTitles returns the titles of the pictures among some files, by checksum.
func pictureTitles(files []ImportedFile) map[string]string {
	titles := map[string]string{}
	for _, f := range files {
		if f.Kind == signage.Picture {
			titles[f.Media[0].File.Sum] = f.Title
		}
	}
	return titles
}

// mayBePosters reports whether several pictures that come into the edited item may be meant as an
// item each.
func (w EditBuffer) mayBePosters() bool {
	c := &w.Edition.Content
	isWrittenNotice := c.Kind == signage.Notice && c.MainTitle()+c.Text.Own(c.Main()) != ""
	return w.Revision == 0 && w.isPlain() && !isWrittenNotice
}

// postersQuestion asks whether several pictures that came together are one gallery or separate
// posters.
func (pb *editorPages) postersQuestion() {
	if len(pb.editor.buffer.PosterTitles) > 0 && len(pb.editor.buffer.Edition.Content.Media) > 1 {
		pb.Warning(phrase.T("editor.posters_or_gallery"), pb.button("posters", pb.importer.splitIntoPosters), pb.button("one_gallery", func() {
			c := &pb.editor.buffer.Edition.Content
			pb.editor.buffer.PosterTitles = nil
			c.Kind = signage.Gallery
			c.Cropped = false
			c.Closes = false
			pb.editor.markChanged()
		}))
	}
}

// splitIntoPosters makes an item of each picture of the edited item, with the edited item's
// screens, dates and consent, and opens the first.
func (im *importer) splitIntoPosters() {
	gallery := *im.editor.buffer
	im.unsaved.forget(im.office.owner, gallery.Item)

	var ids []signage.ItemID
	// Each poster is opened in turn. Going backwards leaves the first one open.
	for _, one := range slices.Backward(gallery.Edition.Content.Media) {
		w := gallery
		w.Ref = signage.Ref{Item: im.ids.newID()}
		w.PosterTitles = nil
		w.Typed = nil

		c := &w.Edition.Content
		c.Kind = signage.Picture
		c.Title = signage.Text{}
		c.Media = nil
		c.Closes = false

		caption := takeOut(&one.Caption)
		title := cmp.Or(caption.Own(c.Main()), gallery.PosterTitles[one.File.Sum], gallery.Edition.Content.MainTitle())
		im.editor.openEditor(w)
		im.takeFile(ImportedFile{Kind: signage.Picture, Title: title, Media: []signage.Media{one}})
		ids = slices.Insert(ids, 0, w.Item)
	}

	im.route.focusCount++
	im.route.nav.Inform(im.editor.waitingText(ids))
}
