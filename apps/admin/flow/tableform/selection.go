package tableform

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"okienko/internal/sheets/table"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/screen"
	"okienko/office/queue"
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

// AskAboutSelection asks whether to show the first few undecided columns and lines of a source.
// save is nil for a user who may not change the source, and who then gets a warning without
// buttons.
func AskAboutSelection(b *builder.Builder, source signage.Source, now queue.Moment, save func(signage.Origin)) {
	const maxQuestions = 3
	if undecided := UndecidedText(source); undecided.Empty() || save == nil {
		b.Warning(undecided)
		return
	}

	s := selectionOf(source)
	// The last line above the table may be its title, or the name of its first section. That is
	// asked first and alone, since a section's name becomes a row and so changes the list of lines.
	if line, asks := s.doubtfulLine(); asks {
		// Hiding is offered only if the doubtful text is the whole line, and not just the end of a
		// longer title.
		var hide []screen.Item
		if line.Text == s.topLine().Text {
			onHide := func() { save(s.withLines(table.Hidden, line.Text)) }
			hide = append(hide, b.Button("table_heads_nothing", phrase.T("table.selection.hide"), onHide))
		}

		AskTopLine(b, s.topLine(), func(h signage.Heads) {
			if !wasJustRead(source, now) {
				save(s.withTopLine(h))
			}
		}, hide...)
		return
	}

	// ask adds one question with the buttons Show and Hide. question is a catalogue key, and answer
	// returns the source's settings with texts shown or hidden.
	questionCount := 0
	ask := func(question string, answer func(table.Status, ...string) signage.Origin, texts ...string) {
		if len(texts) == 0 || questionCount == maxQuestions {
			return
		}
		questionCount++
		id := strconv.Itoa(questionCount)

		// After a click on "Show" the sheet is read again, and the next question moves under the
		// pointer. The second half of a double click would then publish a text that the editor has
		// not read. So the button is off until the sheet has been read, and ignores clicks for a
		// moment afterwards.
		show := b.Button("table_show_"+id, phrase.T("table.selection.show"), func() {
			if !wasJustRead(source, now) {
				save(answer(table.Shown, texts...))
			}
		})
		// Answered is the time of the last good fetch, or zero. Saving a decision empties Tries
		// until the next fetch.
		show.Off = source.Answered != 0 && len(source.Tries) == 0

		hide := b.Button("table_hide_"+id, phrase.T("table.selection.hide"), func() { save(answer(table.Hidden, texts...)) })
		b.Warning(phrase.T(question, "Names", strings.Join(texts, "; ")), show, hide)
	}

	ask("table.selection.ask_shown", s.withLines, s.unreviewed()...)
	for _, name := range s.columns.TextsWith(table.Waiting) {
		ask("table.selection.ask_column", s.withColumns, name)
	}
	for _, line := range s.lines.TextsWith(table.Waiting) {
		ask("table.selection.ask_line", s.withLines, line)
	}
}

// wasJustRead reports whether the sheet was read so recently that a click may be the second half of
// a double click.
func wasJustRead(source signage.Source, now queue.Moment) bool {
	const doubleClick = 500 * time.Millisecond
	return slices.ContainsFunc(source.Tries, func(try signage.Try) bool {
		return now.Since(try.At).Abs() < doubleClick
	})
}

// addSelectionLists adds the lists in which the editor can change any decision about a source's
// columns and lines. last is the most recently fetched table, and changes are written to o.
func addSelectionLists(b *builder.Builder, last signage.Grid, o *signage.Origin) {
	s := selectionOf(signage.Source{Origin: *o, Data: signage.Data{Table: last}})

	// The last minShown ticks cannot be removed: a table needs one column, but may do without lines.
	options := func(all table.Entries, minShown int, answer func(table.Status, ...string) signage.Origin) []builder.Option {
		return builder.Map(all, func(e table.Entry) builder.Option {
			return builder.Option{
				ID:    "=" + e.Text,
				Label: phrase.Literal(table.CleanCell(e.Text)),
				On:    e.Status == table.Shown,
				Choose: func() {
					if e.Status != table.Shown {
						*o = answer(table.Shown, e.Text)
					} else if len(all.TextsWith(table.Shown)) > minShown {
						*o = answer(table.Hidden, e.Text)
					}
				},
			}
		})
	}

	if len(s.columns) > signage.MaxWideColumns {
		addColumnList(b, last, o)
	} else {
		addShownColumns(b, options(s.columns, 1, s.withColumns))
	}
	if len(s.lines) > 0 {
		addMultiSelect(b, "table_lines", "table.field.lines", options(s.lines, 0, s.withLines))
	}
}
