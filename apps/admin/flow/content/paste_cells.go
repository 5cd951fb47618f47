package content

import (
	"cmp"
	"regexp"
	"strings"
	"unicode/utf8"

	"okienko/apps/admin/flow/pastetext"
	"okienko/internal/sheets/table"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

// Cells that are pasted from a spreadsheet become a table. If their rows are dated events, this file
// offers to show them as a programme. It also handles pasted opening hours.

// otherReading returns a button that turns the table made of pasted cells into a programme, or the
// reverse. It returns nil once the user has edited the rows, since those changes would be lost.
//
// p records the paste: p.result is what the form said straight after it, and shown is what the form
// says now. Any difference between them is the user's own edit.
func (pb *editorPages) otherReading(p proposal, shown formText) []screen.Item {
	ed := pb.editor
	book := ed.buffer.pastedCells
	if len(book) == 0 || shown.lines == "" || shown.lines != p.result.lines {
		return nil
	}

	if ed.buffer.Edition.Content.Kind == signage.Events {
		return []screen.Item{pb.Button("as_table", phrase.T("cells.as_table"), func() {
			ed.dropReading(p, shown)
			pb.importer.takeCells(book, p.pasted)
			ed.recordOffer(p, shown)
		})}
	}

	list, found := pastetext.ProgrammeOfCells(p.pasted, ed.listBox().programme)
	if !found || shown.text != p.result.text || shown.extras != p.result.extras {
		return nil
	}
	return []screen.Item{pb.Button("as_events", phrase.T("cells.as_events"), func() {
		ed.dropReading(p, shown)
		ed.takeList(list, signage.Events, ed.formText().title != "")
		ed.recordOffer(p, shown)
	})}
}

// dropReading removes what a paste has put into the edited item, and leaves the user's own title
// and text.
func (ed *editor) dropReading(p proposal, shown formText) {
	ed.listBox().set("")
	delete(ed.buffer.Typed, ed.listBox().id())
	ed.buffer.Lines = nil
	ed.returnToKind(signage.Notice)

	title, text := ed.textFields()
	if shown.title == p.result.title {
		ed.buffer.write(title, p.title)
	}
	if shown.text == p.result.text {
		ed.buffer.write(text, "")
	}
}

// takeCells makes a table of an empty notice.
func (im *importer) takeCells(book table.Workbook, pasted string) {
	im.editor.setKind(signage.Table)
	im.takeFile(ImportedFile{Kind: signage.Table, Book: book})
	im.editor.uncutParagraph(pasted)
	im.editor.focusEmptyTitle()
}

// cutMarks matches the punctuation that package table drops where it cuts a title, such as ", ".
var cutMarks = regexp.MustCompile(`^[,;:.\s]*`)

// uncutParagraph handles a long paragraph above pasted cells. Package table cuts a title from it,
// with "…" on both sides of the cut. A paragraph is no headline, so it goes whole into the text.
func (ed *editor) uncutParagraph(pasted string) {
	found := &ed.buffer.file.found
	shown := ed.formText()
	beginning, isCut := strings.CutSuffix(found.Title, "…")
	at := strings.Index(pasted, beginning)
	if !isCut || at < 0 || shown.title != found.Title {
		return
	}

	// The rest of the cut paragraph is the text's first line. The paragraph is put together again,
	// with the punctuation that was dropped at the cut.
	leftOver, _, _ := strings.Cut(shown.text, "\n")
	gap := strings.ReplaceAll(cutMarks.FindString(pasted[at+len(beginning):]), "\n", " ")
	paragraph := beginning + gap + strings.TrimPrefix(leftOver, "…")
	text := strings.Replace(shown.text, leftOver, paragraph, 1)
	if !strings.HasPrefix(leftOver, "…") || utf8.RuneCountInString(text) > signage.MaxText {
		return
	}

	// The file's record changes too, or another reading of the cells would take this text for the
	// user's own.
	found.Title = ""
	found.Text = strings.Replace(found.Text, leftOver, paragraph, 1)
	c := &ed.buffer.Edition.Content
	*ed.mainText(&c.Title) = ""
	*ed.mainText(&c.Text) = text
}

// hoursIn finds a table of opening hours in a text. Only the user knows whose hours they are, so
// the default title does not say.
func (ed *editor) hoursIn(text string, hasTitle bool) (pastetext.List, bool) {
	list, found := pastetext.FindHours(text)
	if !hasTitle {
		list.Title = cmp.Or(list.Title, localizeFor(&ed.buffer.Edition.Content, phrase.T("cells.hours_title")))
	}
	return list, found
}

// hoursErrorKey is the catalogue key of the error that holdHours sets.
const hoursErrorKey = "cells.hours_from_calendar"

// holdHours keeps hours that were pasted into an item of opening hours in the form, but off the
// slide, where they would appear beside the calendar's hours. It stores them as rejected input,
// which the field shows with an error and the item does not contain.
func (ed *editor) holdHours(pasted string) {
	w := &ed.buffer
	title, text := ed.textFields()
	w.write(title, cmp.Or(w.fieldText(title), localizeFor(&w.Edition.Content, kindName(signage.Hours))))
	w.Typed[text.id] = TypedText{pasted, phrase.T(hoursErrorKey), w.Position}
	ed.markChanged()
}

// heldHoursOffer offers a table for hours that are not those of the calendar, such as a club's.
func (pb *editorPages) heldHoursOffer() []screen.Item {
	ed := pb.editor
	held := ed.buffer.Typed["text"]
	if held.Error.Key != hoursErrorKey {
		return nil
	}
	list, found := ed.hoursIn(held.Text, true /* hasTitle */)
	if !found {
		return nil
	}
	return []screen.Item{pb.Button("as_table", phrase.T("cells.as_table"), func() {
		isGivenTitle := ed.formText().title == localizeFor(&ed.buffer.Edition.Content, kindName(signage.Hours))
		keepsTitle := list.Title == "" || !isGivenTitle
		ed.takeList(list, signage.Table, keepsTitle)
		ed.markChanged()
	})}
}
