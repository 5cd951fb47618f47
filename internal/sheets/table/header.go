package table

import (
	"slices"
	"strings"
	"unicode"
)

// column has a cell for each row of a table's body.
type column struct {
	name  string
	cells []cell
}

// findColumns returns the table among a sheet's titles and footnotes, or nothing if it has no rows.
func findColumns(rows []row, names []string) []column {
	usual := usualCells(rows)
	top := slices.IndexFunc(rows, func(r row) bool { return len(names) > 1 && r.names(names) })
	depth := 1
	if top < 0 {
		if top = findHeader(rows, usual); top < 0 {
			return nil
		}
		depth = headerDepth(rows[top:])
	}
	header, body := rows[top:top+depth], rows[top+depth:]
	body = slices.DeleteFunc(slices.Clone(withoutFootnotes(body, usual)), func(r row) bool {
		return slices.Equal(r.cells, header[0].cells) // repeated on each printed page
	})
	if len(body) == 0 {
		return nil
	}
	var all []column
	for i := range maxColumns {
		c := column{name: heading(header, i)}
		used := slices.ContainsFunc(header, func(r row) bool { return r.at(i).own() })
		for _, r := range body {
			if used = used || r.at(i).own(); r.at(i).spans {
				c.cells = append(c.cells, cell{})
			} else {
				c.cells = append(c.cells, r.at(i))
			}
		}
		if used {
			all = append(all, c)
		}
	}
	return all
}

func (c cell) filled() bool { return c.text != "" }
func (c cell) own() bool    { return c.filled() && !c.spans }

func count(cells []cell, match func(cell) bool) (n int) {
	for _, c := range cells {
		if match(c) {
			n++
		}
	}
	return n
}

func (r row) names(names []string) bool {
	return !slices.ContainsFunc(names, func(name string) bool {
		return !slices.ContainsFunc(r.cells, func(c cell) bool { return sameName(c.text, name) })
	})
}

// usualCells returns the number of cells of those rows that hold the most between them.
func usualCells(rows []row) (usual int) {
	var held [maxColumns + 1]int
	for _, r := range rows {
		if n := count(r.cells, cell.own); n > 1 {
			if held[n] += n; held[n] > held[usual] {
				usual = n
			}
		}
	}
	return usual
}

// isFull reports whether so many cells are most of a row.
func isFull(cells, usual int) bool { return cells >= 2 && 5*cells >= 3*usual }

// findHeader returns the first full row that is not a line such as "Stan na:;1.10.2026", or -1.
func findHeader(rows []row, usual int) int {
	for i, r := range rows[:max(len(rows)-1, 0)] {
		own, next := count(r.cells, cell.own), rows[i+1]
		if own < 2 && !r.isCorner(next) || own >= 2 && !isFull(count(r.cells, cell.filled), usual) {
			continue
		}
		labelled := own == 2 && strings.HasSuffix(r.at(0).text, ":") && !strings.HasSuffix(r.at(1).text, ":")
		outdone := own < usual && len(next.cells) > len(r.cells) && (next.isWords() || next.line > r.line+1)
		if !labelled && !outdone {
			return i
		}
	}
	return -1
}

// isCorner reports whether r heads two columns and leaves the first without a name.
func (r row) isCorner(next row) bool {
	return len(r.cells) == 2 && !r.cells[0].filled() && len(next.cells) == 2 && next.cells[0].filled() && !next.isWords()
}

// isWords reports whether a row has several cells, all with words.
func (r row) isWords() bool {
	words := count(r.cells, func(c cell) bool { return !c.isNumber() && strings.ContainsFunc(c.text, unicode.IsLetter) })
	return words > 1 && words == count(r.cells, cell.filled)
}

// headerDepth returns how many rows the headings take. They go on below merged headings, and above
// numbers for as long as a column has no name of its own.
func headerDepth(rows []row) int {
	const deepest = 4
	depth := 1
	for ; depth < min(deepest, len(rows)-1); depth++ {
		last, next := rows[depth-1], rows[depth]
		grouped, unnamed := false, false
		for i, c := range next.cells {
			grouped = grouped || last.at(i).spans && c.own()
		}
		below := rows[depth+1 : min(len(rows), depth+2*deepest)]
		for i := range maxColumns {
			name := heading(rows[:depth], i)
			used := slices.ContainsFunc(below, func(r row) bool { return r.at(i).filled() })
			unnamed = unnamed || used && (name == "" || name == heading(rows[:depth], i+1))
		}
		numbers := slices.ContainsFunc(below, func(r row) bool { return slices.ContainsFunc(r.cells, cell.isNumber) })
		belongs := grouped && (next.isWords() || next.at(0) == last.at(0))
		if !belongs && !(unnamed && numbers && next.isWords()) {
			break
		}
	}
	return depth
}

// heading joins a column's headings from top to bottom.
func heading(header []row, column int) string {
	var parts []string
	for _, r := range header {
		if c := r.at(column); c.filled() {
			parts = append(parts, c.text)
		}
	}
	return strings.Join(slices.Compact(parts), " ")
}

// withoutFootnotes ends the body at the first lone cell that follows an empty line, all full rows and
// all figures.
func withoutFootnotes(body []row, usual int) []row {
	end, left := len(body), 0
	if len(body) > 0 {
		left = max(0, slices.IndexFunc(body[0].cells, cell.filled)) // footnotes have their marks in the margin
	}
	for i := len(body) - 1; i > 0; i-- {
		cells := body[i].cells[min(left, len(body[i].cells)):]
		if isFull(count(cells, cell.own), usual) || len(cells) > 1 && slices.ContainsFunc(cells[1:], cell.isNumber) {
			break
		}
		if count(body[i].cells, cell.own) == 1 && body[i].line > body[i-1].line+1 {
			end = i
		}
	}
	return body[:end]
}
