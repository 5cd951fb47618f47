package listtext

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"okienko/internal/sheets/table"
	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// This file reads the text in which the editor types a table. The first line
// is normally the headings. A first line that looks like data is read as a row, unless its last
// cell is in quotation marks.

// amount matches a number with an optional scale and unit, such as "-1 200,50 tys. zł".
const amount = `[-−+]?(?:\d{1,3}(?:[\pZ.]\d{3})+|\d+)(?:[.,]\d+)?(?:\pZ?(?:%|(?:tys|mln|mld)\.?))?(?:\pZ?(?:zł|PLN|€|грн|os\.|szt\.|km|kg|ha))?`

var (
	// figure matches a cell that is only an amount.
	figure = regexp.MustCompile(`^` + amount + `$`)

	// year matches "2026".
	year = regexp.MustCompile(`^(19|20)\d\d$`)
)

// isFigure reports whether a first line is a row, and not the headings: a name with one amount that
// is no year.
func isFigure(cells []string) bool {
	return len(cells) >= 2 && isBlank(cells[2:]) && figure.MatchString(cells[1]) && !year.MatchString(cells[1])
}

func isBlank(cells []string) bool { return strings.Join(cells, "") == "" }

// ReadTable parses headings and rows. A comma never separates cells. If the text cannot be read, it
// returns an empty grid and a message about the first problem.
func ReadTable(text string) (g signage.Grid, problem phrase.Text) {
	lines, fits := linesOf(text, signage.MaxRows+1)
	if !fits {
		return g, tooMany(signage.MaxRows)
	}
	if len(lines) == 0 {
		return g, problem
	}

	lines = tableWithSemicolons(lines)
	if hasCommaColumns(lines) {
		return g, lines[0].problem("lines.commas")
	}

	rows := readRows(lines)
	// A list that begins with "Urodzenia; 84" has no headings, so it gets empty ones.
	if firstRowOf(lines[0], rows) == table.Data {
		rows = slices.Insert(rows, 0, make([]string, len(rows[0])))
		lines = slices.Insert(lines, 0, lines[0]) // keeps lines[i] the source of rows[i]
	}
	if len(rows) > signage.MaxRows+1 {
		return g, tooMany(signage.MaxRows)
	}

	width, problem := checkedWidth(rows, lines)
	if !problem.Empty() {
		return g, problem
	}

	for i, cells := range rows {
		cells = append(cells, make([]string, width)...)[:width:width] // padded or cut to the width
		if i == 0 {
			g.Header = cells
		} else if !isBlank(cells) {
			g.Rows = append(g.Rows, cells)
		}
	}
	return g, problem
}

// checkedWidth returns the number of columns up to the last one that holds anything, or the first
// problem with the size of the rows. rows[0] is the headings, and lines[i] is the source of rows[i].
func checkedWidth(rows [][]string, lines []line) (width int, problem phrase.Text) {
	for i, cells := range rows {
		for column, cell := range cells {
			if cell != "" {
				width = max(width, column+1)
			}
		}
		if width > signage.MaxWideColumns {
			return 0, lines[i].problem("lines.many_columns", "Most", strconv.Itoa(signage.MaxWideColumns))
		}

		limit := signage.MaxLongCell
		if i == 0 {
			limit = signage.MaxCell
		}
		if tooLong := lines[i].checkLength(limit, cells...); !tooLong.Empty() {
			return 0, tooLong
		}

		if width > 1 && len(rows[0]) == 1 {
			return 0, lines[0].problem("lines.no_headings")
		}
		if width > len(rows[0]) {
			return 0, lines[i].problem("lines.wide")
		}
	}
	return width, phrase.Text{}
}

// firstRowOf reports whether the first of rows is headings or data. first is that row's line.
func firstRowOf(first line, rows [][]string) table.FirstRow {
	isQuoted := strings.HasSuffix(strings.TrimRight(first.text, ";"), `"`)
	switch {
	case isPairOfValues(first, rows[0]):
		return table.Data
	case isQuoted:
		return table.Headings
	case isFigure(rows[0]):
		return table.Data
	}
	return table.ClassifyFirstRow(rows[0], slices.DeleteFunc(slices.Clone(rows[1:]), isBlank))
}

// IsFirstRowAmbiguous reports whether the line that [ReadTable] takes for the headings may as well
// be a row. That is never so in a text from [WriteTable].
func IsFirstRowAmbiguous(text string) bool {
	lines, _ := linesOf(text, signage.MaxRows+1)
	if len(lines) == 0 {
		return false
	}
	lines = tableWithSemicolons(lines)
	return firstRowOf(lines[0], readRows(lines)) == table.Ambiguous
}

var (
	// tightComma matches a comma that belongs to no sentence and no fraction, as in "Dział,Plan".
	tightComma = regexp.MustCompile(`[^\d\pZ],\PZ|,[^\d\pZ]`)

	// innerComma matches a comma without a space after it, even in "12,5".
	innerComma = regexp.MustCompile(`,\PZ`)
)

// hasCommaColumns reports whether lines are written like a CSV file, or have amounts in columns
// separated by ", ".
func hasCommaColumns(lines []line) bool {
	if len(lines) < 2 || strings.Contains(lines[0].text, ";") || quotedCell.MatchString(lines[0].text) {
		return false
	}

	width := len(strings.Split(lines[0].text, ", "))
	tight := tightComma.MatchString(lines[0].text)
	spaced := width > 2

	for _, l := range lines[1:] {
		cells := strings.Split(l.text, ", ")
		tight = tight && (innerComma.MatchString(l.text) || strings.HasSuffix(l.text, ","))
		spaced = spaced && len(cells) == width && slices.ContainsFunc(cells, figure.MatchString)
	}
	return tight || spaced
}

// isPairOfValues reports whether a line such as "Bilet: 12 euro" begins a list that has no headings.
func isPairOfValues(l line, cells []string) bool {
	return len(cells) == 2 && !strings.Contains(l.text, ";") && strings.ContainsAny(cells[1], "0123456789")
}

// readRows divides lines, which must not be empty, into cells. A line without a semicolon, such as
// "Urodzenia: 84", may be split into a name and a value. If the lines below the first have no
// semicolons (isProse), even "Urodzenia 84" is split. Otherwise a line is split only if a mark such
// as a colon precedes an amount, because among real rows "Sala 2" is the name of a section.
func readRows(lines []line) (rows [][]string) {
	isProse := !slices.ContainsFunc(lines[1:], func(l line) bool { return strings.Contains(l.text, ";") })
	for i, l := range lines {
		cells := readCells(strings.TrimPrefix(l.text, "• "))
		// In a table of up to two columns, a line without a semicolon may still be a name and a value.
		if len(cells) == 1 && (i == 0 || len(rows[0]) <= 2) {
			bare := numbering.ReplaceAllString(withoutBullet(l.text), "")
			pair := readPair(bare, isProse)
			if pair != nil && (isProse || isFigure(pair)) {
				cells = pair
			}
		}
		rows = append(rows, cells)
	}
	return rows
}
