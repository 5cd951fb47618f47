package content

import (
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
)

// The rows of a programme of events, or of a table, are typed as lines in one box. This file adds the
// box to the form and handles its input. A [listBox] converts between its text and the edited item.

// linesField adds the box.
func (pb *rowPages) linesField() {
	box := pb.editor.listBox()
	id := box.id()
	b := page.Block{
		Kind:      page.Field,
		ID:        id,
		Text:      phrase.T("editor.field." + id),
		Value:     box.text(),
		Hint:      phrase.T("lines.table_hint"),
		Form:      true,
		Multiline: true,
	}
	if id == eventLines {
		b.Hint = phrase.T("lines.events_hint")
	}
	if id != pb.route.editedField { // an unfinished line is no mistake while it is typed
		b.Error = pb.editor.buffer.Typed[id].Error
	}
	pb.Add(b)
	pb.On(id, func(t page.Typed) { pb.onLinesTyped(id, b.Value, t.Text) })

	if all := pb.editor.buffer.Edition.Content.Data.Events; len(all) > 1 { // shows which years were understood
		first := pb.office.dateOf(all[0].From)
		last := pb.office.dateOf(all[len(all)-1].From)
		pb.SmallPrint(phrase.T("lines.span", "First", pb.office.dayInFull(first), "Last", pb.office.dayInFull(last)))
	}
}

// onLinesTyped handles the box's new text, which may have been pasted. A mail's headers and quoted
// lines are left out of it, and the form then offers to bring them back.
func (pb *rowPages) onLinesTyped(id, before, whole string) {
	text, isCut := pb.editor.buffer.mailCut.withoutNewMailLines(before, whole)

	// Cells that are pasted into an empty table are read as a file is, since they may have merged
	// headings and footnotes.
	outcome := pasteRefused
	if id == tableLines && strings.TrimSpace(before) == "" && isCells(text) {
		outcome = pb.importer.pasteCells(text)
	}

	if outcome == pasteRefused {
		pb.editor.listBox().set(text)
		pb.editor.markChanged()
		pb.route.editedField = id
		if strings.Count(text, "\n") > strings.Count(before, "\n") { // a line is finished, so its error is shown
			pb.route.editedField = ""
		}
	}
	if isCut {
		pb.editor.recordMailCut(id, whole)
	}
}
