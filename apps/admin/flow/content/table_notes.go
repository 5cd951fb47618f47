package content

import (
	"slices"
	"strings"

	"okienko/apps/admin/flow/tableform"
	"okienko/internal/sheets/table"
	"okienko/internal/sheets/table/meaning"
	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// Reading a table involves guesses, and some of a file may not fit on a slide. The form says so
// below the table's shape. What may be wrong is a warning, and the rest is small print. The notes
// come from package table, which reads files, and from package meaning, which interprets cells.

// tableRemarks is what the form says about the edited item's table.
type tableRemarks struct{ warnings, smallPrint []phrase.Text }

// tableRemarks returns the remarks on the table g. asked is the question that the form has put about
// its chart, which is not repeated.
func (it editedItem) tableRemarks(g signage.Grid, asked meaning.Question) (r tableRemarks) {
	w := it.buffer
	_, ofCells := meaning.Reanalyse(g, g) // only for the notes on the table as it is now
	for _, n := range slices.Concat(w.file.found.SheetNotes, it.omittedLineNotes(), ofCells) {
		if asked.Repeats(n) || isNeedless(n, g, w.Edition.Content.Kind) {
			continue
		}
		if table.IsRoutineNote(n) {
			r.smallPrint = append(r.smallPrint, tableform.NoteText(n))
		} else {
			r.warnings = append(r.warnings, tableform.NoteText(n))
		}
	}

	if g.Omitted.Rows != "" {
		r.warnings = append(r.warnings, phrase.T(table.NoteLong, "Names", g.Omitted.Rows))
	}

	// Columns that the user has only unticked deserve no warning.
	if missing := missingColumns(g, w.HiddenColumns); len(missing) > 0 {
		text := phrase.T(table.NoteSpare, "Names", it.office.joinFew(missing))
		if len(g.Omitted.Columns) > 0 || w.file.replaces {
			r.warnings = append(r.warnings, text)
		} else {
			r.smallPrint = append(r.smallPrint, text)
		}
	}

	if it.isEditedByHand() {
		r.smallPrint = append(r.smallPrint, phrase.T("table.form.by_hand"))
	}
	return r
}

// isNeedless reports whether a note is left out. tableRemarks has its own words for missing columns
// and rows, and cells that are no numbers matter only to a chart.
func isNeedless(n signage.Note, g signage.Grid, kind signage.Kind) bool {
	switch n.Key {
	case table.NoteSpare:
		return true
	case table.NoteLong:
		return g.Omitted.Rows != ""
	case meaning.NoteUnread:
		return kind != signage.Chart
	}
	return false
}

// missingColumns names the columns that are not shown: those that the table records as omitted, and
// those that are hidden in the editor.
func missingColumns(g signage.Grid, hidden []table.Column) []string {
	names := slices.Clone(g.Omitted.Columns)
	for _, c := range hidden {
		if !slices.Contains(names, c.Name) {
			names = append(names, c.Name)
		}
	}
	return names
}

// omittedLineNotes returns notes about the file's title and lines that are not on the slide,
// because the item has its own.
func (it editedItem) omittedLineNotes() (notes []signage.Note) {
	c, file := it.buffer.Edition.Content, it.buffer.file
	note := func(key, lines string) {
		if unsaid := c.Unsaid(lines, c.Main()); len(unsaid) > 0 {
			notes = append(notes, signage.Note{Key: key, Pairs: []string{"Names", strings.Join(unsaid, "; ")}})
		}
	}
	if !file.replaces { // otherwise titleOffer speaks of the title
		note(table.NoteAside, file.found.Title)
	}
	note(table.NoteLines, file.untaken)
	return notes
}

// titleOffer offers the title of a file that has replaced the item's table.
func (pb *tableControls) titleOffer() {
	c := &pb.editor.buffer.Edition.Content
	title := pb.editor.buffer.file.found.Title
	if pb.editor.buffer.file.replaces && len(c.Unsaid(title, c.Main())) > 0 {
		pb.Warning(phrase.T("table.form.other_title", "Title", title), pb.Button("table_title", phrase.T("table.form.take_title"), func() {
			*pb.editor.mainText(&c.Title) = title
			delete(pb.editor.buffer.Typed, "title")
			pb.editor.markChanged()
		}))
	}
}
