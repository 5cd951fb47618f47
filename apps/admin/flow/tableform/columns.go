package tableform

import (
	"cmp"
	"slices"

	"okienko/internal/sheets/table/meaning"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// To draw a table as a chart, the program guesses what its columns and rows mean. This file has the
// controls that correct those guesses. g is the table with the guesses, and r holds the editor's
// corrections so far. Each control passes r, with one more correction, to set.

// AddColumnChoices adds the controls that say which column names the rows (the labels), which
// columns a chart draws (the series), which rows are sums, and what the decimal sign is. g.Columns
// must be filled in, as by meaning.Analysed.
func AddColumnChoices(b *builder.Builder, g signage.Grid, r signage.Reading, set func(signage.Reading)) {
	if len(g.Rows) == 0 {
		return
	}

	names := meaning.Distinct(g.Header)
	setLabels := func(name string) {
		r.Labels = name
		r.Series = withMember(r.Series, name, false) // the column of labels cannot be a series too
		set(r)
	}
	labels := builder.OneOf(names[meaning.LabelColumn(g)], setLabels, phrase.Literal, names...)
	b.Select("table_labels", "table.field.labels", labels).HalfWidth = true

	series := seriesOptions(g, r, set)
	if len(series) == 0 {
		return
	}
	addMultiSelect(b, "table_series", "table.field.series", series).HalfWidth = true
	addMultiSelect(b, "table_sums", "table.field.sums", sumOptions(g, r, set)).HalfWidth = true

	setDecimal := func(sign string) {
		r.Decimal = sign
		set(r)
	}
	signs := builder.OneOf(cmp.Or(g.Reading.Decimal, ","), setDecimal, decimalName, ",", ".")
	b.Select("table_decimal", "table.field.decimal", signs).HalfWidth = true
}

// seriesOptions ticks the columns that a chart draws. It offers each column with amounts, except the labels.
func seriesOptions(g signage.Grid, r signage.Reading, set func(signage.Reading)) (all []builder.Option) {
	names := meaning.Distinct(g.Header)
	var drawn []string
	for n, c := range g.Columns {
		drawn = withMember(drawn, names[n], c.Role == signage.SeriesColumn)
	}

	for n, c := range g.Columns {
		hasAmount := func(cells []string) bool { return meaning.IsAmount(cells[n]) }
		if c.Role == signage.LabelColumn || !slices.ContainsFunc(g.Rows, hasAmount) {
			continue
		}

		on := c.Role == signage.SeriesColumn
		toggle := func() {
			r.Series = withMember(drawn, names[n], !on)
			set(r)
		}
		all = append(all, builder.Option{ID: "=" + names[n], Label: phrase.Literal(names[n]), Detail: phrase.Literal(c.Unit), On: on, Choose: toggle})
	}
	return all
}

func decimalName(sign string) phrase.Text {
	if sign == "," {
		return phrase.T("table.form.comma")
	}
	return phrase.T("table.form.point")
}

// sumOptions ticks the rows that are sums. Ticking a row puts it in Totals. Unticking puts it in Parts, the
// rows that only look like sums.
func sumOptions(g signage.Grid, r signage.Reading, set func(signage.Reading)) (all []builder.Option) {
	for i, name := range meaning.RowNames(g) {
		kind, on := SumAt(g, i)
		o := builder.Option{ID: "=" + name, Label: phrase.Literal(name), On: on, Choose: func() {
			r.Totals = withMember(r.Totals, name, !on)
			r.Parts = withMember(r.Parts, name, on)
			set(r)
		}}
		if on {
			o.Detail = phrase.T("table.sum." + cmp.Or(string(kind), "total")) // signage.Total is the empty kind
		}
		all = append(all, o)
	}
	return all
}

// SumAt returns the kind of sum that a row is, or false for an ordinary row.
func SumAt(g signage.Grid, row int) (signage.SumKind, bool) {
	if at := slices.IndexFunc(g.Sums, func(s signage.Sum) bool { return s.Row == row }); at >= 0 {
		return g.Sums[at].Kind, true
	}
	return "", false
}
