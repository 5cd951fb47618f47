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

// A source is a spreadsheet that the office fetches again and again. In its form, the editor ticks
// which of its columns, and which lines of text around its table, appear on the screens. This file has
// those two lists.
//
// Each list is first made as data: a [tick] holds the source's settings as they would be after a click.
// The settings store a choice of columns in two ways. Usually their Selection says of each column
// whether it is shown. If the sheet has more columns than fit on a screen, their Columns name the few
// that are.

// tick is a column or a line in a list.
type tick struct {
	name    string // as in the sheet
	label   string
	isShown bool

	// toggled returns the source's settings with this tick reversed. It is nil if the tick must stay.
	toggled func() signage.Origin
}

// addSelectionLists adds the lists of a source's columns and lines. last is the most recently fetched
// table, and a click is written into settings.
func addSelectionLists(b *builder.Builder, last signage.Grid, settings *signage.Origin) {
	s := selectionOf(signage.Source{Origin: *settings, Data: signage.Data{Table: last}})
	if len(s.columns) > signage.MaxWideColumns {
		addShownColumns(b, tickOptions(wideSheetTicks(last, *settings), settings))
	} else {
		addShownColumns(b, tickOptions(s.columnTicks(), settings))
	}

	if len(s.lines) > 0 {
		addMultiSelect(b, "table_lines", "table.field.lines", tickOptions(s.lineTicks(), settings))
	}
}

// tickOptions returns the options of a list, which write into settings.
func tickOptions(ticks []tick, settings *signage.Origin) (options []builder.Option) {
	for _, t := range ticks {
		click := func() {
			if t.toggled != nil {
				*settings = t.toggled()
			}
		}
		options = append(options, builder.Option{ID: "=" + t.name, Label: phrase.Literal(t.label), On: t.isShown, Choose: click})
	}
	return options
}

// columnTicks returns the ticks of a sheet whose columns all fit. The last shown column must stay.
func (s selection) columnTicks() (ticks []tick) {
	isOneShown := len(s.columns.TextsWith(table.Shown)) == 1
	for _, column := range s.columns {
		t := tick{name: column.Text, label: table.CleanCell(column.Text), isShown: column.Status == table.Shown}
		if mustStay := t.isShown && isOneShown; !mustStay {
			t.toggled = func() signage.Origin { return s.withColumns(reversed(column.Status), column.Text) }
		}
		ticks = append(ticks, t)
	}
	return ticks
}

func (s selection) lineTicks() (ticks []tick) {
	for _, line := range s.lines {
		t := tick{name: line.Text, label: table.CleanCell(line.Text), isShown: line.Status == table.Shown}
		t.toggled = func() signage.Origin { return s.withLines(reversed(line.Status), line.Text) }
		ticks = append(ticks, t)
	}
	return ticks
}

// reversed returns the status after a click. A column or line that waits for a decision becomes shown.
func reversed(status table.Status) table.Status {
	if status == table.Shown {
		return table.Hidden
	}
	return table.Shown
}

// wideSheetTicks returns the ticks of a sheet with more columns than fit. At least one column is
// shown, and at most MaxWideColumns.
func wideSheetTicks(last signage.Grid, settings signage.Origin) (ticks []tick) {
	all := last.Outline.Headings
	shown := shownColumns(last, settings.Columns)
	for _, name := range all {
		t := tick{name: name, label: name, isShown: slices.Contains(shown, name)}

		ticked := withMember(shown, name, !t.isShown)
		next := settings
		next.Columns = inOrderOf(all, ticked)
		if 0 < len(next.Columns) && len(next.Columns) <= signage.MaxWideColumns {
			t.toggled = func() signage.Origin { return next }
		}
		ticks = append(ticks, t)
	}
	return ticks
}

// inOrderOf returns those of all that are among some.
func inOrderOf(all, some []string) []string {
	return slices.DeleteFunc(slices.Clone(all), func(name string) bool { return !slices.Contains(some, name) })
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

	// The table's header may have a unit, such as "(zł)", that the sheet's heading lacks.
	header := meaning.Distinct(last.Header)
	return inOrderOf(all, append(builder.Map(header, meaning.WithoutUnit), header...))
}

// addShownColumns adds the list of shown columns, with a hint that names their limit.
func addShownColumns(b *builder.Builder, options []builder.Option) {
	list := addMultiSelect(b, "table_columns", "editor.field.shown_columns", options)
	list.Hint = phrase.T("table.form.most_columns", "Most", strconv.Itoa(signage.MaxWideColumns))
}
