package content

import (
	"cmp"
	"slices"

	"okienko/internal/sheets/table/meaning"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// The same numbers can be shown as a table or as a chart. The item's Kind says which, and its Shape
// says what sort: bars, a line, shares, progress towards a goal, or a league table. Bars is the zero
// Shape, which a plain table has too. This file suggests a shape, and lets the user choose another.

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

// suggestShape gives content the special shape that its table has, such as a league's. If the table
// has none, that ends an earlier special shape, and leaves any other choice alone.
func suggestShape(c *signage.Content, g signage.Grid) {
	kind, shape := meaning.BestShape(g)
	hadSpecialShape := c.Shape == signage.Progress || c.Shape == signage.League
	if shape != signage.Bars || hadSpecialShape {
		c.Kind, c.Shape = kind, shape
	}
}

// dropUnfitShape drops a shape or a highlight that does not fit a new table.
func (it editedItem) dropUnfitShape() {
	c, g := &it.buffer.Edition.Content, it.shownGrid()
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
