package content

import (
	"okienko/apps/admin/flow/tableform"
	"okienko/internal/sheets/table/meaning"
	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// tableControls builds the form of a table or chart. Besides its cells, a table has a Reading, which
// says how they are to be understood: which row has the headings, and which columns hold the labels
// and the series of numbers. It is guessed, and the form lets the user correct it.
type tableControls struct {
	*pageBuilder

	office   *officeView
	route    *route
	editor   *editor
	fields   *formFields
	sources  *sourcePages
	rowPages *rowPages
}

// tableForm adds the fields of a table or a chart: its shape, what was guessed about it, and its
// cells.
func (pb *tableControls) tableForm() {
	// g is the item's own table, which the form edits. shown is the table that screens will show,
	// which differs if the item is filled from an outside source.
	g, shown := pb.editor.grid(), pb.editor.shownGrid()
	if !pb.editor.buffer.isFirstRowAmbiguous() { // one question at a time
		tableform.AskTopLine(pb.Builder, topLineOf(&pb.editor.buffer.Edition.Content), func(h signage.Heads) { pb.onTopLineAnswer(g.Reading, h) })
	}
	pb.titleOffer()
	pb.sources.sourceQuestions(pb.editor.buffer.Edition.Content.Source)
	pb.shapeChoice(shown)

	// The box of a typed table comes above the remarks, which would otherwise push it about during
	// typing. For a file or a source the remarks come first, to be checked.
	isTyped := len(pb.editor.buffer.file.book) == 0 && pb.editor.buffer.Edition.Content.Source == ""
	if isTyped {
		pb.rowPages.linesField()
	}

	pb.firstRowQuestion()
	asked := pb.chartNotes(shown)
	tableform.AddSheetChoice(pb.Builder, pb.editor.buffer.file.found.Grid.Outline, g.Reading, pb.reread)
	pb.highlightChoice(shown)
	if len(g.Header) > 0 {
		remarks := pb.editor.tableRemarks(g, asked)
		pb.Warning(pb.office.sentences(remarks.warnings...))
		pb.SmallPrint(pb.office.sentences(remarks.smallPrint...))
	}

	pb.tableTexts()
	pb.columnChoice()
	if !isTyped {
		pb.rowPages.linesField()
	}

	if len(g.Header) > 0 {
		pb.guessControls(g)
		pb.columnOpener()
	}
	pb.sources.sourceChoice()
}

// onTopLineAnswer takes the user's answer whether the line above the table heads the whole table or
// only its first section. In the second case the line becomes a row, for which a full table has no
// room.
func (pb *tableControls) onTopLineAnswer(r signage.Reading, h signage.Heads) {
	if pb.editor.buffer.hasRejectedRows() {
		pb.route.nav.Warn(phrase.T("editor.line_mend"))
		return
	}

	hadRoom := pb.editor.buffer.answerTopLine(h, pb.office.level)
	switch {
	case hadRoom:
		pb.editor.markChanged()
	case len(pb.editor.buffer.file.book) == 0 || pb.editor.isEditedByHand():
		pb.route.nav.Warn(phrase.T("topline.full"))
	default: // the table is full, and the file's reader knows which row gives way
		r.TopLine.Heads = h
		pb.reread(r)
		pb.editor.buffer.moveTopLineInWords(r.TopLine.Text, pb.office.level)
		pb.editor.markChanged()
	}
}

// tableTexts adds the texts above and below a table. They come before the cells, so that the user
// notices a private remark that came with the file.
func (pb *tableControls) tableTexts() {
	c := &pb.editor.buffer.Edition.Content
	pb.fields.paragraph("text", pb.editor.mainText(&c.Text)).HalfWidth = true
	pb.fields.paragraph("footnote", pb.editor.mainText(&c.Footnote)).HalfWidth = true
}

// shownGrid returns the table that screens will show: the source's, if it has one.
func (it editedItem) shownGrid() signage.Grid {
	if source, _ := it.office.signage.Source(it.buffer.Edition.Content.Source); len(source.Data.Table.Rows) > 0 {
		return meaning.Analysed(source.Data.Table)
	}
	return it.grid()
}

func (pb *tableControls) setReading(r signage.Reading) {
	pb.editor.editGrid(func(g *signage.Grid) { g.Reading = r })
	pb.editor.markChanged()
}

// guessControls lets the user correct what was guessed about the table's columns and rows.
func (pb *tableControls) guessControls(g signage.Grid) {
	tableform.AddColumnChoices(pb.Builder, g, g.Reading, pb.setReading)
	tableform.AddRowChoices(pb.Builder, pb.editor.buffer.file.found.Grid.Outline, g.Reading, pb.reread)
}

// reread reads the table's file again, in the way that the user has chosen.
func (pb *tableControls) reread(r signage.Reading) { pb.editor.finishChange(pb.editor.rereadTable(r)) }
