package content

import (
	"cmp"
	"strings"

	"okienko/apps/admin/flow/pastetext"
	"okienko/internal/sheets/table"
	"okienko/office/signage"
)

// What a pasted text has become is a guess, so the user can go back to the text as it was pasted.
// Going back must never lose her own work. So the paste's record keeps what the form said after the
// paste, and going back is offered only while the form still says that. A title that she has typed
// does not count, since going back keeps it.

// pasteRecord describes the last paste. Copies of the buffer share it, so it is replaced and never
// modified.
type pasteRecord struct {
	text      string             // as it was pasted, but tidied
	isTitle   bool               // text is one line that the user has pasted into the title
	wholeMail string             // text with a mail's headers and quoted lines, if any were left out
	cells     table.Workbook     // the cells that text was read from, if any
	proposal  pastetext.Proposal // what the text has become; zero for cells

	// These are the item's values from before the paste.
	kind        signage.Kind
	title       string
	wasUntitled bool
	hadRows     bool

	firstLine string   // the title that the user has taken from the text, if any
	result    formText // what the form said after the paste, and after any offer that was taken
}

// formText is what the form says in the fields that going back would overwrite or remove.
type formText struct {
	text, rows      string
	footnote        signage.Text
	streets, issuer string
	isTranslated    bool // of a warning
}

func (it editedItem) formText() formText {
	c := &it.buffer.Edition.Content
	shown := formText{text: it.shownText(), footnote: c.Footnote, streets: c.Streets}
	if box := it.listBox(); box.id() != "" {
		shown.rows = box.text()
	}
	if w := it.buffer.openWarning(); w != nil {
		shown.issuer = w.Issuer
		shown.isTranslated = isTranslated(w.Title, c.Main()) || isTranslated(w.Text, c.Main())
	}
	return shown
}

// isTranslated reports whether text is written in any variant other than main.
func isTranslated(text signage.Text, main signage.Variant) bool {
	*text.At(main) = ""
	return text != signage.Text{}
}

// beginRecord returns the record of a text that is about to be written into the edited item.
func (it editedItem) beginRecord(text string) pasteRecord {
	c := &it.buffer.Edition.Content
	hasRows := strings.TrimSpace(it.formText().rows) != ""
	return pasteRecord{text: text, kind: c.Kind, title: it.shownTitle(), wasUntitled: c.Untitled, hadRows: hasRows}
}

// finishRecord attaches a record to the buffer, with what the form says now as its result.
func (it editedItem) finishRecord(p pasteRecord) {
	p.result = it.formText()
	it.buffer.pasted = &p
}

// recordPastedTitle notes that the title was pasted, so that the form can suggest a kind for it. It
// leaves the record of an earlier paste alone.
func (it editedItem) recordPastedTitle() {
	if it.buffer.pasted != nil {
		return
	}
	p := it.beginRecord(it.shownTitle())
	p.isTitle = true
	p.proposal.Suggestion = pastetext.SuggestKind(p.text)
	it.finishRecord(p)
}

// wholeText returns what going back puts into the item's text.
func (p pasteRecord) wholeText() string {
	if p.isTitle {
		return ""
	}
	return cmp.Or(p.wholeMail, p.text)
}

// canGoBack reports whether going back would change something, and lose nothing of the user's.
func (it editedItem) canGoBack(p pasteRecord) bool {
	shown := it.formText()
	hasPastedRows := shown.rows != "" && !p.hadRows
	isAsPasted := shown.text == p.wholeText() && !hasPastedRows && it.buffer.Edition.Content.Kind == p.kind
	return shown == p.result && !isAsPasted
}

// goBack gives the item its earlier kind again, with the whole pasted text.
func (it editedItem) goBack(p pasteRecord) {
	c := &it.buffer.Edition.Content
	title := it.shownTitle()
	if title == "" || title == p.firstLine { // it is not the user's own
		title = p.title
	}

	if p.result.rows != "" && !p.hadRows {
		it.listBox().clear()
	}
	if c.Kind != p.kind {
		it.returnToKind(p.kind)
	}
	it.writeTitle(title)
	it.writeText(p.wholeText())
	c.Untitled = p.wasUntitled && title == p.title

	p.text = cmp.Or(p.wholeMail, p.text)
	p.wholeMail = ""
	p.firstLine = ""
	it.finishRecord(p)
}
