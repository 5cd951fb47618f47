package tableform

import (
	"cmp"
	"reflect"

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
