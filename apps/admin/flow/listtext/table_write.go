package listtext

import (
	"strings"

	"okienko/internal/sheets/table"
	"okienko/office/signage"
)

// A stored table is edited as text, with a line for each row and semicolons between the cells. This file
// writes that text, so that [ReadTable] gives the same table back. Wherever ReadTable would guess, such
// as whether the first line is the headings, quotation marks settle it.

// WriteTable returns the text of a grid, with the headings in the first line. Headings that
// [ReadTable] might take for a row are written with quotation marks. Empty headings are left out if
// ReadTable will recognise the first row as data, and so add them again.
func WriteTable(g signage.Grid) string {
	var lines []string
	firstRowLooksLikeHeadings := len(g.Rows) > 0 && !isFigure(g.Rows[0])
	switch {
	case isFigure(g.Header) || table.ClassifyFirstRow(g.Header, g.Rows) != table.Headings:
		lines = append(lines, writeQuotedHeadings(g.Header))
	case !isBlank(g.Header) || firstRowLooksLikeHeadings:
		lines = append(lines, writeRow(g.Header))
	}

	for _, cells := range g.Rows {
		lines = append(lines, writeRow(cells))
	}

	written, _ := linesOf(strings.Join(lines, "\n"), len(lines))
	if hasCommaColumns(written) {
		// ReadTable would refuse these lines as CSV, unless the first is in quotation marks.
		lines[0] = writeCell(lines[0], true)
	}
	return strings.Join(lines, "\n")
}

// writeQuotedHeadings puts the last heading in quotation marks, which keep the line from being read
// back as a row.
func writeQuotedHeadings(cells []string) string {
	last := len(cells) - 1
	for cells[last] == "" {
		last--
	}

	line := writeCell(cells[last], true) + strings.Repeat(";", len(cells)-1-last)
	if last == 0 {
		return line
	}
	return writeRow(cells[:last]) + "; " + line
}

// writeRow joins the cells of a row, and quotes any cell that [ReadTable] would otherwise change or
// split.
func writeRow(cells []string) string {
	written := make([]string, len(cells))
	for i, cell := range cells {
		isMisreadAlone := len(cells) == 1 &&
			(cell == "" || readPair(cell, true) != nil || bars.MatchString(cell) || spaces.MatchString(cell))
		written[i] = writeCell(cell, strings.HasPrefix(cell, "•") || isMisreadAlone)
	}
	return strings.TrimSpace(strings.Join(written, "; "))
}
