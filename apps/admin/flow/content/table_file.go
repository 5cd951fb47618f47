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

// isEditedByHand reports whether the table differs from its file, so that reading the file again
// would lose changes.
func (it editedItem) isEditedByHand() bool {
	g, read := it.grid(), it.buffer.file.found.Grid
	if len(read.Rows) == 0 {
		return false
	}
	return !reflect.DeepEqual(g.Rows, read.Rows) || !slices.Equal(g.Header, read.Header)
}

// takeTable reads a file's table into the edited item. had is the table that it replaces, whose
// shape and choice of columns stay. For any other file, it only forgets the earlier table's file.
func (it editedItem) takeTable(f ImportedFile, had signage.Grid) {
	w, earlier := it.buffer, it.buffer.file
	replaces := len(had.Rows) > 0

	// If the replaced table has no file in memory, as in a saved item, its text counts as the
	// user's own.
	ownText := replaces && (earlier.ownText || len(earlier.found.Grid.Rows) == 0)
	w.HiddenColumns = nil
	w.file = tableFile{book: f.Book, pastedLines: f.pastedLines, replaces: replaces, ownText: ownText}
	if len(f.Book) == 0 {
		return
	}

	// The earlier file's lines are kept, so that takeLines can tell them from the user's own words.
	w.file.found = table.Table{Title: earlier.found.Title, Text: earlier.found.Text, Below: earlier.found.Below}
	it.readTable(signage.Reading{TopLine: had.Reading.TopLine}, !replaces /* suggestsShape */, had)
}

// rereadTable reads the file in another way. A shape that was only suggested is suggested anew.
func (it editedItem) rereadTable(r signage.Reading) (problem phrase.Text) {
	c, read := &it.buffer.Edition.Content, it.buffer.file.found.Grid
	kind, shape := meaning.BestShape(read)
	wasSuggested := c.Kind == kind && c.Shape == shape

	// The choice of columns stays only while the sheet and the row of headings are the same.
	var had signage.Grid
	if r.Sheet == read.Outline.Sheet && r.HeadingRow == read.Reading.HeadingRow {
		had = it.grid()
	}
	return it.readTable(r, wasSuggested, had)
}

// readTable fills the edited item from its file, or returns why it cannot. had is an earlier table,
// whose choice of columns stays.
func (it editedItem) readTable(r signage.Reading, suggestsShape bool, had signage.Grid) (problem phrase.Text) {
	w, c := it.buffer, &it.buffer.Edition.Content
	r.Level = it.office.level
	found, err := w.file.read(r)
	if err != nil {
		return phrase.T("table.form.no_table")
	}
	if slices.Equal(found.Grid.Header, had.Header) { // the user has kept these headings before
		found.HasAmbiguousHeadings = false
	}

	w.file.untaken = w.takeLines(w.file.found, found)
	w.file.found = found
	w.HiddenColumns = found.Spare
	c.Data.Table = cloneCells(found.Grid)
	c.Data.Table.Outline = signage.Outline{}
	it.keepColumns(had)

	if suggestsShape {
		suggestShape(c, found.Grid)
	}
	it.dropUnfitShape()
	if c.Shape == signage.League {
		c.Highlight = cmp.Or(c.Highlight, meaning.HomeTeam(found.Grid, it.office.plan.Name.Main()))
	}
	return phrase.Text{}
}

// takeLines makes the lines around a table the item's title, text and footnote. Each of these follows
// the file only while it is as the earlier reading has left it, and the user has not typed in it.
// takeLines returns the lines for the text and the footnote that it has not taken.
func (w *EditBuffer) takeLines(earlier, found table.Table) (untaken string) {
	c := &w.Edition.Content
	if _, isTyped := w.Typed["title"]; !isTyped && c.MainTitle() == earlier.Title {
		*c.Title.At(c.Main()) = found.Title
	}

	take := func(id string, field *string, earlierLines, lines string) {
		if _, isTyped := w.Typed[id]; isTyped || w.file.ownText || *field != earlierLines {
			untaken += lines + "\n"
		} else {
			*field = lines
		}
	}
	earlierText, earlierFootnote := earlier.Texts()
	text, footnote := found.Texts()
	take("text", c.Text.At(c.Main()), earlierText, text)
	take("footnote", c.Footnote.At(c.Main()), earlierFootnote, footnote)
	return untaken
}
