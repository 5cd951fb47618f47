package meaning

import (
	"slices"

	"okienko/office/signage"
)

// WithChartRoles returns a copy of the screens' state in which each chart on the web says which of
// its columns are drawn. The public notices are to be read from this copy.
//
// A chart that was stored before feature.TypedTables has no roles for its columns, and screens work
// them out as they draw it. The web and the kiosk must get the same columns, and no others.
func WithChartRoles(s signage.State) *signage.State {
	s.Items = slices.Clone(s.Items)
	for n, item := range s.Items {
		s.Items[n] = withChartRoles(item)
	}
	return &s
}

// withChartRoles returns item with roles for the columns of its web edition, if that edition is a
// chart without them. The original item is not modified.
func withChartRoles(item signage.Item) signage.Item {
	lacksRoles := func(e *signage.Edition) bool {
		return e.Content.Kind == signage.Chart && len(e.Content.Data.Table.Columns) == 0
	}

	edition := item.WebEdition()
	if edition == nil || !lacksRoles(edition) {
		return item
	}

	analysed := *edition
	analysed.Content.Data.Table.Columns = drawnRoles(edition.Content)
	published := item.Published()
	published[slices.Index(published, edition)] = &analysed
	item.Live = published[0]
	item.Earlier = signage.ListOf(published[1:]...)
	return item
}

// drawnRoles returns the roles of a chart's columns. Only the columns that screens draw are series.
func drawnRoles(c signage.Content) []signage.Column {
	columns := Analysed(c.Data.Table).Columns
	chart := LayOutChart(c.Data.Table, c.Shape)

	// If rows and columns are swapped, chart.Series counts the rows, and every series is drawn.
	isSwapped := !slices.EqualFunc(chart.Rows, c.Data.Table.Rows, slices.Equal)
	for n, column := range columns {
		switch {
		case column.Role == signage.LabelColumn:
		case chart.FallsBackToTable(): // screens show the whole table in place of the chart
			columns[n].Role = signage.SeriesColumn
		case !isSwapped && !slices.Contains(chart.Series, n):
			columns[n].Role = signage.TextColumn
		}
	}
	return columns
}
