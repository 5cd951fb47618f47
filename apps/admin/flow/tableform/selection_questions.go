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

// A source is a spreadsheet that the office fetches again and again. Its new columns, and new lines of
// text around its table, stay off the screens until an editor agrees to them. This file asks the editor.
// An answer is saved as the source's settings, a signage.Origin.

// selectionQuestion asks whether some texts of a sheet may be shown.
type selectionQuestion struct {
	key    string // of its text in the catalogue
	texts  []string
	answer func(table.Status, ...string) signage.Origin // returns the settings with texts shown or hidden
}

// questions returns the questions that are open, apart from the one about the top line.
func (s selection) questions() (all []selectionQuestion) {
	if lines := s.unreviewed(); len(lines) > 0 {
		all = append(all, selectionQuestion{"table.selection.ask_shown", lines, s.withLines})
	}
	for _, name := range s.columns.TextsWith(table.Waiting) {
		all = append(all, selectionQuestion{"table.selection.ask_column", []string{name}, s.withColumns})
	}
	for _, line := range s.lines.TextsWith(table.Waiting) {
		all = append(all, selectionQuestion{"table.selection.ask_line", []string{line}, s.withLines})
	}
	return all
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

	// The last line above the table may be its title, or the name of its first section. That is
	// asked first and alone, since a section's name becomes a row and so changes the list of lines.
	s := selectionOf(source)
	if line, asks := s.doubtfulLine(); asks {
		s.askAboutTopLine(b, line, now, save)
		return
	}

	questions := s.questions()
	for i, q := range questions[:min(len(questions), maxQuestions)] {
		s.ask(b, strconv.Itoa(i+1), q, now, save)
	}
}

// askAboutTopLine asks what the last line above the table heads. line is the entry that ends in it.
func (s selection) askAboutTopLine(b *builder.Builder, line table.Entry, now queue.Moment, save func(signage.Origin)) {
	// Hiding is offered only if the doubtful text is the whole entry, and not just the end of a longer title.
	var hide []screen.Item
	if line.Text == s.topLine().Text {
		onHide := func() { save(s.withLines(table.Hidden, line.Text)) }
		hide = append(hide, b.Button("table_heads_nothing", phrase.T("table.selection.hide"), onHide))
	}

	onAnswer := func(h signage.Heads) {
		if !wasJustRead(s.source, now) {
			save(s.withTopLine(h))
		}
	}
	AskTopLine(b, s.topLine(), onAnswer, hide...)
}

// ask adds one question with the buttons Show and Hide, whose IDs end in id.
//
// After a click on Show the sheet is read again, and the next question moves under the pointer. The
// second half of a double click would then publish a text that the editor has not read. So that button
// is off until the sheet has been read, and ignores clicks for a moment afterwards.
func (s selection) ask(b *builder.Builder, id string, q selectionQuestion, now queue.Moment, save func(signage.Origin)) {
	show := b.Button("table_show_"+id, phrase.T("table.selection.show"), func() {
		if !wasJustRead(s.source, now) {
			save(q.answer(table.Shown, q.texts...))
		}
	})

	// Answered is the time of the last good fetch, or zero. Saving a decision empties Tries until the next fetch.
	show.Off = s.source.Answered != 0 && len(s.source.Tries) == 0

	hide := b.Button("table_hide_"+id, phrase.T("table.selection.hide"), func() { save(q.answer(table.Hidden, q.texts...)) })
	b.Warning(phrase.T(q.key, "Names", strings.Join(q.texts, "; ")), show, hide)
}

// wasJustRead reports whether the sheet was read so recently that a click may be the second half of
// a double click.
func wasJustRead(source signage.Source, now queue.Moment) bool {
	const doubleClick = 500 * time.Millisecond
	return slices.ContainsFunc(source.Tries, func(try signage.Try) bool {
		return now.Since(try.At).Abs() < doubleClick
	})
}
