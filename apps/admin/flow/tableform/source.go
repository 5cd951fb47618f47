package tableform

import (
	"cmp"
	"reflect"
	"slices"
	"strconv"

	"okienko/internal/sheets/table"
	"okienko/internal/sheets/table/meaning"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// AddSourceControls adds the controls that correct what was guessed about last, the table most
// recently fetched from a source. They write into o's Reading, Columns and Selection.
func AddSourceControls(b *builder.Builder, last signage.Grid, o *signage.Origin) {
	setReading := func(r signage.Reading) {
		if r.Sheet != cmp.Or(o.Reading.Sheet, last.Outline.Sheet) || r.HeadingRow != o.Reading.HeadingRow {
			o.Columns = nil // they were chosen by name, among other headings
		}
		o.Reading = r
	}
	AddSheetChoice(b, last.Outline, o.Reading, setReading)

	r := o.Reading

	// The editor may have chosen another sheet or row of headings since the fetch. "" and 0 mean no
	// choice.
	hasOtherSheet := r.Sheet != "" && r.Sheet != last.Outline.Sheet
	hasOtherHeadings := r.HeadingRow != 0 && r.HeadingRow != last.Outline.HeadingRow
	switch {
	case !last.Typed && len(last.Outline.Headings) == 0: // no table was stored with its guesses, so there is nothing to correct
	case hasOtherSheet || hasOtherHeadings: // the guesses are about a table that is no longer the chosen one
		b.SmallPrint(phrase.T("table.form.read_again"))
	default:
		s := selectionOf(signage.Source{Origin: *o, Data: signage.Data{Table: last}})
		AskTopLine(b, s.topLine(), func(h signage.Heads) { *o = s.withTopLine(h) })
		AddRowChoices(b, last.Outline, r, setReading)
		addSelectionLists(b, last, o)
		AddColumnChoices(b, Corrected(last, r), r, builder.Setter(&o.Reading))
	}

	// Corrections may stop fitting when the file changes. This button drops them all, so that
	// everything is guessed again.
	if len(o.Columns) > 0 || !reflect.DeepEqual(o.Reading, signage.Reading{}) {
		b.Actions("table_actions", b.Button("table_guess", phrase.T("table.form.guess"), func() {
			o.Reading = signage.Reading{}
			o.Columns = nil
		}))
	}
}

// Corrected returns a source's last table with the editor's unsaved corrections, r, applied.
func Corrected(last signage.Grid, r signage.Reading) signage.Grid {
	next := last
	next.Reading = r
	next.Reading.Decimal = cmp.Or(r.Decimal, last.Reading.Decimal)
	next, _ = meaning.Reanalyse(last, next)
	return next
}

// addColumnList lets the editor tick as many columns as a screen shows, and stores their names in
// o.Columns. It is used when the sheet has more columns than a screen shows.
func addColumnList(b *builder.Builder, last signage.Grid, o *signage.Origin) {
	const maxColumns = signage.MaxWideColumns
	all := last.Outline.Headings
	header := meaning.Distinct(last.Header)

	isShown := func(name string) bool {
		if len(o.Columns) > 0 {
			return table.ColumnIndex(o.Columns, name) >= 0
		}
		// Nothing is chosen yet. All columns are shown if they fit, and otherwise those that the
		// last table had.
		return len(all) <= maxColumns || slices.ContainsFunc(header, func(heading string) bool {
			return heading == name || meaning.WithoutUnit(heading) == name
		})
	}

	toggle := func(name string) {
		// The clicked column is dropped if it was shown, and kept if it was not. The others stay as they are.
		next := slices.DeleteFunc(slices.Clone(all), func(other string) bool {
			if other == name {
				return isShown(other)
			}
			return !isShown(other)
		})
		if 0 < len(next) && len(next) <= maxColumns {
			o.Columns = next
		}
	}

	options := builder.Map(all, func(name string) builder.Option {
		return builder.Option{ID: "=" + name, Label: phrase.Literal(name), On: isShown(name), Choose: func() { toggle(name) }}
	})
	addShownColumns(b, options)
}

// addShownColumns adds the list of shown columns, with a hint that names their limit.
func addShownColumns(b *builder.Builder, options []builder.Option) {
	list := addMultiSelect(b, "table_columns", "editor.field.shown_columns", options)
	list.Hint = phrase.T("table.form.most_columns", "Most", strconv.Itoa(signage.MaxWideColumns))
}
