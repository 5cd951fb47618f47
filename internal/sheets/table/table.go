// Package table finds the table in a CSV file or a workbook, and cuts it to what a screen shows.
// docs/staff/screen-editor.md says how it reads headings and numbers.
package table

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"okienko/internal/sheets/lists"
	"okienko/internal/text/textmatch"
	"okienko/office/signage"
)

// The errors of a file as a whole.
var (
	ErrTooLarge = errors.New("the table's file is too large")
	ErrWorkbook = errors.New("the file is no XLSX workbook, or has a password")
	ErrNoTable  = errors.New("the file holds no table")
)

// MissingColumn is the error for a column that was asked for and is not there.
type MissingColumn struct {
	Name   string
	Header []string // the columns that are
}

func (e *MissingColumn) Error() string {
	return fmt.Sprintf("the table has no column %q; it has %q", e.Name, e.Header)
}

// Limits on what is read. Title rows, the header and the rows that are shown fit maxRows many times.
const (
	maxBytes    = 20 << 20
	maxUnpacked = 64 << 20
	maxRows     = 500
	maxColumns  = 100
)

// Table is what Parse finds.
type Table struct {
	Grid  signage.Grid
	Spare signage.Grid // the further columns, with the same rows
	Cut   bool         // rows, columns, sheets or the ends of long cells were left out
	Guess *Guess       // the first number that could be read in two ways
}

// Guess is a number such as 1.613 in a table that does not show what its separator means.
type Guess struct{ Written, Read string }

// Parse returns the first table in a file that has the named columns, in the order of the names. Without
// names it returns the first columns.
func Parse(data []byte, columns []string) (Table, error) {
	sheets, err := readSheets(data)
	if err != nil {
		return Table{}, err
	}
	err = ErrNoTable
	for _, s := range sheets {
		t, failure := s.table(columns)
		if failure == nil {
			t.Cut = t.Cut || len(sheets) > 1 && len(columns) == 0
			return t, nil
		}
		if errors.Is(err, ErrNoTable) {
			err = failure
		}
	}
	return Table{}, err
}

// sheet holds the rows that are not empty.
type sheet struct {
	rows    []row
	more    bool // rows follow that were not read
	english bool // commas separate its cells, so its numbers likely have a decimal point
}

type row struct {
	line  int
	cells []cell
}

type cell struct {
	text  string
	typed bool // a workbook's number, which comes with a decimal point
	spans bool // merged with the cell to its left, whose text it repeats
}

func (r row) at(column int) cell {
	if column < len(r.cells) {
		return r.cells[column]
	}
	return cell{}
}

func readSheets(data []byte) ([]sheet, error) {
	switch {
	case len(data) > maxBytes:
		return nil, ErrTooLarge
	case lists.IsWorkbook(data):
		return readWorkbook(data, maxUnpacked)
	}
	s, err := readText(data)
	return []sheet{s}, err
}

func readText(data []byte) (s sheet, err error) {
	text := strings.NewReplacer("\r\r\n", "\n", "\r\n", "\n", "\r", "\n").Replace(lists.Decode(data))
	if isMarkup(text) {
		return s, ErrNoTable
	}
	lines := bytes.SplitAfterN([]byte(text), []byte("\n"), lists.MostRows)
	s.more = len(lines) == lists.MostRows
	read, err := lists.Read(bytes.Join(lines[:min(len(lines), lists.MostRows-1)], nil))
	if errors.Is(err, lists.TooLarge) {
		return s, ErrTooLarge
	} else if err != nil {
		return s, ErrNoTable
	}
	s.english = read[0].Commas
	for _, r := range read[0].Rows {
		cells := make([]cell, len(r.Cells))
		for i, text := range r.Cells {
			if quoted, ok := strings.CutPrefix(text, `="`); ok { // keeps Excel from dropping zeros
				text = strings.TrimSuffix(quoted, `"`)
			}
			cells[i].text = oneLine(text)
		}
		s.rows = append(s.rows, row{r.Line, cells})
	}
	return s, nil
}

// isMarkup recognises JSON, XML and the pages that servers send in place of a file.
func isMarkup(text string) bool {
	start := strings.Join(strings.Fields(text[:min(len(text), 200)]), "")
	return slices.ContainsFunc([]string{"<", "{", "[{", "[[", `["`}, func(mark string) bool { return strings.HasPrefix(start, mark) })
}

func (s sheet) table(names []string) (Table, error) {
	all := findColumns(s.rows, names)
	if len(all) == 0 {
		return Table{}, ErrNoTable
	}
	chosen, err := choose(all, names)
	if err != nil {
		return Table{}, err
	}
	rows := len(chosen[0].cells)
	t := Table{Cut: s.more || len(chosen) > signage.MaxColumns || rows > signage.MaxRows}
	t.Grid.Rows = make([][]string, min(rows, signage.MaxRows))
	shorten := func(text string) string {
		short := Cell(text)
		t.Cut = t.Cut || short != text
		return short
	}
	shown := styleOf(all...)
	for _, c := range chosen {
		c, guess := c.normalised(shown, s.english)
		if t.Guess == nil {
			t.Guess = guess
		}
		t.Grid.Header = append(t.Grid.Header, shorten(c.name))
		for i := range t.Grid.Rows {
			t.Grid.Rows[i] = append(t.Grid.Rows[i], shorten(c.cells[i].text))
		}
	}
	t.Grid, t.Spare = split(t.Grid, signage.MaxColumns)
	return t, nil
}

// split returns the first columns of a grid, and the others.
func split(g signage.Grid, columns int) (first, rest signage.Grid) {
	if len(g.Header) <= columns {
		return g, rest
	}
	first.Header, rest.Header = g.Header[:columns:columns], g.Header[columns:]
	for _, cells := range g.Rows {
		first.Rows, rest.Rows = append(first.Rows, cells[:columns:columns]), append(rest.Rows, cells[columns:])
	}
	return first, rest
}

func choose(all []column, names []string) (chosen []column, err error) {
	if len(names) == 0 {
		return all, nil
	}
	var header []string
	for _, c := range all {
		header = append(header, c.name)
	}
	for _, name := range names {
		at := slices.IndexFunc(header, func(heading string) bool { return sameName(heading, name) })
		if at < 0 {
			return nil, &MissingColumn{name, header}
		}
		chosen = append(chosen, all[at])
	}
	return chosen, nil
}

// sameName ignores case and accents, and takes underscores for spaces.
func sameName(a, b string) bool {
	plain := func(name string) string { return textmatch.Fold(oneLine(strings.ReplaceAll(name, "_", " "))) }
	return plain(a) == plain(b)
}

// Cell returns a text as one line of at most signage.MaxCell characters.
func Cell(text string) string {
	line := []rune(oneLine(text))
	if len(line) > signage.MaxCell {
		line = append(line[:signage.MaxCell-1], '…')
	}
	return string(line)
}

func oneLine(text string) string {
	blank := func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) || r == '\u200b' || r == '\ufeff' }
	return strings.Join(strings.FieldsFunc(text, blank), " ")
}
