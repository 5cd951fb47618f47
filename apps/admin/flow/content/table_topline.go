package content

import (
	"cmp"
	"slices"
	"strings"

	"okienko/internal/sheets/table/meaning"
	"okienko/office/signage"
)

// A single line above an imported table is ambiguous. For example, "Ground floor" is above a list
// of rooms that later has a section "First floor". The line may head the whole table, or only its
// first section. The editor asks, and moves the line between the item's text and the table's first
// row.

// isSectionName reports whether a row of several cells has text in only one of them.
func isSectionName(cells []string) bool {
	firstText := cmp.Or(cells...)
	return len(cells) > 1 && firstText != "" && firstText == strings.Join(cells, "")
}

// topLineOf returns the ambiguous line above an item's own table. It returns the zero value if
// there is none, or if the user has settled the matter by changing the rows.
func topLineOf(c *signage.Content) signage.TopLine {
	g := c.Data.Table
	l := g.Reading.TopLine
	if c.Source != "" || !slices.ContainsFunc(g.Rows, isSectionName) {
		return signage.TopLine{}
	}
	shouldBeginWithName := l.Heads == signage.FirstSection
	if isSectionName(g.Rows[0]) != shouldBeginWithName {
		return signage.TopLine{}
	}
	return l
}

// answerTopLine moves the line between the item's text and the table's first row, and reports
// whether there was room. It needs no file, and keeps corrections that were made by hand.
func (w *EditBuffer) answerTopLine(h signage.Heads, level int) bool {
	c := &w.Edition.Content
	g := cloneCells(c.Data.Table)
	line := g.Reading.TopLine.Text
	wasSection := g.Reading.TopLine.Heads == signage.FirstSection
	isSection := h == signage.FirstSection
	g.Reading.TopLine.Heads = h
	w.HiddenColumns = slices.Clone(w.HiddenColumns)

	switch {
	case wasSection == isSection:
		c.Data.Table = g
		return true
	case wasSection: // the first row leaves the table
		line = cmp.Or(g.Rows[0]...) // its only text
		g.Rows = g.Rows[1:]
		g.Reading.TopLine.Text = meaning.CleanCell(line)
		for i, spare := range w.HiddenColumns {
			w.HiddenColumns[i].Cells = spare.Cells[1:]
		}
	case len(g.Rows) == signage.MaxRows:
		return false
	default: // the line becomes the first row, in the column where later sections have their names
		laterName := g.Rows[slices.IndexFunc(g.Rows, isSectionName)]
		nameColumn := slices.Index(laterName, cmp.Or(laterName...))
		row := make([]string, len(laterName))
		row[nameColumn] = line
		g.Rows = slices.Insert(g.Rows, 0, row)
		for i, spare := range w.HiddenColumns {
			w.HiddenColumns[i].Cells = append([]string{""}, spare.Cells...)
		}
	}

	c.Data.Table, _ = meaning.Reanalyse(c.Data.Table, g)
	w.moveTopLineInWords(line, level)
	return true
}

// moveTopLineInWords adds a line to the item's text, or removes it from the title and the text, as
// the table's reading says.
func (w *EditBuffer) moveTopLineInWords(line string, level int) {
	c := &w.Edition.Content
	title := c.Title.At(c.Main())
	text := c.Text.At(c.Main())
	r := c.Data.Table.Reading
	r.Level = level

	// The file is read again, or the form would warn that some of its words are not on the slide.
	if found, err := w.file.read(r); err == nil {
		if *title == w.file.found.Title {
			*title = found.Title
		}
		w.file.found = found
	}

	if r.TopLine.Heads == signage.FirstSection {
		*title = strings.TrimSpace(strings.TrimSuffix(*title, line))
		*text = withoutLine(*text, line)
		w.file.untaken = withoutLine(w.file.untaken, line)
	} else if !strings.HasSuffix(*title, line) {
		*text = strings.TrimSpace(withoutLine(*text, line) + "\n" + line)
	}

	for _, id := range []string{"title", "text"} {
		if w.Typed[id].Error.Empty() {
			delete(w.Typed, id)
		}
	}
}

// withoutLine returns a text without a line, which may also have been joined to the text's end.
func withoutLine(text, line string) string {
	lines := slices.DeleteFunc(strings.Split(text, "\n"), func(one string) bool { return one == line })
	return strings.TrimSuffix(strings.Join(lines, "\n"), " "+line)
}
