package content

import (
	"slices"

	"okienko/apps/admin/flow/listtext"
	"okienko/apps/admin/flow/tableform"
	"okienko/internal/text/phrase"
)

// The first row of a table may be its headings or already data. If that cannot be told from the
// cells, the editor asks before the table is published.

// isFirstRowAmbiguous reports whether the user has yet to say if the first row of a typed or
// imported table is its headings. A stored table is never ambiguous.
func (w *EditBuffer) isFirstRowAmbiguous() bool {
	c := &w.Edition.Content
	isOwnTable := listBox{work: w}.id() == tableLines && c.Source == "" && len(c.Data.Table.Rows) > 0
	if !isOwnTable {
		return false
	}
	return w.isFileFirstRowAmbiguous() || listtext.IsFirstRowAmbiguous(w.Typed[tableLines].Text)
}

// isFileFirstRowAmbiguous is the same question for a table from a file. It is false once the user
// has typed other headings.
func (w *EditBuffer) isFileFirstRowAmbiguous() bool {
	found := w.file.found
	isFromFile := func(heading string) bool { return slices.Contains(found.Grid.Header, heading) }
	return found.HasAmbiguousHeadings && slices.ContainsFunc(w.Edition.Content.Data.Table.Header, isFromFile)
}

func (pb *tableControls) firstRowQuestion() {
	if pb.editor.buffer.isFirstRowAmbiguous() {
		tableform.AskFirstRow(pb.Builder, pb.editor.grid().Header, pb.onFirstRowAnswer)
	}
}

func (pb *tableControls) onFirstRowAnswer(areHeadings bool) {
	w := pb.editor.buffer
	if w.hasRejectedRows() {
		pb.route.nav.Warn(phrase.T("editor.line_mend"))
		return
	}

	g := pb.editor.grid()
	canReread := w.isFileFirstRowAmbiguous() && !pb.editor.isEditedByHand()
	w.file.found.HasAmbiguousHeadings = false
	if canReread && !areHeadings {
		r := w.file.found.Grid.Reading
		r.Sheet = w.file.found.Grid.Outline.Sheet
		r.HeadingRow = -1 // none
		pb.reread(r)
		return
	}

	if !areHeadings {
		g.Rows = slices.Concat([][]string{g.Header}, g.Rows)
		g.Header = make([]string, len(g.Header))
	}
	if !canReread { // a table that is written out is unambiguous, so the box's text records the answer
		pb.editor.listBox().set(listtext.WriteTable(g))
	}
	pb.editor.markChanged()
}
