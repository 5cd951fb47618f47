package table

import (
	"slices"
	"strings"

	"github.com/xuri/excelize/v2"
)

// layout is read here because the library, to tell it, makes a cell for every position up to the last.
type layout struct {
	Columns []struct {
		First  int  `xml:"min,attr"`
		Last   int  `xml:"max,attr"`
		Hidden bool `xml:"hidden,attr"`
	} `xml:"cols>col"`
	Rows []struct {
		Cells []struct{} `xml:"c"`
	} `xml:"sheetData>row"`
	Merged []struct {
		Range string `xml:"ref,attr"`
	} `xml:"mergeCells>mergeCell"`
}

func (l layout) apply(s *sheet) {
	for _, m := range l.Merged[:min(len(l.Merged), maxRows*maxColumns/2)] {
		s.merge(m.Range)
	}
	for i := range s.rows {
		r := &s.rows[i]
		for _, c := range l.Columns[:min(len(l.Columns), maxColumns)] { // they are in order
			if first, last := max(c.First-1, 0), min(c.Last, len(r.cells)); c.Hidden && first < last {
				clear(r.cells[first:last])
			}
		}
		for len(r.cells) > 0 && !r.cells[len(r.cells)-1].filled() {
			r.cells = r.cells[:len(r.cells)-1]
		}
	}
	s.rows = slices.DeleteFunc(s.rows, func(r row) bool { return len(r.cells) == 0 })
}

// merge repeats the first cell of a range such as D48:D49 in the others.
func (s *sheet) merge(cells string) {
	first, last, _ := strings.Cut(cells, ":")
	left, top, _ := excelize.CellNameToCoordinates(first)
	right, bottom, _ := excelize.CellNameToCoordinates(last)
	right = min(right, maxColumns)
	at, found := slices.BinarySearchFunc(s.rows, top, func(r row, line int) int { return r.line - line })
	if !found || left < 1 || left > right || !s.rows[at].at(left-1).filled() {
		return
	}
	value := s.rows[at].at(left - 1)
	for ; at < len(s.rows) && s.rows[at].line <= bottom; at++ {
		r := &s.rows[at]
		r.cells = append(r.cells, make([]cell, max(0, right-len(r.cells)))...)
		for column := left; column <= right; column++ {
			value.spans = column > left
			r.cells[column-1] = value
		}
	}
}
