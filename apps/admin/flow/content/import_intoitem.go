package content

import (
	"okienko/office/signage"
)

// An imported file, such as a picture or a spreadsheet, goes into an item in one of three ways. The
// item's kind can show it as it is, or the item takes the file's pictures beside its own, or else the
// item changes to the file's kind. This file does that for one file and one buffer, which need not
// be open in the editor.

// addedFile says what adding a file to an item has done.
type addedFile struct {
	leftOut int           // how many of its pictures did not fit
	undo    pictureImport // zero unless its pictures can be taken back
	focus   string        // the control in which the user is likely to go on; empty for the default
}

// addFile puts a file into the item. If replaces is true, its pictures replace the item's.
func (it editedItem) addFile(f ImportedFile, replaces bool) (added addedFile) {
	w, c := it.buffer, &it.buffer.Edition.Content
	if len(f.Subtitles) > 0 {
		c.Subtitles = f.Subtitles
		delete(w.Typed, subtitlesID)
		if len(f.Media) == 0 {
			return added
		}
	}

	before := w.clone()
	it.takeKindOf(f)

	pictures := pictureImport{before: before, pictures: f.Media}
	if c.Kind.TakesPictures() && f.hasPictures() {
		pictures.replaces = replaces || isCorrectedBy(c, f)
		added.leftOut = pictures.place(w)
	} else {
		w.fill(f)
	}
	it.takeTable(f, before.Edition.Content.Data.Table)

	if it.isNamedAfter(f, before) {
		added.focus = it.nameAfter(f)
		pictures.title = c.MainTitle()
	}
	if pictures.result != nil && c.Kind == before.Edition.Content.Kind {
		added.undo = pictures
	}

	// The page of an open row, such as a picture or a contact, is left if the file has replaced the
	// rows. A map keeps its marks.
	replacesRows := (pictures.replaces || !c.Kind.TakesPictures()) && c.Kind != signage.Map
	if w.List != "" && replacesRows {
		added.focus = addingID(w.List)
		w.leaveRow()
	}
	return added
}

// takeKindOf changes the item to the file's kind, unless it can take the file as it is.
func (it editedItem) takeKindOf(f ImportedFile) {
	c := &it.buffer.Edition.Content
	if fits(c.Kind, f) || f.hasPictures() && c.Kind.TakesPictures() {
		return
	}

	c.Kind = f.Kind
	c.Untitled = c.Untitled && isPictorial(f.Kind)
	c.Closes = false
	c.Cropped = false
	if f.Kind == signage.Table && it.buffer.HasDefaultStyle {
		c.Style = it.office.firstStyle(*c, it.buffer.Unit)
	}
}

// fill replaces the item's map, film or data with the file's.
func (w *EditBuffer) fill(f ImportedFile) {
	c := &w.Edition.Content
	if c.Kind == signage.Map {
		f.Media = f.Media[:1]
	}
	w.HasNewFile = len(c.Data.Table.Rows) > 0
	w.setPictures(f.Media)
	c.Data = f.Data
	delete(w.Typed, contactLines)
}

// isNamedAfter reports whether the item takes its title from a file that it has just got. Notices,
// outages and programmes need a title that the user has written. But several pictures in an empty
// notice are a gallery or posters to be.
func (it editedItem) isNamedAfter(f ImportedFile, before EditBuffer) bool {
	c := &it.buffer.Edition.Content
	if c.MainTitle() != "" || it.buffer.Typed["title"].Text != "" {
		return false
	}
	if c.Kind == signage.Notice {
		return len(f.Media) != 1 && before.mayBePosters()
	}
	return c.Kind != signage.Outage && c.Kind != signage.Events
}

// nameAfter gives the item a file's title, and returns the control to focus. Where pictures speak for
// themselves, that title stays off the screens, and the cursor moves on to the last day.
func (it editedItem) nameAfter(f ImportedFile) (focus string) {
	c := &it.buffer.Edition.Content
	if c.Kind == signage.Contacts { // programs name such files, as in contacts.vcf
		f.Title = kindTitle(c)
	}
	setText(it.mainText(&c.Title), f.Title, signage.MaxTitle)
	delete(it.buffer.Typed, "title")
	if !isPictorial(c.Kind) && c.Kind != signage.Notice {
		return ""
	}

	c.Untitled = true
	if c.MainTitle() == "" || c.Kind == signage.Map || c.Kind == signage.Gallery {
		return ""
	}
	return "until"
}

// fits reports whether a kind can show a file as it is.
func fits(k signage.Kind, f ImportedFile) bool {
	switch k {
	case signage.Notice, signage.Picture, signage.Map:
		return f.hasPictures() && (len(f.Media) == 1 || k == signage.Map)
	case signage.Gallery:
		return f.hasPictures()
	case signage.Chart:
		return f.Kind == signage.Table
	}
	return k == f.Kind
}

// accepts reports whether a file can go into the edited item without anything being lost.
func (w EditBuffer) accepts(f ImportedFile) bool {
	c := &w.Edition.Content
	replacesPoster := c.Kind == signage.Document && len(c.Media) == 1 && f.Kind == signage.Picture
	return fits(c.Kind, f) || replacesPoster || w.isPlain()
}

// isPlain reports whether the edited item has only text, which every kind can show.
func (w EditBuffer) isPlain() bool {
	c := &w.Edition.Content
	if c.Kind != signage.Notice && c.Kind != signage.Picture && c.Kind != signage.Document {
		return false
	}
	hasDate := c.At+c.Until != 0 || c.Timing.AsTyped != "" || w.Typed["at"].Text != ""
	hasPlace := c.Place != "" || w.Typed["place"].Text != ""
	return len(c.Media) == 0 && !hasDate && !hasPlace
}
