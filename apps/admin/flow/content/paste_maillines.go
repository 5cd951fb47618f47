package content

import (
	"cmp"
	"strings"

	"okienko/apps/admin/flow/listtext"
	"okienko/apps/admin/flow/pastetext"
	"okienko/internal/text/phrase"
	"okienko/internal/text/plaintext"
	"okienko/internal/ui/page"
)

// Every paste leaves out a mail's headers and quoted lines. The form says so, and offers the text
// as it was pasted until the user changes it. For a whole post, that offer is part of its
// [pasteRecord]. For a paste into one field, it is a mailCut.

// mailCut records a paste into a field that has left out a mail's lines.
type mailCut struct {
	field    string
	position Position
	whole    string // the field's text with all that was pasted
	result   string // the field's text without the mail's lines
}

// withoutMailLines returns a text without a mail's headers and quoted lines, and reports whether it
// had any.
func withoutMailLines(text string) (string, bool) {
	if notice, found := pastetext.WithoutMailLines(lineEnds.Replace(text)); found {
		return notice, true
	}
	return text, false
}

// pasteRows adds pasted lines to the edited item's programme or table.
func (it editedItem) pasteRows(pasted string) {
	box := it.listBox()
	whole := strings.TrimSpace(box.text() + "\n" + listtext.NormalizePasted(pasted))
	rows, isCut := withoutMailLines(pasted)
	box.paste(rows)
	if isCut {
		it.recordMailCut(box.id(), whole)
	}
}

// withoutNewMailLines returns a field's new text without a mail's lines in the part that was pasted,
// and reports whether there were any. A typed line stays, and so does the text of the last cut, which
// may be nil, when it is put back.
func (last *mailCut) withoutNewMailLines(before, after string) (string, bool) {
	head, pasted, tail := insertion([]rune(before), []rune(after))
	isPutBack := last != nil && before == last.result && after == last.whole
	if isPutBack || !strings.Contains(strings.TrimSpace(pasted), "\n") {
		return after, false
	}

	// A paste above a line may begin with the same letters, which insertion counts as unchanged.
	shared := head[strings.LastIndex(head, "\n")+1:]
	if tail != "" && strings.HasSuffix(pasted, shared) {
		head = strings.TrimSuffix(head, shared)
		pasted = shared + strings.TrimSuffix(pasted, shared)
		tail = shared + tail
	}

	notice, isCut := withoutMailLines(pasted)
	if !isCut {
		return after, false
	}
	leadingBreaks := pasted[:len(pasted)-len(strings.TrimLeft(pasted, "\r\n"))]
	trailingBreaks := pasted[len(strings.TrimRight(pasted, "\r\n")):]
	return head + leadingBreaks + notice + trailingBreaks + tail, true
}

// recordWholeMail notes the way back to a mail that has just been pasted without some of its lines.
func (it editedItem) recordWholeMail(mail string, outcome pasteOutcome) {
	whole := listtext.NormalizePasted(plaintext.Unstyled(lineEnds.Replace(mail)))
	whole = tidyLines(pastetext.WithoutEmoji(whole))

	switch outcome {
	case pasteProposed:
		p := *it.buffer.pasted
		p.wholeMail = whole
		it.buffer.pasted = &p
	case pasteInField:
		it.recordMailCut(cmp.Or(it.listBox().id(), "text"), whole)
	}
}

// recordMailCut notes the way back from a field's present text to the whole paste.
func (it editedItem) recordMailCut(field, whole string) {
	w := it.buffer
	w.mailCut = &mailCut{field: field, position: w.Position, whole: whole, result: it.cutField(field)}
}

// cutField returns the present text of a field that has been pasted into.
func (it editedItem) cutField(id string) string {
	if box := it.listBox(); id == box.id() {
		return box.text()
	}
	return it.buffer.Typed[id].Text
}

// mailCutNote offers the whole paste while its field is on the page, and is unchanged.
func (pb *formFields) mailCutNote() {
	w := pb.editor.buffer
	cut := w.mailCut
	if cut == nil || pb.editor.cutField(cut.field) != cut.result {
		return
	}

	at := cut.position
	isSameVariant := at.Tab != languageTab || at.Variant == w.Variant
	isSameRow := at.List == w.List && (at.List == "" || at.Row == w.Row)
	if at.Tab != w.Tab || !isSameVariant || !isSameRow {
		return
	}

	pb.mailLinesNote()
	pb.Actions("mail_offers", pb.Button("whole_mail", phrase.T("pasted.undo"), func() {
		pb.Dispatch(page.Typed{ID: cut.field, Text: cut.whole})
	}))
}

func (pb *formFields) mailLinesNote() {
	pb.Add(page.Block{Kind: page.SecondaryText, ID: "mail_lines", Text: phrase.T("pasted.no_mail_lines")})
}
