package content

import (
	"cmp"
	"slices"
	"strings"

	"okienko/apps/admin/flow/tableform"
	"okienko/internal/sheets/table"
	"okienko/internal/sheets/table/meaning"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/screen"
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
	tables   *tableEditor
	fields   *formFields
	sources  *sourcePages
	rowPages *rowPages
}

// tableForm adds the fields of a table or a chart: its shape, what was guessed about it, and its
// cells.
func (pb *tableControls) tableForm() {
	// g is the item's own table, which the form edits. shown is the table that screens will show,
	// which differs if the item is filled from an outside source.
	g, shown := pb.tables.grid(), pb.tables.shownGrid()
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
	asked := pb.chartCheck(shown)
	tableform.AddSheetChoice(pb.Builder, pb.editor.buffer.file.found.Grid.Outline, g.Reading, pb.tables.rereadTable)
	pb.highlightChoice(shown)
	if len(g.Header) > 0 {
		pb.tableNotes(g, asked)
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
	if !pb.editor.buffer.Typed[tableLines].Error.Empty() { // writing the lines anew would lose the typed text
		pb.route.nav.Warn(phrase.T("editor.line_mend"))
		return
	}

	hadRoom := pb.editor.buffer.answerTopLine(h, pb.office.level)
	switch {
	case hadRoom:
		pb.editor.markChanged()
	case len(pb.editor.buffer.file.book) == 0 || pb.tables.isEditedByHand():
		pb.route.nav.Warn(phrase.T("topline.full"))
	default: // the table is full, and the file's reader knows which row gives way
		r.TopLine.Heads = h
		pb.tables.rereadTable(r)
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
func (te *tableEditor) shownGrid() signage.Grid {
	if source, _ := te.office.signage.Source(te.editor.buffer.Edition.Content.Source); len(source.Data.Table.Rows) > 0 {
		return meaning.Analysed(source.Data.Table)
	}
	return te.grid()
}

// tableDisplay is a way to show a table's numbers.
type tableDisplay struct {
	kind  signage.Kind
	shape signage.Shape
}

func (l tableDisplay) name() phrase.Text {
	switch {
	case l.shape == signage.Progress || l.shape == signage.League:
		return phrase.T("table.shape." + string(l.shape))
	case l.kind == signage.Table:
		return kindName(l.kind)
	}
	return phrase.T("editor.shape." + cmp.Or(string(l.shape), "bars"))
}

// seriesIn returns how many columns of a table are series of numbers.
func seriesIn(g signage.Grid) int {
	return len(slices.DeleteFunc(slices.Clone(g.Columns), func(c signage.Column) bool { return c.Role != signage.SeriesColumn }))
}

// shapeChoice offers the same numbers as a table or as a chart.
func (pb *tableControls) shapeChoice(g signage.Grid) {
	c := &pb.editor.buffer.Edition.Content
	all := []tableDisplay{{kind: signage.Table}, {signage.Chart, signage.Bars}, {signage.Chart, signage.Line}, {signage.Chart, signage.Shares}}
	if c.Shape == signage.Progress || seriesIn(g) > 1 {
		all = append(all, tableDisplay{signage.Chart, signage.Progress})
	}
	if c.Shape == signage.League || meaning.PointsColumn(g) >= 0 {
		all = append(all, tableDisplay{signage.Table, signage.League})
	}

	set := func(d tableDisplay) { c.Kind, c.Shape = d.kind, d.shape }
	pb.Choice("shape", "editor.field.shape", pb.editor.bufferOptions(tableDisplay{c.Kind, c.Shape}, set, tableDisplay.name, all...)).HidesLabel = true
}

// chartCheck says why screens would show a table in place of the chart, or else how the chart
// differs from what was chosen. It returns the question asked in the first case, so that tableNotes
// does not repeat it.
func (pb *tableControls) chartCheck(g signage.Grid) (asked meaning.Question) {
	c := &pb.editor.buffer.Edition.Content
	if c.Kind != signage.Chart || len(g.Rows) == 0 {
		return asked
	}

	answers := tableform.ChartActions{Reading: g.Reading, Set: pb.setReading, Bars: func() {
		c.Shape = signage.Bars
		pb.editor.markChanged()
	}}
	if source, _ := pb.office.signage.Source(c.Source); len(source.Data.Table.Rows) > 0 {
		// The answers about a source's table are saved in that source, and only by somebody who may
		// change it.
		saveSource := pb.sources.sourceSaver(source)
		save := func(r signage.Reading) {
			source.Reading = r
			saveSource(source.Origin)
		}
		var confirm []screen.Item
		answers.Reading, answers.Set = source.Reading, nil
		if saveSource != nil {
			answers.Set = save
			confirm = append(confirm, pb.Button("table_seen", phrase.T("table.form.seen"), func() { save(source.Reading) }))
		}
		if source.Reshaped() {
			pb.Warning(phrase.T("table.form.reshaped"), confirm...)
			return asked
		}
	}

	chart := meaning.LayOutChart(g, c.Shape)
	tableform.AskAboutChart(pb.Builder, g, chart.Question, answers)
	if chart.FallsBackToTable() {
		return chart.Question
	}

	var remarks []phrase.Text
	if chart.Shape != c.Shape {
		remarks = append(remarks, phrase.T("table.form.as_bars"))
	}
	if names := chart.Omitted(pb.office.localize(phrase.T("table.omitted.unnamed"))); len(names) > 0 {
		remarks = append(remarks, phrase.T("table.form.omitted", "Names", strings.Join(names, "; ")))
	}
	pb.SmallPrint(pb.office.sentences(remarks...))
	return asked
}

func (pb *tableControls) setReading(r signage.Reading) {
	pb.tables.editGrid(func(g *signage.Grid) { g.Reading = r })
	pb.editor.markChanged()
}

// dropUnfitShape drops a shape or a highlight that does not fit a new table.
func (te *tableEditor) dropUnfitShape() {
	c, g := &te.editor.buffer.Edition.Content, te.shownGrid()
	_, _, paired := meaning.Progress(g)
	isUnfitProgress := c.Shape == signage.Progress && !paired
	isUnfitLeague := c.Shape == signage.League && meaning.PointsColumn(g) < 0
	if isUnfitProgress || isUnfitLeague {
		c.Shape = signage.Bars
	}
	if !slices.Contains(meaning.RowNames(g), c.Highlight) {
		c.Highlight = ""
	}
}

// highlightChoice asks which row of a table stands out.
func (pb *tableControls) highlightChoice(g signage.Grid) {
	c := &pb.editor.buffer.Edition.Content
	labels := []string{""} // the first option highlights no row
	if c.Kind != signage.Table || len(g.Rows) == 0 {
		return
	}

	names := builder.Map(g.Rows, func(cells []string) string { return meaning.NameOf(cells[meaning.LabelColumn(g)]) })
	for _, label := range append(names, c.Highlight) {
		if !slices.Contains(labels, label) {
			labels = append(labels, label)
		}
	}

	pb.Select("highlight", "table.field.highlight", pb.editor.bufferOptions(c.Highlight, builder.Setter(&c.Highlight), func(label string) phrase.Text {
		if label == "" {
			return phrase.T("table.form.none")
		}
		return phrase.Literal(label)
	}, labels...))
}

// tableNotes warns of what may be wrong, and mentions the rest in small print.
func (pb *tableControls) tableNotes(g signage.Grid, asked meaning.Question) {
	_, own := meaning.Reanalyse(g, g) // only for the notes on the table as it is now
	var warnings, others []phrase.Text
	for _, n := range slices.Concat(pb.editor.buffer.file.found.SheetNotes, pb.tables.omittedLineNotes(), own) {
		switch {
		case asked.Repeats(n): // the chart's question has said it
		case n.Key == table.NoteSpare, n.Key == table.NoteLong && g.Omitted.Rows != "": // these are said below
		case n.Key == meaning.NoteUnread && pb.editor.buffer.Edition.Content.Kind != signage.Chart: // a table shows such cells as they are
		case table.IsRoutineNote(n):
			others = append(others, tableform.NoteText(n))
		default:
			warnings = append(warnings, tableform.NoteText(n))
		}
	}

	if g.Omitted.Rows != "" {
		warnings = append(warnings, phrase.T(table.NoteLong, "Names", g.Omitted.Rows))
	}

	// missing names the columns that are not shown. HiddenColumns lasts only while the item is
	// edited, whereas Omitted.Columns is saved with it. They are a warning if the table records
	// omitted columns or has replaced another table, and otherwise only small print.
	missing := slices.Clone(g.Omitted.Columns)
	for _, c := range pb.editor.buffer.HiddenColumns {
		if !slices.Contains(missing, c.Name) {
			missing = append(missing, c.Name)
		}
	}
	spare := phrase.T(table.NoteSpare, "Names", pb.office.joinFew(missing))
	if len(g.Omitted.Columns) > 0 || len(missing) > 0 && pb.editor.buffer.file.replaces {
		warnings = append(warnings, spare)
	} else if len(missing) > 0 {
		others = append(others, spare)
	}

	if pb.tables.isEditedByHand() {
		others = append(others, phrase.T("table.form.by_hand"))
	}
	pb.Warning(pb.office.sentences(warnings...))
	pb.SmallPrint(pb.office.sentences(others...))
}

// guessControls lets the user correct what was guessed about the table's columns and rows.
func (pb *tableControls) guessControls(g signage.Grid) {
	tableform.AddColumnChoices(pb.Builder, g, g.Reading, pb.setReading)
	tableform.AddRowChoices(pb.Builder, pb.editor.buffer.file.found.Grid.Outline, g.Reading, pb.tables.rereadTable)
}
