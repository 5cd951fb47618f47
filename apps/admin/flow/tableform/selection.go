package tableform

import (
	"slices"

	"okienko/internal/sheets/table"
	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// A source is a spreadsheet that the office fetches again and again. Somebody may add a private
// column or remark to it, so new columns and new lines of text around its table stay off the
// screens until an editor agrees to them.

// A selection is a source with the columns and lines that its sheet last had. Each of them is
// shown, hidden, or waiting for the editor's decision.
type selection struct {
	source         signage.Source
	columns, lines table.Entries
}

func selectionOf(s signage.Source) selection {
	g := s.Data.Table
	selected := s.Selected()
	lines := g.Outline.Lines

	// Older releases did not list the lines in the outline. Of a table that they read, only the
	// shown lines are known.
	if len(lines) == 0 {
		lines = g.CaptionLines()
	}

	return selection{
		source:  s,
		columns: table.ColumnsOf(g.Outline.Headings, s.Columns, selected.Columns),
		lines:   table.LinesOf(lines, selected.Lines),
	}
}

// withColumns returns the source's settings (its Origin) with the named columns shown or hidden.
func (s selection) withColumns(status table.Status, names ...string) signage.Origin {
	o := s.source.Origin
	selected := s.source.Selected()
	selected.Columns = s.columns.WithStatus(selected.Columns, status, names...)
	o.Selection = &selected

	// A column that o.Columns names is always shown, so a hidden one has to leave that list too.
	if status == table.Hidden {
		o.Columns = slices.DeleteFunc(slices.Clone(o.Columns), func(name string) bool {
			return table.ColumnIndex(names, name) >= 0
		})
	}
	return o
}

// withLines is withColumns for lines.
func (s selection) withLines(status table.Status, lines ...string) signage.Origin {
	o := s.source.Origin
	selected := s.source.Selected()
	selected.Lines = s.lines.WithStatus(selected.Lines, status, lines...)

	// The source stays Unreviewed until the editor has decided on every line that is shown without
	// consent.
	selected.Unreviewed = slices.ContainsFunc(s.unreviewed(), func(line string) bool { return !slices.Contains(lines, line) })
	o.Selection = &selected
	return o
}

// unreviewed returns the lines that are on the screens only because an older release showed them
// without asking.
func (s selection) unreviewed() []string {
	if s.source.Selected().Unreviewed {
		return s.lines.TextsWith(table.Shown)
	}
	return nil
}

// UndecidedText describes what an editor has yet to decide about a source. It is empty if there is
// nothing to decide.
func UndecidedText(source signage.Source) phrase.Text {
	s := selectionOf(source)
	_, isDoubtful := s.doubtfulLine()
	waitingColumns := len(s.columns.TextsWith(table.Waiting))
	waitingLines := len(s.lines.TextsWith(table.Waiting))

	switch {
	case waitingColumns > 0 && len(source.Data.Table.Rows) == 0: // the whole table waits for a column
		return phrase.T("table.selection.withheld", "Name", source.Name)
	case isDoubtful:
		return phrase.T("topline.undecided", "Name", source.Name)
	case waitingColumns+waitingLines > 0:
		return phrase.T("table.selection.waiting", "Name", source.Name)
	case len(s.unreviewed()) > 0:
		return phrase.T("table.selection.unreviewed", "Name", source.Name)
	}
	return phrase.Text{}
}
