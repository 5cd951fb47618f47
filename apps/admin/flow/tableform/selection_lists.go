package tableform

import (
	"slices"
	"strconv"

	"okienko/internal/sheets/table"
	"okienko/internal/sheets/table/meaning"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// In the form of a source, the editor ticks which of a spreadsheet's columns, and which lines of text
// around its table, appear on the screens. This file has those two lists. last is the most recently
// fetched table, and a tick is written into the source's settings, o.

// addSelectionLists adds the lists of a source's columns and lines.
func addSelectionLists(b *builder.Builder, last signage.Grid, o *signage.Origin) {
	s := selectionOf(signage.Source{Origin: *o, Data: signage.Data{Table: last}})
	if len(s.columns) > signage.MaxWideColumns {
		addShownColumns(b, wideSheetOptions(last, o))
	} else {
		const minColumns = 1
		addShownColumns(b, entryOptions(s.columns, minColumns, s.withColumns, o))
	}

	if len(s.lines) > 0 {
		const minLines = 0
		addMultiSelect(b, "table_lines", "table.field.lines", entryOptions(s.lines, minLines, s.withLines, o))
	}
}

// entryOptions returns an option for each column or line. with returns the settings with one of them
// shown or hidden. The last minShown ticks cannot be removed.
func entryOptions(all table.Entries, minShown int, with func(table.Status, ...string) signage.Origin, o *signage.Origin) (options []builder.Option) {
	mayHide := len(all.TextsWith(table.Shown)) > minShown
	for _, e := range all {
		isShown := e.Status == table.Shown
		toggle := func() {
			if !isShown {
				*o = with(table.Shown, e.Text)
			} else if mayHide {
				*o = with(table.Hidden, e.Text)
			}
		}
		options = append(options, builder.Option{ID: "=" + e.Text, Label: phrase.Literal(table.CleanCell(e.Text)), On: isShown, Choose: toggle})
	}
	return options
}

// wideSheetOptions returns the options for a sheet with more columns than a screen shows. The editor
// ticks as many as fit, and their names are stored in o.Columns.
func wideSheetOptions(last signage.Grid, o *signage.Origin) (options []builder.Option) {
	all := last.Outline.Headings
	shown := shownColumns(last, o.Columns)
	for _, name := range all {
		isShown := slices.Contains(shown, name)
		toggle := func() {
			ticked := withMember(shown, name, !isShown)
			next := slices.DeleteFunc(slices.Clone(all), func(other string) bool { return !slices.Contains(ticked, other) })
			if 0 < len(next) && len(next) <= signage.MaxWideColumns {
				o.Columns = next // in the sheet's order
			}
		}
		options = append(options, builder.Option{ID: "=" + name, Label: phrase.Literal(name), On: isShown, Choose: toggle})
	}
	return options
}

// shownColumns returns the headings of the columns that the screens show: the chosen ones, or else all
// if they fit, or else those that the last table had.
func shownColumns(last signage.Grid, chosen []string) []string {
	all := slices.Clone(last.Outline.Headings)
	if len(chosen) > 0 {
		return slices.DeleteFunc(all, func(name string) bool { return table.ColumnIndex(chosen, name) < 0 })
	}
	if len(all) <= signage.MaxWideColumns {
		return all
	}

	header := meaning.Distinct(last.Header)
	had := append(builder.Map(header, meaning.WithoutUnit), header...)
	return slices.DeleteFunc(all, func(name string) bool { return !slices.Contains(had, name) })
}

// addShownColumns adds the list of shown columns, with a hint that names their limit.
func addShownColumns(b *builder.Builder, options []builder.Option) {
	list := addMultiSelect(b, "table_columns", "editor.field.shown_columns", options)
	list.Hint = phrase.T("table.form.most_columns", "Most", strconv.Itoa(signage.MaxWideColumns))
}
