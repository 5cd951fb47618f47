package content

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

// A picture or a PDF that is dropped on an item joins the item's pictures, or replaces them. That is a
// guess, so the item as it was before is kept, and a note above the form offers the other outcome
// and an undo. The note stays until the item's pictures change again.

// pictureImport records how a file's pictures came into the edited item. Only the user knows
// whether they are further pictures, a correction or a mistake, so a note offers each of these
// outcomes with one press.
type pictureImport struct {
	before   EditBuffer
	pictures []signage.Media
	replaces bool // they replace the item's pictures

	result []signage.File // the edited item's files afterwards
	title  string         // the title that the item got from the file, if any
}

func (f ImportedFile) hasPictures() bool { return f.Kind != signage.Film && len(f.Media) > 0 }

// isCorrectedBy reports whether a file replaces an item's pictures, until the user says otherwise.
// For example, a PDF that is dropped on a poster is likely to be its corrected version.
func isCorrectedBy(c *signage.Content, f ImportedFile) bool {
	isOneFile := c.Kind == signage.Picture || c.Kind == signage.Document
	replacesOnlyPicture := f.Kind == signage.Picture && len(c.Media) == 1
	return isOneFile && (f.Kind == signage.Document || replacesOnlyPicture)
}

// place puts the pictures into the buffer, and returns how many of them did not fit.
func (a *pictureImport) place(w *EditBuffer) (left int) {
	old, c := &a.before.Edition.Content, &w.Edition.Content
	all := a.pictures
	if !a.replaces { // adding a lost picture again brings back its file, not a second page
		all = slices.Concat(old.Media, withoutFiles(all, old.Files()))
	}
	w.setPictures(all[:min(len(all), signage.MaxMedia)])

	replacesItsFile := a.replaces && len(old.Media) > 0 && isPictorial(c.Kind)
	w.HasNewFile = a.before.HasNewFile || replacesItsFile
	c.Cropped = c.Kind == signage.Notice && startsCropped(old, all[:1])
	a.result = c.Files()
	return len(all) - len(c.Media)
}

// undo takes the pictures back. What has been typed since stays.
func (a *pictureImport) undo(w *EditBuffer) {
	old, c := &a.before.Edition.Content, &w.Edition.Content
	w.setPictures(old.Media)
	w.HasNewFile = a.before.HasNewFile
	w.PosterTitles = a.before.PosterTitles
	c.Cropped = old.Cropped
	if a.title != "" {
		c.Untitled = old.Untitled
		if c.MainTitle() == a.title {
			*c.Title.At(c.Main()) = ""
		}
	}
	*a = pictureImport{}
}

// isLastChangeOf reports whether the import changed the buffer's pictures, and nothing has changed
// them since.
func (a *pictureImport) isLastChangeOf(w *EditBuffer) bool {
	isSameWork := a.before.Ref == w.Ref
	changedSomething := !slices.Equal(a.result, a.before.Edition.Content.Files())
	return isSameWork && changedSomething && slices.Equal(a.result, w.Edition.Content.Files())
}

// note says what became of the pictures, and offers the other outcomes.
func (a *pictureImport) note(b *builder.Builder, w *EditBuffer, changed func()) {
	if !a.isLastChangeOf(w) {
		return
	}
	c := &w.Edition.Content

	had := len(a.before.Edition.Content.Media)
	// Two kinds of first upload get no note. A single picture has its own button to remove it,
	// and the note would push a new gallery's pictures out of sight.
	if had == 0 && (!listsPictures(c) || c.Kind.HasPages()) {
		return
	}

	text := phrase.T("editor.pictures_joined")
	other := "only_new"
	if a.replaces && had > 0 {
		text = phrase.T("editor.pictures_replaced")
		other = "old_too"
	}

	var buttons []screen.Item
	otherWayFits := !a.replaces || had+len(a.pictures) <= signage.MaxMedia
	if had > 0 && c.Kind.TakesPictures() && otherWayFits {
		buttons = append(buttons, b.Button(other, phrase.T("editor.do."+other), func() {
			a.replaces = !a.replaces
			a.place(w)
			changed()
		}))
	}

	buttons = append(buttons, b.Button("undo_file", phrase.T("editor.do.undo"), func() {
		a.undo(w)
		changed()
	}))
	b.Add(page.Block{Kind: page.Note, ID: "arrival", Text: text, Items: buttons})
}

// setPictures replaces the edited item's pictures. A picture that the item already has keeps its
// caption and description.
func (w *EditBuffer) setPictures(all []signage.Media) {
	c := &w.Edition.Content
	all = slices.Clone(all)
	for i, one := range all {
		if i < len(c.Media) && c.Media[i].File == one.File { // a document may have the same page twice
			all[i] = c.Media[i]
		} else if was := slices.Index(c.Files(), one.File); was >= 0 {
			all[i] = c.Media[was]
		}
	}
	c.Media = all

	// The fields of descriptions and translations may now belong to other pictures, so their typed
	// texts are dropped.
	delete(w.Typed, "alt")
	w.forgetRowTranslations()
}

func withoutFiles(all []signage.Media, files []signage.File) []signage.Media {
	return slices.DeleteFunc(slices.Clone(all), func(m signage.Media) bool { return slices.Contains(files, m.File) })
}
