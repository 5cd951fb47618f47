package listtext

import (
	"regexp"
	"slices"
	"strings"
)

// The cells of a line are normally separated by semicolons, but people also use bars, runs of spaces and
// dashes. This file splits lines at those, and rewrites them with semicolons for the rest of the package.

// These patterns may separate cells in place of semicolons: "a | b", "a  b" and "a - b".
var (
	bars       = regexp.MustCompile(`\|`)
	spaces     = regexp.MustCompile(`\pZ{2,}`)
	manySpaces = regexp.MustCompile(`\pZ{3,}`) // two may be a slip within a name
	dashes     = regexp.MustCompile(`\pZ+[-–—]\pZ+`)

	// rule matches a line that is only drawn, such as "|---|---|" below headings.
	rule = regexp.MustCompile(`^[|+:\pZ]*[-=_]{3}[-=_|+:\pZ]*$`)
)

// cellsBy divides a line at a separator. A line with semicolons, or a nil separator, is divided at
// semicolons.
func cellsBy(separator *regexp.Regexp, text string) []string {
	if separator == nil || strings.Contains(text, ";") {
		return readCells(text)
	}
	if separator == bars && strings.HasPrefix(text, "|") { // as in "| a | b |"
		text = strings.TrimSuffix(text[1:], "|")
	}

	cells := separator.Split(text, -1)
	for i, cell := range cells {
		cells[i] = strings.TrimSpace(cell)
	}
	return cells
}

// joinCells joins cells with semicolons, and quotes the cells that need it.
func joinCells(cells []string) string {
	written := make([]string, len(cells))
	for i, cell := range cells {
		written[i] = writeCell(cell, false)
	}
	return strings.Join(written, "; ")
}

// withSemicolons rewrites the line of an event whose cells are separated by bars or many spaces.
func withSemicolons(text string) string {
	for _, separator := range []*regexp.Regexp{bars, manySpaces} {
		if separator.MatchString(text) && !strings.Contains(text, ";") {
			return joinCells(cellsBy(separator, text))
		}
	}
	return text
}

// tableWithSemicolons rewrites a table in which every line has bars, or as many runs of spaces as
// the first line, so that semicolons separate its cells. It drops the ruled lines of such a table.
// It returns any other lines unchanged.
func tableWithSemicolons(lines []line) []line {
	rows := slices.DeleteFunc(slices.Clone(lines), func(l line) bool { return rule.MatchString(l.text) })
	if len(rows) < 2 {
		return lines
	}

	for _, separator := range []*regexp.Regexp{bars, spaces} {
		if dividesAll(separator, rows) {
			for i, l := range rows {
				rows[i].text = joinCells(cellsBy(separator, l.text))
			}
			return rows
		}
	}
	return lines
}

// dividesAll reports whether a separator divides each of the rows into the cells of a table.
func dividesAll(separator *regexp.Regexp, rows []line) bool {
	width := len(cellsBy(separator, rows[0].text))
	for _, l := range rows {
		cells := cellsBy(separator, l.text)
		hasOwnCells := strings.Contains(l.text, ";") || quotedCell.MatchString(l.text)
		if hasOwnCells || len(cells) < 2 {
			return false
		}

		// Spaces may also merely align the text of a list.
		if separator == spaces && (len(cells) != width || isListMark(cells[0])) {
			return false
		}
	}
	return true
}

// isListMark reports whether a cell is a bullet, the number of an item, or a label with a colon.
func isListMark(cell string) bool {
	return withoutBullet(cell+" ") == "" || numbering.MatchString(cell+" ") || strings.HasSuffix(cell, ":")
}

// isCommaSeparatedHeadings reports whether a line is the headings of a CSV file, such as "Data,Nazwa".
func isCommaSeparatedHeadings(text string) bool {
	if strings.Contains(text, ";") || !strings.Contains(text, ",") {
		return false
	}
	_, isHeadings := readHeadings(strings.ReplaceAll(text, ",", ";"))
	return isHeadings
}

var (
	// lastSeparator and firstSeparator match a separator at the end and at the start of a text.
	lastSeparator  = regexp.MustCompile(`(?:` + separator.String() + `)$`)
	firstSeparator = regexp.MustCompile(`^(?:` + separator.String() + `)`)
)
