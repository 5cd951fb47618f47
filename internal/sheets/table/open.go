package table

import (
	"bytes"
	"errors"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"okienko/internal/sheets/table/meaning"
	"okienko/internal/text/plaintext"
	"okienko/internal/text/textfile"
)

// These errors concern a file as a whole.
var (
	ErrTooLarge = errors.New("the table's file is too large")
	ErrWorkbook = errors.New("the file is no XLSX workbook, or has a password")
	ErrNoTable  = errors.New("the file holds no table")
)

// Limits on what is read.
const (
	MaxRows          = 2000
	maxColumns       = 100
	maxSheets        = 100
	maxBytes         = 20 << 20
	maxUnpackedBytes = 64 << 20
)

// A Workbook holds the sheets of a file that are neither empty nor hidden. Delimited text has one
// sheet. A Workbook is never modified after it has been opened.
type Workbook []Sheet

// A Sheet holds the non-empty rows of one sheet, and records what was lost in reading them.
type Sheet struct {
	Name        string // only in a workbook
	IsTruncated bool   // rows follow that were not read
	Commas      bool   // commas separate its cells, so its numbers likely have a decimal point

	rows             []row
	usesDecimalPoint bool     // the office writes a decimal point
	isActive         bool     // it was in front when the workbook was saved
	isProse          bool     // it holds sentences or markup, and no table
	hasMoreColumns   bool     // columns follow that were not read
	hasHiddenCells   bool     // a hidden column has cells
	joinedRows       []string // numbers of rows in which an open quote may have swallowed others
	struckTexts      []string // texts that were left out because they are struck out
	uncomputedCells  []string // cells with a formula and no result
}

// A row is a non-empty row of a sheet.
type row struct {
	line   int    // as the spreadsheet counts, from 1
	cells  []cell // without the empty cells at the end
	hidden bool   // hidden or struck out
}

type cell struct {
	raw        string // as typed
	text       string // as one line
	indented   bool
	mergedLeft bool // merged with the cell to its left, whose text it repeats
	mergedUp   bool // merged with the cell above, whose text it repeats
}

// cellOf returns a cell with the normalised text. Two leading spaces mark it as indented.
func cellOf(text string) cell {
	lines := strings.TrimSpace(strings.Map(dropControl, norm.NFC.String(text)))
	return cell{
		raw:      lines,
		text:     meaning.OneLine(plaintext.SeparateNumbers(lines)),
		indented: strings.HasPrefix(text, "  "),
	}
}

func dropControl(r rune) rune {
	if unicode.IsControl(r) && r != '\n' && r != '\t' {
		return -1
	}
	return r
}

func (c cell) isFilled() bool { return c.text != "" }

// hasOwnText reports whether a cell has a text that does not come from the cell to its left.
func (c cell) hasOwnText() bool { return c.isFilled() && !c.mergedLeft }

func (c cell) isNumber() bool { return meaning.IsAmount(c.text) }

// at returns the cell in a column, or an empty cell if the row is shorter.
func (r row) at(column int) cell {
	if column < len(r.cells) {
		return r.cells[column]
	}
	return cell{}
}

// bodyCell returns a cell of a table's body. A text that is merged across columns, such as one
// price for two days, is repeated in each. A row's name is not repeated: that is the row's first
// text, or a word for "total".
func (r row) bodyCell(column int) cell {
	c := r.at(column)
	if c.mergedLeft && (count(r.cells[:column], cell.hasOwnText) == 1 || meaning.IsTotal(c.text)) {
		return cell{}
	}
	return c
}

// String joins a row's cells.
func (r row) String() string {
	var texts []string
	for _, c := range r.cells {
		if c.hasOwnText() {
			texts = append(texts, c.text)
		}
	}
	return strings.Join(texts, " ")
}

// trimEmptyCells drops the empty cells that a coloured row has up to the edge of the sheet.
func trimEmptyCells(cells []cell) []cell {
	for len(cells) > 0 && !cells[len(cells)-1].isFilled() {
		cells = cells[:len(cells)-1]
	}
	return cells
}

// add appends a row unless it is empty. If the sheet is full, it drops the row and sets
// IsTruncated.
func (s *Sheet) add(r row) {
	r.cells = trimEmptyCells(r.cells)
	if len(r.cells) == 0 {
		return
	}

	s.IsTruncated = len(s.rows) == MaxRows
	if !s.IsTruncated {
		s.rows = append(s.rows, r)
	}
}

// A Row is a row of a sheet, for callers that find the headings themselves.
type Row struct {
	Line   int // as the spreadsheet counts
	Cells  []string
	Hidden bool // or struck out
}

// Rows returns the sheet's rows. Cells keep their line breaks.
func (s Sheet) Rows() (all []Row) {
	for _, r := range s.rows {
		out := Row{Line: r.line, Hidden: r.hidden}
		for i := range r.cells {
			out.Cells = append(out.Cells, r.bodyCell(i).raw)
		}
		all = append(all, out)
	}
	return all
}

// ToUTF8 converts a text file from the encoding that a person has chosen for it. It returns a
// workbook unchanged, and also a file for which no encoding was chosen.
func ToUTF8(data []byte, chosen string) []byte {
	if chosen == "" || IsWorkbook(data) {
		return data
	}
	text, _ := textfile.Read(data, chosen) // it fails only without a choice
	return []byte(text)
}

// IsWorkbook reports whether a file begins like a ZIP archive (XLSX) or an OLE container (XLS, or
// XLSX with a password).
func IsWorkbook(data []byte) bool {
	return bytes.HasPrefix(data, []byte("PK\x03\x04")) || bytes.HasPrefix(data, []byte("\xd0\xcf\x11\xe0"))
}

// Open is [OpenIn] for a Polish office.
func Open(data []byte) (Workbook, error) { return OpenIn(data, "") }

// OpenIn reads a workbook, delimited text or copied cells. lang is the office's language, which
// decides how numbers and dates are formatted. For text whose encoding has to be chosen, the error
// is a [textfile.AmbiguousError]: call [ToUTF8] with the choice, and open the result.
func OpenIn(data []byte, lang string) (b Workbook, err error) {
	switch {
	case len(data) > maxBytes:
		return nil, ErrTooLarge
	case IsWorkbook(data):
		b, err = readWorkbook(data, maxUnpackedBytes, localeOf(lang))
	default:
		b, err = readText(data)
	}

	for i := range b {
		b[i].usesDecimalPoint = localeOf(lang).point == "."
	}
	return slices.DeleteFunc(b, func(s Sheet) bool { return len(s.rows) == 0 }), err
}
