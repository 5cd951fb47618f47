package content

import (
	"slices"
	"unicode/utf8"

	"okienko/apps/admin/flow/listtext"
	"okienko/apps/admin/flow/pastetext"
	"okienko/internal/sheets/table"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

// Cells that are copied from a spreadsheet or from Word arrive as lines with tabs. They are read as
// a dropped file is, and become a table. If their rows are dated events, the form offers to show
// them as a programme, which is a list of events, and then to show them as a table again.

// pasteCells puts copied cells into the edited item, or into a new one if that cannot take a table.
func (im *importer) pasteCells(text string) pasteOutcome {
	book, _ := table.OpenIn([]byte(text), im.office.plan.Language)
	found, err := book.Table(nil, signage.Reading{})
	if err != nil || len(im.office.writableUnits()) == 0 {
		return pasteRefused
	}

	ed := im.editor
	lines := tidyLines(listtext.NormalizePasted(text))
	isOnList := !im.route.nav.Contains(pageEdit)
	if (isOnList || im.hasEmptyNotice()) && fitsOnlyNotice(lines, found) {
		return pasteRefused
	}

	previous := ed.buffer.Item
	*ed.buffer = ed.buffer.clone()
	if isOnList || !ed.buffer.accepts(ImportedFile{Kind: signage.Table}) {
		ed.beginItem(signage.Notice)
	}

	outcome := pasteInField
	if im.hasEmptyNotice() {
		outcome = pasteProposed
		record := ed.beginRecord(lines)
		record.cells = book
		ed.setKind(signage.Table)
		im.takeCells(book, lines)
		ed.finishRecord(record)
	} else {
		im.takeCells(book, lines)
	}

	ed.markChanged()
	ed.focusEmptyTitle()
	im.route.nav.Inform(ed.waitingText([]signage.ItemID{previous}))
	return outcome
}

func (im *importer) hasEmptyNotice() bool { return im.editor.buffer.isBareNotice() && im.awaitsPost() }

// fitsOnlyNotice reports whether a table would lose some of the words around its cells, while a
// notice can hold all the lines.
func fitsOnlyNotice(lines string, found table.Table) bool {
	losesLines := slices.ContainsFunc(found.Notes, func(n signage.Note) bool { return n.Key == table.NoteLines })
	return losesLines && utf8.RuneCountInString(lines) <= signage.MaxLongText
}

// takeCells reads pasted cells into the edited item. A file's heading would become the item's title,
// unless the item has its own. A paste never fills the title, so its heading stays in the text.
func (im *importer) takeCells(book table.Workbook, lines string) {
	f := ImportedFile{Kind: signage.Table, Book: book}
	if title := im.editor.shownTitle(); title == "" || title == im.editor.buffer.file.found.Title {
		f.pastedLines = lines
	}
	im.takeFile(f)
}

// otherReading offers to turn the table made of pasted cells into a programme, or the reverse. There
// is no offer if that would lose something that the user has written since the paste.
func (im *importer) otherReading(p pasteRecord) pasteOffer {
	ed := im.editor
	shown := ed.formText()
	if len(p.cells) == 0 || shown.rows == "" || shown.rows != p.result.rows {
		return pasteOffer{}
	}

	if ed.buffer.Edition.Content.Kind == signage.Events {
		return pasteOffer{id: "as_table", label: phrase.T("cells.as_table"), apply: func() {
			ed.dropReading(p)
			ed.setKind(signage.Table)
			im.takeCells(p.cells, p.text)
		}}
	}

	list, found := pastetext.ProgrammeOfCells(p.text, ed.listBox().programme)
	if !found || shown != p.result {
		return pasteOffer{}
	}
	if heading, rest, _ := pastetext.CutFirstLine(list.Text); heading == ed.shownTitle() {
		list.Text = rest
	}
	return pasteOffer{id: "as_events", label: phrase.T("cells.as_events"), apply: func() {
		ed.dropReading(p)
		ed.takeProposal(pastetext.Proposal{Kind: signage.Events, Text: list.Text, Rows: list.Lines})
	}}
}

// dropReading makes the edited item a notice again, without the rows and the text of a paste. A text
// that the user has changed stays.
func (it editedItem) dropReading(p pasteRecord) {
	if it.shownText() == p.result.text {
		it.writeText("")
	}
	it.listBox().clear()
	it.returnToKind(signage.Notice)
}

// heldHoursOffer offers a table for hours that were pasted into the item of opening hours, which has
// rejected them. They may be other hours than the calendar's, such as a club's.
func (pb *editorPages) heldHoursOffer() []screen.Item {
	held := pb.editor.buffer.Typed["text"]
	if held.Error.Empty() {
		return nil
	}
	hours, found := pastetext.FindHours(held.Text)
	if !found {
		return nil
	}
	return []screen.Item{pb.Button("as_table", phrase.T("cells.as_table"), func() {
		pb.editor.takeProposal(pastetext.Proposal{Kind: signage.Table, Text: hours.Text, Rows: hours.Lines})
		pb.editor.markChanged()
	})}
}
