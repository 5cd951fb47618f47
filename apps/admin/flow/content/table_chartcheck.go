package content

import (
	"strings"

	"okienko/apps/admin/flow/tableform"
	"okienko/internal/sheets/table/meaning"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

// Not every table makes a chart: it may have no column of numbers, or several units. Screens then
// show the table instead, and the form asks a question whose answer would make a chart possible. The
// answer changes the table's Reading, which says what its columns and rows mean. If an outside source
// fills the item, the Reading belongs to that source, and the answer is saved there at once.

// chartNotes says why screens would show the table g in place of the chart, or else how the chart
// differs from what was chosen. It returns the question that it has asked in the first case.
func (pb *tableControls) chartNotes(g signage.Grid) meaning.Question {
	var none meaning.Question
	c := &pb.editor.buffer.Edition.Content
	if c.Kind != signage.Chart || len(g.Rows) == 0 {
		return none
	}

	answers := tableform.ChartActions{Reading: g.Reading, Set: pb.setReading, Bars: pb.chooseBars}
	if source, _ := pb.office.signage.Source(c.Source); len(source.Data.Table.Rows) > 0 {
		if source.Reshaped() {
			pb.reshapedNote(source)
			return none
		}
		answers.Reading = source.Reading
		answers.Set = pb.readingSaver(source)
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
	return none
}

func (pb *tableControls) chooseBars() {
	pb.editor.buffer.Edition.Content.Shape = signage.Bars
	pb.editor.markChanged()
}

// readingSaver returns a function that saves a source's Reading, or nil if the user may not.
func (pb *tableControls) readingSaver(source signage.Source) func(signage.Reading) {
	save := pb.sources.sourceSaver(source)
	if save == nil {
		return nil
	}
	return func(r signage.Reading) {
		origin := source.Origin
		origin.Reading = r
		save(origin)
	}
}

// reshapedNote says that a source's table has changed its form. Saving the same Reading again
// confirms that somebody has looked at it.
func (pb *tableControls) reshapedNote(source signage.Source) {
	var confirm []screen.Item
	if save := pb.readingSaver(source); save != nil {
		confirm = append(confirm, pb.Button("table_seen", phrase.T("table.form.seen"), func() { save(source.Reading) }))
	}
	pb.Warning(phrase.T("table.form.reshaped"), confirm...)
}
