package content

import (
	"slices"
	"strings"
	"unicode/utf8"

	"okienko/apps/admin/flow/pastetext"
	"okienko/office/signage"
)

// People paste a whole notice into the first field that they see, which is the empty title or text.
// The window reports that as ordinary typing, and a title's field drops the line breaks. So when such
// a field gains several words at once, the section asks for the clipboard. If the words came from
// there, it takes them out of the field again, and handles them like any other paste.

// filledField is an empty title or text that has gained several words at once.
type filledField struct {
	id   string
	had  string // the field's text before: empty, or a title that the item was given by default
	text string // the field's text now
	link string // the item's link before, since a pasted link becomes the item's
}

// awaitsPost reports whether the editor shows an item that has no text yet.
func (im *importer) awaitsPost() bool {
	w := im.editor.buffer
	showsContent := im.route.current() == pageEdit && w.Tab == contentTab
	showsWarning := im.route.current() == pageRow && w.openWarning() != nil
	return (showsContent || showsWarning) && im.editor.shownText() == ""
}

// awaitsPostIn reports whether a field with some value may take a whole notice.
func (im *importer) awaitsPostIn(id, value string) bool {
	if !slices.Contains([]string{"title", "text", "title:row", "text:row"}, id) {
		return false
	}
	c := &im.editor.buffer.Edition.Content
	isDefaultTitle := id == "title" && value == kindTitle(c)
	return (value == "" || isDefaultTitle) && im.awaitsPost()
}

// askForLines asks for the clipboard if a field has gained several words. The answer comes to
// readFilled.
func (im *importer) askForLines(id, had, text string) {
	if len(strings.Fields(text)) > len(strings.Fields(had))+1 {
		im.route.isPasting = true
		im.filled = filledField{id: id, had: had, text: text, link: im.editor.buffer.Edition.Content.Link}
		im.out.request(Paste{})
	}
}

// fillKind says what has filled a field.
type fillKind int

const (
	filledByTyping fillKind = iota // the clipboard holds something else
	filledByTitle                  // a headline was pasted into the title, where it fits and stays
	filledByNotice                 // any other paste
)

// kindFor compares the field with the clipboard's text. That text may have replaced what the field
// had, or stand before or after it. Spaces and line breaks are ignored, since a field changes them.
// An item with rows, such as a table, keeps even a sentence as its title.
func (f filledField) kindFor(copied string, hasRows bool) fillKind {
	isFieldsText := func(text string) bool { return slices.Equal(strings.Fields(f.text), strings.Fields(text)) }
	if !isFieldsText(copied) && !isFieldsText(f.had+copied) && !isFieldsText(copied+f.had) {
		return filledByTyping
	}

	isOneLine := !strings.ContainsAny(strings.TrimSpace(lineEnds.Replace(copied)), "\n\t")
	isHeadline := isOneLine && (hasRows || !pastetext.IsProse(copied))
	if fieldName(f.id) == "title" && isHeadline && utf8.RuneCountInString(f.text) <= signage.MaxTitle {
		return filledByTitle
	}
	return filledByNotice
}

// readFilled handles the clipboard's text that askForLines has asked for.
func (im *importer) readFilled(f filledField, copied string) {
	ed := im.editor
	switch f.kindFor(copied, ed.listBox().id() != "") {
	case filledByTitle:
		ed.recordPastedTitle()
	case filledByNotice:
		filled := *ed.buffer
		*ed.buffer = filled.clone()
		ed.takeBack(f)
		if im.pastePost(copied) == pasteRefused {
			*ed.buffer = filled
		}
	}
}

// takeBack returns the edited item to what it was before a field was filled.
func (it editedItem) takeBack(f filledField) {
	if fieldName(f.id) == "title" {
		it.writeTitle(f.had)
	} else {
		it.writeText(f.had)
	}
	it.buffer.Edition.Content.Link = f.link
}
