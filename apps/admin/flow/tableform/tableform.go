// Package tableform builds the controls that show what was guessed about a table, and let the editor
// correct each guess. The form of a content item and the page of a source both use them.
//
// A [signage.Outline] says where in a file the table was found, and a [signage.Reading] holds the
// editor's corrections. The package has no state: each control passes the corrected value to a
// callback.
package tableform

import (
	"cmp"
	"slices"
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// NoteText returns the text of a note that was made while a table was read, such as which rows were
// taken for sums.
func NoteText(n signage.Note) phrase.Text {
	if n.Count > 0 {
		return phrase.Plural(n.Key, n.Count, n.Pairs...)
	}
	return phrase.T(n.Key, n.Pairs...)
}

// AddSheetChoice adds a list of a workbook's sheets. Choosing one drops all corrections, since they
// were made for another sheet.
func AddSheetChoice(b *builder.Builder, o signage.Outline, r signage.Reading, set func(signage.Reading)) {
	if len(o.Sheets) > 1 {
		choose := func(name string) { set(signage.Reading{Sheet: name}) }
		b.Select("table_sheet", "table.field.sheet", builder.OneOf(cmp.Or(r.Sheet, o.Sheet), choose, phrase.Literal, o.Sheets...))
	}
}

// AddRowChoices adds two lists: one chooses the row of the headings, and the other brings back rows
// that were left out.
func AddRowChoices(b *builder.Builder, outline signage.Outline, r signage.Reading, set func(signage.Reading)) {
	if outline.HeadingRow == 0 { // the table has no outline; one without headings would have -1
		return
	}

	r.Sheet = cmp.Or(r.Sheet, outline.Sheet)                                   // row numbers hold only for this sheet
	starts := append(slices.Clone(outline.Starts), signage.SheetRow{Line: -1}) // -1 stands for "no headings"
	options := builder.Map(starts, func(row signage.SheetRow) builder.Option {
		return rowOption(row, row.Line == cmp.Or(r.HeadingRow, outline.HeadingRow), func() {
			// Other headings make another table, so the corrections that name its rows and columns
			// are dropped.
			set(signage.Reading{Sheet: r.Sheet, HeadingRow: row.Line, Decimal: r.Decimal, TopLine: r.TopLine})
		})
	})
	b.Select("table_headings", "table.field.headings", options).HalfWidth = len(outline.Aside) > 0

	if len(outline.Aside) > 0 {
		aside := builder.Map(outline.Aside, func(row signage.SheetRow) builder.Option {
			isLeftOut := !slices.Contains(r.Keep, row.Line)
			// A row that is left out has a tick. A click puts such a row into Keep, and takes any
			// other out of it.
			return rowOption(row, isLeftOut, func() {
				r.Keep = withMember(r.Keep, row.Line, isLeftOut)
				set(r)
			})
		})
		addMultiSelect(b, "table_aside", "table.field.aside", aside).HalfWidth = true
	}
}

func rowOption(row signage.SheetRow, on bool, choose func()) builder.Option {
	line := strconv.Itoa(row.Line)
	o := builder.Option{ID: "=" + line, Label: phrase.Literal(line + ": " + row.Text), On: on, Choose: choose}
	if row.Line < 0 {
		o.Label = phrase.T("table.form.no_headings")
	} else if row.Text == "" {
		o.Label = phrase.T("table.form.hidden_row", "Line", line)
	}
	return o
}

func addMultiSelect(b *builder.Builder, id, label string, options []builder.Option) *page.Block {
	block := b.Select(id, label, options)
	block.MultiSelect = true
	block.Empty = phrase.T("table.form.none")
	return block
}

// withMember returns a copy of a list with v at its end if has is true, and without v otherwise.
func withMember[T comparable](all []T, v T, has bool) (out []T) {
	for _, one := range all {
		if one != v {
			out = append(out, one)
		}
	}
	if has {
		return append(out, v)
	}
	return out
}
