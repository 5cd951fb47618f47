package tableform

import (
	"okienko/internal/sheets/table/meaning"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

// ChartActions is what the buttons under a chart's question act on. If Set or Bars is nil, its
// buttons are left out.
type ChartActions struct {
	Reading signage.Reading       // the editor's corrections of the table so far
	Set     func(signage.Reading) // stores those corrections with the answer added
	Bars    func()                // turns a line chart or a chart of shares into a bar chart
}

// AskAboutChart asks the editor about a doubt that keeps a table from being charted, such as
// whether a row is a total.
func AskAboutChart(b *builder.Builder, g signage.Grid, q meaning.Question, actions ChartActions) {
	if !q.IsAsked() {
		return
	}
	if !q.IsAnswerable() {
		b.Warning(NoteText(q.Note()))
		return
	}

	answerButton := func(id string, yes bool) screen.Item {
		label := phrase.T("table.answer." + string(q.Doubt) + "_" + id)
		return b.Button("table_"+id, label, func() { actions.Set(withAnswer(actions.Reading, g, q, yes)) })
	}

	var buttons []screen.Item
	if actions.Set != nil {
		buttons = append(buttons, answerButton("yes", true))
	}
	if actions.Set != nil && !q.IsAboutShape() {
		buttons = append(buttons, answerButton("no", false))
	}

	// If the doubt is whether a line or shares suit the data, "no" stores nothing and switches to bars.
	if actions.Bars != nil && q.IsAboutShape() {
		buttons = append(buttons, b.Button("table_no", phrase.T("table.answer.periods_no"), actions.Bars))
	}
	b.Warning(NoteText(q.Note()), buttons...)

	// One answer covers all the named rows. If only some of them are sums, the editor has to tick
	// them in the form instead.
	if q.Doubt == meaning.AreSums && len(q.Names) > 1 {
		b.SmallPrint(phrase.T("table.form.plain_until_ticked"))
	} else {
		b.SmallPrint(phrase.T("table.form.plain_until_answered"))
	}
}

// withAnswer returns the editor's corrections r with an answer added. Only what an answer can settle
// changes, and the other corrections stay.
func withAnswer(r signage.Reading, g signage.Grid, q meaning.Question, yes bool) signage.Reading {
	answered := meaning.Answer(g, q, yes)
	r.Totals = answered.Totals
	r.Parts = answered.Parts
	r.Periods = answered.Periods
	if q.Doubt == meaning.IsFraction {
		r.Decimal = answered.Decimal
	}
	return r
}

// FirstOpenQuestion returns the first open question among the published charts of a source, or the
// zero Question if there is none.
func FirstOpenQuestion(s signage.Source, items []signage.Item) (q meaning.Question) {
	for _, shape := range chartsOf(s, items) {
		q = meaning.LayOutChart(s.Data.Table, shape).Question
		if q.IsAsked() {
			break
		}
	}
	return q
}

// IsChartUnconfirmed reports whether screens show a source's table in place of a chart. They do
// while a question is open, or after the table's columns or totals have changed and no editor has
// seen that.
func IsChartUnconfirmed(s signage.Source, items []signage.Item) bool {
	if s.Reshaped() && len(chartsOf(s, items)) > 0 {
		return true
	}
	return FirstOpenQuestion(s, items).IsAsked()
}

// chartsOf returns the shapes of the published charts of a source, each once.
func chartsOf(s signage.Source, items []signage.Item) (shapes []signage.Shape) {
	for _, item := range items {
		for _, edition := range item.Published() {
			if c := edition.Content; c.Source == s.ID && c.Kind == signage.Chart {
				shapes = withMember(shapes, c.Shape, true)
			}
		}
	}
	return shapes
}
