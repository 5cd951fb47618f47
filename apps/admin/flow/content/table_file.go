package content

import (
	"cmp"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"okienko/internal/sheets/table"
	"okienko/internal/sheets/table/meaning"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// A table usually comes from a spreadsheet, as a file or as pasted cells. The workbook stays in
// memory, so that the user can have it read in another way, such as from another sheet. The lines
// around the cells become the item's title, text and footnote, unless the user has written those.

// tableFile is where the edited item's table came from. It is never stored, since other sheets may
// be confidential.
type tableFile struct {
	book  table.Workbook
	found table.Table

	pastedLines string // see ImportedFile

	untaken  string // the file's lines that did not replace a text of the item's own
	replaces bool   // the item had a table before
	ownText  bool   // the item's text, even an empty one, is the user's choice for an earlier table
}

// read finds the table in the file.
func (f tableFile) read(r signage.Reading) (table.Table, error) {
	found, err := f.book.Table(nil, r)
	if f.pastedLines != "" {
		found.Text = headingAndText(found, f.pastedLines)
		found.Title = ""
	}
	return found, err
}

// cutMarks matches the punctuation that package table drops where it cuts a title, such as ", ".
var cutMarks = regexp.MustCompile(`^[,;:.\s]*`)

// headingAndText returns a pasted table's title and text as one text. Package table cuts a long title
// in two, with "…" on both sides of the cut, so that is undone with the help of the pasted lines.
func headingAndText(found table.Table, pasted string) string {
	beginning, isCut := strings.CutSuffix(found.Title, "…")
	rest, continues := strings.CutPrefix(found.Text, "…")
	if !isCut || !continues {
		return strings.TrimSpace(found.Title + "\n" + found.Text)
	}

	_, afterCut, _ := strings.Cut(pasted, beginning)
	gap := strings.ReplaceAll(cutMarks.FindString(afterCut), "\n", " ")
	return beginning + cmp.Or(gap, " ") + rest
}

// takeTable reads a file's table into the edited item. had is the table that it replaces, whose
// shape and choice of columns stay.
func (te *tableEditor) takeTable(f ImportedFile, had signage.Grid) {
	before := te.editor.buffer.file.found
	replaces := len(had.Rows) > 0
	// If the replaced table has no file in memory, as in a saved item, its text counts as the
	// user's own.
	ownText := replaces && (te.editor.buffer.file.ownText || len(before.Grid.Rows) == 0)

	te.editor.buffer.HiddenColumns = nil
	te.editor.buffer.file = tableFile{book: f.Book, pastedLines: f.pastedLines, replaces: replaces, ownText: ownText}
	if len(f.Book) > 0 {
		// The earlier file's lines are kept, so that readTable can tell them from the user's own words.
		te.editor.buffer.file.found = table.Table{Title: before.Title, Text: before.Text, Below: before.Below}
		te.readTable(signage.Reading{TopLine: had.Reading.TopLine}, !replaces /* suggest */, had)
	}
}

// rereadTable reads the file in another way. A shape that was only suggested is suggested anew.
func (te *tableEditor) rereadTable(r signage.Reading) {
	c := &te.editor.buffer.Edition.Content
	kind, shape := meaning.BestShape(te.editor.buffer.file.found.Grid)
	var had signage.Grid
	// The choice of columns stays only while the sheet and the row of headings are the same.
	if read := te.editor.buffer.file.found.Grid; r.Sheet == read.Outline.Sheet && r.HeadingRow == read.Reading.HeadingRow {
		had = te.grid()
	}
	wasSuggested := c.Kind == kind && c.Shape == shape
	te.readTable(r, wasSuggested, had)
}

// readTable fills the edited item from its file. If suggest is true, the table also chooses the
// item's kind and shape. had is an earlier table, whose choice of columns stays.
func (te *tableEditor) readTable(r signage.Reading, suggest bool, had signage.Grid) {
	w, c := te.editor.buffer, &te.editor.buffer.Edition.Content
	r.Level = te.office.level
	found, err := w.file.read(r)
	if err != nil {
		te.route.nav.Warn(phrase.T("table.form.no_table"))
		return
	}

	// The title follows the file only while it is still the previous reading's title, and the user
	// has not typed in it.
	if _, typed := w.Typed["title"]; !typed && c.MainTitle() == w.file.found.Title {
		*te.editor.mainText(&c.Title) = found.Title
	}
	w.takeLines(found)
	if slices.Equal(found.Grid.Header, had.Header) { // the user has kept these headings before
		found.HasAmbiguousHeadings = false
	}

	w.file.found = found
	w.HiddenColumns = found.Spare
	c.Data.Table = cloneCells(found.Grid)
	c.Data.Table.Outline = signage.Outline{}

	if suggest {
		kind, shape := meaning.BestShape(found.Grid)
		hadSpecialShape := c.Shape == signage.Progress || c.Shape == signage.League
		// Bars means that no special shape was recognised. That only ends a special one, and leaves
		// any other choice alone.
		if shape != signage.Bars || hadSpecialShape {
			c.Kind, c.Shape = kind, shape
		}
	}

	te.keepColumns(had)
	te.dropUnfitShape()
	if c.Shape == signage.League {
		c.Highlight = cmp.Or(c.Highlight, meaning.HomeTeam(found.Grid, te.office.plan.Name.Main()))
	}
	te.editor.markChanged()
}

// takeLines makes the lines around a table the edited item's text and footnote, unless those are
// the user's own.
func (w *EditBuffer) takeLines(found table.Table) {
	c := &w.Edition.Content
	w.file.untaken = ""

	// take replaces the text in *own with the file's lines, if it still equals earlier, the lines
	// of the previous reading. Otherwise the lines are noted in untaken, so that the form can say
	// that they are not on the slide.
	take := func(id string, own *string, earlier, lines string) {
		if _, typed := w.Typed[id]; typed || w.file.ownText || *own != earlier {
			w.file.untaken += lines + "\n"
		} else {
			*own = lines
		}
	}

	earlierText, earlierFootnote := w.file.found.Texts()
	text, footnote := found.Texts()
	take("text", c.Text.At(c.Main()), earlierText, text)
	take("footnote", c.Footnote.At(c.Main()), earlierFootnote, footnote)
}

// keepColumns shows and charts the columns that the user chose for an earlier edition of the edited
// item's table.
func (te *tableEditor) keepColumns(had signage.Grid) {
	all := te.allColumns()

	// kept says of each column whether the earlier table showed it. It is nil if the file holds a
	// different table, whose columns are then left as they are.
	kept := table.Successors(builder.Map(all, func(c column) string { return c.Name }), had.Header)
	if kept == nil {
		return
	}

	// The kept columns are shown as far as there is room. omitted names those that did not fit, and
	// those that the earlier table had already omitted.
	room := signage.MaxWideColumns
	var omitted []string
	for i, c := range all {
		all[i].shown = kept[i] && room > 0
		if all[i].shown {
			room--
		} else if kept[i] || slices.Contains(had.Omitted.Columns, c.Name) {
			omitted = append(omitted, c.Name)
		}
	}

	te.setColumns(all)
	te.editGrid(func(g *signage.Grid) {
		g.Omitted.Columns = omitted
		g.Reading.Labels = had.Reading.Labels
		g.Reading.Series = table.Renamed(had.Reading.Series, g.Header)
	})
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

// omittedLineNotes returns notes about the file's title and lines that are not on the slide,
// because the item has its own.
func (te *tableEditor) omittedLineNotes() (notes []signage.Note) {
	c, file := te.editor.buffer.Edition.Content, te.editor.buffer.file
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

// isEditedByHand reports whether the table differs from its file, so that reading the file again
// would lose changes.
func (te *tableEditor) isEditedByHand() bool {
	g, read := te.grid(), te.editor.buffer.file.found.Grid
	if len(read.Rows) == 0 {
		return false
	}
	return !reflect.DeepEqual(g.Rows, read.Rows) || !slices.Equal(g.Header, read.Header)
}
