package meaning

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"okienko/office/signage"
)

// ChartTable returns the table that stands in for a chart: it has only the columns that the chart would show.
// A grid without figures never was a chart, and stays whole.
func ChartTable(g signage.Grid, shape signage.Shape) signage.Grid {
	g = Of(g)
	c, _ := newTree(withHeadingsJoined(g)).chart(shape)
	if len(c.Series) == 0 {
		c.Series = withRole(g, signage.SeriesColumn)
	}
	if len(c.Series) == 0 {
		return g
	}
	labels := Labels(g)
	g.Rows = mapSlice(g.Rows, slices.Clone)
	g.Omitted.Columns = nil
	var kept []int
	for n := range g.Header {
		if n == labels || slices.Contains(c.Series, n) || c.hasInNames(n) {
			kept = append(kept, n)
			continue
		}
		for _, l := range c.Lines { // the chart takes single cells to tell namesakes apart
			if cells := g.Rows[l.Row]; cells[n] != "" && strings.HasSuffix(l.Name, " · "+cells[n]) {
				cells[labels] = l.Name
			}
		}
	}
	narrow := WithColumns(g, kept)
	for i, cells := range narrow.Rows {
		if labelOf(narrow, i) == "" { // "Razem" stood in a column of codes
			cells[Labels(narrow)] = labelOf(g, i)
		}
	}
	return narrow
}

// WithColumns returns a grid, which has its Columns, with only some of them.
func WithColumns(g signage.Grid, columns []int) signage.Grid {
	pick := func(cells []string) []string { return mapSlice(columns, func(n int) string { return cells[n] }) }
	narrow := g
	narrow.Header = pick(g.Header)
	narrow.Rows = mapSlice(g.Rows, pick)
	narrow.Columns = mapSlice(columns, func(n int) signage.Column { return g.Columns[n] })
	// A row whose cells are all in the other columns must not become the title of a section.
	places, names := Places(g), RowNames(g)
	for i, row := range narrow.Rows {
		if !places[i].IsTitle && cmp.Or(row[Labels(narrow)+1:]...) == "" {
			narrow.Reading.Parts = append(slices.Clip(narrow.Reading.Parts), names[i])
		}
	}
	return narrow
}

// KeyColumns returns how many leading columns tell the rows of each section apart: at least those up to the labels.
func KeyColumns(g signage.Grid, places []Place) int {
	labels, first := Labels(g), 0
	if labels > 0 && countsRows(mapSlice(g.Rows, func(cells []string) string { return cells[0] })) {
		first = 1 // an ordinal says nothing about its row
	}
	distinct := func(columns int) int {
		seen := map[string]bool{}
		key := make([]string, columns)
		for i, cells := range g.Rows {
			if places[i].IsTitle || slices.ContainsFunc(g.Sums, func(s signage.Sum) bool { return s.Row == i }) {
				continue
			}
			if own := slices.IndexFunc(cells[:columns], func(cell string) bool { return cell != "" }); own >= 0 {
				copy(key[own:], cells[own:]) // a group of rows may be named only once
			}
			seen[fmt.Sprintf("%v%q", places[i].Under, key[first:])] = true
		}
		return len(seen)
	}
	n, all := labels+1, distinct(len(g.Header))
	for distinct(n) < all {
		n++
	}
	return n
}
