package meaning

import (
	"regexp"
	"slices"
	"strings"

	"okienko/office/signage"
)

// Fitting returns at most limit columns, in their order. Labels and series are the last to go. If most
// columns are years, the oldest go first.
func Fitting(g signage.Grid, limit int) []int {
	all := slices.Concat(withRole(g, signage.LabelColumn), withRole(g, signage.SeriesColumn), withRole(g, signage.TextColumn, signage.NumberColumn))
	years := make([]string, len(g.Header))
	for n, heading := range g.Header {
		if found := yearWithin.FindStringSubmatch(heading); found != nil && n != Labels(g) {
			years[n] = found[2]
		}
	}
	dated := filter(all, func(n int) bool { return years[n] != "" })
	others := filter(all, func(n int) bool { return years[n] == "" })
	slices.Sort(dated)
	if len(dated) > len(others) && years[dated[0]] != years[dated[len(dated)-1]] {
		if years[dated[0]] < years[dated[len(dated)-1]] {
			slices.Reverse(dated) // so do a year's months
		}
		slices.SortStableFunc(dated, func(a, b int) int { return strings.Compare(years[b], years[a]) })
		few := min(len(others), max(1, limit/4))
		all = slices.Concat(others[:few], dated, others[few:])
	}
	return slices.Sorted(slices.Values(all[:min(len(all), limit)]))
}

var yearWithin = regexp.MustCompile(`(^|\D)((19|20)\d\d)($|\D)`)

var goNumber = regexp.MustCompile(`^-?(0|[1-9]\d*)(\.\d+)?$`)

// Early returns a grid as an office below signage.ContentLevel stores it.
func Early(g signage.Grid) signage.Grid {
	if !g.Typed {
		return signage.Grid{Header: g.Header, Rows: g.Rows}
	}
	g = Of(g)
	out := signage.Grid{Rows: make([][]string, len(g.Rows))}
	for _, n := range Fitting(g, signage.MaxColumns) {
		c, heading := g.Columns[n], g.Header[n]
		if m, _, _ := measureIn(heading); len(c.Values) > 0 && m.power > 0 {
			heading = Bare(heading)
		}
		if UnitIn(heading) == "" && c.Unit != "" {
			heading = Cell(heading + " (" + c.Unit + ")")
		}
		out.Header = append(out.Header, heading)
		for i, cells := range g.Rows {
			text := cells[n]
			if len(c.Values) > 0 && c.Values[i] != "" {
				text = c.Values[i]
			}
			out.Rows[i] = append(out.Rows[i], text)
		}
	}
	return out
}

// Typed returns an early grid with its amounts as a Polish screen shows them, ready to be edited.
func Typed(g signage.Grid) signage.Grid {
	if g.Typed {
		return g
	}
	g = Of(g)
	out := signage.Grid{Header: g.Header, Typed: true}
	for _, cells := range g.Rows {
		out.Rows = append(out.Rows, slices.Clone(cells))
	}
	for _, n := range withRole(g, signage.NumberColumn, signage.SeriesColumn) {
		rows := filter(out.Rows, func(cells []string) bool { return goNumber.MatchString(cells[n]) })
		decimals := 0
		for _, cells := range rows {
			_, fraction, _ := strings.Cut(cells[n], ".")
			decimals = max(decimals, len(fraction))
		}
		for _, cells := range rows {
			whole, fraction, _ := strings.Cut(cells[n], ".")
			for at := len(whole) - 3; at > strings.Count(whole, "-"); at -= 3 {
				whole = whole[:at] + " " + whole[at:]
			}
			cells[n] = Cell(strings.TrimSuffix(whole+","+fraction+strings.Repeat("0", decimals-len(fraction)), ","))
		}
	}
	return Of(out)
}
