// Package table finds the table in a CSV file or a workbook, and cuts it to what a screen shows.
package table

import (
	"errors"
	"strings"
	"unicode"

	"okienko/internal/lists"
	"okienko/office/signage"
)

// The errors of Read.
var (
	ErrTooLarge = errors.New("the table's file is too large")
	ErrWorkbook = errors.New("the file is no XLSX workbook, or has a password")
	ErrNoTable  = errors.New("the file holds no table")
)

// Read returns the table in a file. cut tells that rows or columns were left out.
func Read(data []byte, columns []string) (grid signage.Grid, cut bool, err error) {
	sheets, err := lists.Read(data)
	if err != nil {
		return grid, false, ErrNoTable
	}
	rows := sheets[0].Rows
	width := min(len(rows[0].Cells), signage.MaxColumns)
	for _, r := range rows[:min(len(rows), signage.MaxRows+1)] {
		row := make([]string, width)
		for i := range min(width, len(r.Cells)) {
			row[i] = Cell(r.Cells[i])
		}
		grid.Rows = append(grid.Rows, row)
	}
	grid.Header, grid.Rows = grid.Rows[0], grid.Rows[1:]
	return grid, width < len(rows[0].Cells) || len(rows) > signage.MaxRows+1, nil
}

// Cell returns a text as one line of at most signage.MaxCell characters.
func Cell(text string) string {
	words := strings.FieldsFunc(text, func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) })
	line := []rune(strings.Join(words, " "))
	if len(line) > signage.MaxCell {
		line = append(line[:signage.MaxCell-1], '…')
	}
	return string(line)
}
