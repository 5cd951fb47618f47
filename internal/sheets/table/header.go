package table

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"okienko/internal/sheets/table/meaning"
)

// placeHeader returns the first row of the headings, or -1, and how many rows they take. line is
// signage.Reading's HeadingRow.
func placeHeader(rows []row, names []string, line int) (top, depth int) {
	if top = slices.IndexFunc(rows, func(r row) bool { return r.line == line }); top >= 0 {
		return top, headerDepth(rows[top:])
	}
	if top = slices.IndexFunc(rows, func(r row) bool { return len(names) > 1 && r.names(names) }); top >= 0 && line >= 0 {
		return top, 1
	}
	if top = findHeader(rows, usualCells(rows)); top < 0 || line < 0 || rows[top].isData(rows[top+1]) {
		return top, 0
	}
	// A narrower table may come first.
	for i := range max(top-2, 0) {
		if rows[i].heads(rows[i+1]) && rows[i].heads(rows[i+2]) {
			top = i
			break
		}
	}
	for top > 0 && rows[top-1].groups(rows[top]) {
		top--
	}
	return top, headerDepth(rows[top:])
}

// groups reports whether r is the upper row of headings whose merged cells were saved as text.
func (r row) groups(next row) bool {
	return r.line+1 == next.line && count(r.cells, cell.own) > 1 && next.isHeadings() && r.isHeadings() && (!next.at(0).filled() || !r.at(0).filled())
}

// isData recognises the first row of cells that were copied without their headings.
func (r row) isData(next row) bool {
	figures := 0
	for i, c := range r.cells {
		if c.isYear() && i > 0 || c.isNumber() != next.at(i).isNumber() || c.isNumber() && c.marks() != next.at(i).marks() {
			return false
		} else if c.isNumber() || timeOfDay.MatchString(c.text) && timeOfDay.MatchString(next.at(i).text) {
			figures++
		}
	}
	return figures > 0 && r.at(0).filled() && !(row{cells: r.cells[1:]}).numbersColumns()
}

// marks returns what a number has besides digits: "120 l" above "12 zł" is a heading.
func (c cell) marks() string { return figureSigns.ReplaceAllString(c.text, "") }

var timeOfDay = regexp.MustCompile(`^\d\d?(:\d\d|([.:]\d\d)? ?[-–] ?\d\d?[.:]\d\d)$`)

var figureSigns = regexp.MustCompile(`[-\d, *]|tys\.?|mln`)

var year = regexp.MustCompile(`^(19|20)\d\d\**$`)

func (c cell) isYear() bool { return year.MatchString(c.text) }
func (c cell) isWord() bool { return !c.isNumber() && strings.ContainsFunc(c.text, unicode.IsLetter) }

// isHeadings reports whether a row has only words, years and signs such as "%".
func (r row) isHeadings() bool {
	return !slices.ContainsFunc(r.cells, func(c cell) bool { return !c.isYear() && !c.isWord() && strings.ContainsFunc(c.text, unicode.IsDigit) })
}

func isUnit(text string) bool { return meaning.Bare("x ("+strings.Trim(text, "()")+")") == "x" }

// isUnits recognises a row such as ";w tys. zł;%".
func (r row) isUnits() bool {
	return !slices.ContainsFunc(r.cells, func(c cell) bool {
		bracketed := strings.HasPrefix(c.text, "[") && strings.HasSuffix(c.text, "]")
		return c.filled() && !c.hangs && !bracketed && !isUnit(c.text)
	})
}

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
	words := count(r.cells, cell.isWord)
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
		belongs := grouped && (next.isWords() || next.at(0).text == last.at(0).text) || next.isUnits()
		if !belongs && !(unnamed && numbers && (next.isWords() || !next.at(0).filled() && next.isHeadings())) {
			break
		}
	}
	return depth
}

// heading joins a column's headings from top to bottom. In a text file, one that was merged over several
// columns stands only above the first.
func heading(header []row, column int) string {
	var parts []string
	for i, r := range header {
		at, lower := column, header[min(i+1, len(header)-1)]
		for at > 1 && !r.at(at).filled() && lower.at(at).filled() && lower.at(at-1).filled() && !slices.ContainsFunc(r.cells, func(c cell) bool { return c.spans }) {
			at--
		}
		if text := r.at(at).text; text != "" && i > 0 && r.isUnits() && !r.at(at).hangs {
			parts = append(parts, "("+strings.Trim(text, "()[]")+")")
		} else if text != "" {
			parts = append(parts, text)
		}
	}
	return strings.Join(slices.Compact(parts), " ")
}

// withoutFootnotes ends the body at the first remark, or lone cell after an empty line, that follows all
// full rows and all figures.
func withoutFootnotes(body []row, usual int) []row {
	end, left := len(body), 0
	if len(body) > 0 {
		left = max(0, slices.IndexFunc(body[0].cells, cell.filled)) // footnotes have their marks in the margin
	}
	for i := len(body) - 1; i > 0; i-- {
		cells := body[i].cells[min(left, len(body[i].cells)):]
		if IsRemark(body[i].String()) && count(cells, cell.isNumber) == 0 && (count(cells, cell.own) < usual || body[i].String()[0] != '*') {
			end = i
			continue
		}
		if isFull(count(cells, cell.own), usual) || len(cells) > 1 && slices.ContainsFunc(cells[1:], cell.isNumber) {
			break
		}
		if count(body[i].cells, cell.own) == 1 && body[i].line > body[i-1].line+1 {
			end = i
		}
	}
	return body[:end]
}
