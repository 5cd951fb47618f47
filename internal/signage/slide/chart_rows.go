package slide

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"okienko/office/signage"
)

// parts returns the rows that repeat no other's amounts.
func (l ledger) parts() (rows []int) {
	for i := range l.Rows {
		if _, sum := l.sums[i]; !sum && !l.merged(i) {
			rows = append(rows, i)
		}
	}
	return rows
}

// totalRow returns the row of the total, or -1.
func (l ledger) totalRow() int {
	if i := slices.IndexFunc(l.Sums, func(s signage.Sum) bool { return s.Kind == signage.Total }); i >= 0 {
		return l.Sums[i].Row
	}
	return -1
}

// labelOf returns a row's label. That of a sum or a section often stands in an earlier column.
func (l ledger) labelOf(row int) string {
	return cmp.Or(l.Rows[row][l.label], cmp.Or(l.Rows[row][:l.label]...))
}

// name is what a chart calls a row. It tells equal labels apart, and names all rows that share a merged amount.
func (l ledger) name(row int) string {
	labels, last := []string{l.labelOf(row)}, row
	for ; last+1 < len(l.Rows) && l.merged(last+1); last++ {
		labels = append(labels, l.labelOf(last+1))
	}
	name := strings.Join(slices.Compact(labels), ", ")
	for i := range l.Rows {
		if (i < row || i > last) && l.labelOf(i) == name {
			return joined(name, l.distinction(row, i))
		}
	}
	return name
}

// distinction returns a text that a row has and its namesake lacks: another cell, or else its section.
func (l ledger) distinction(row, namesake int) string {
	for n, cell := range l.Rows[row] {
		if l.Columns[n].Role == signage.TextColumn && cell != l.Rows[namesake][n] && strings.ContainsFunc(cell, unicode.IsLetter) {
			return cell
		}
	}
	for i := row - 1; i >= 0; i-- {
		if l.section(i) {
			return l.labelOf(i)
		}
	}
	return ""
}

// merged reports whether a row's amounts are cells that it shares with the row above.
func (l ledger) merged(row int) bool {
	own := func(n int) bool {
		if l.Rows[row][n] == "" { // beside a merged label, the amount stands once
			return l.labelOf(row) != l.labelOf(row-1)
		}
		return known(l.value(row, n)) || l.Rows[row][n] != l.Rows[row-1][n]
	}
	above := func(n int) bool { return known(l.value(row-1, n)) }
	return row > 0 && !slices.ContainsFunc(l.drawn(), own) && (slices.ContainsFunc(l.drawn(), above) || l.merged(row-1))
}

func (l ledger) names(rows []int) (all []string) {
	for _, i := range rows {
		all = append(all, l.name(i))
	}
	return all
}

// section reports whether a row only names those below it.
func (l ledger) section(row int) bool {
	bare := func(i int) bool { return cmp.Or(l.Rows[i][l.label+1:]...) == "" }
	return bare(row) && row+1 < len(l.Rows) && !bare(row+1) && (l.Rows[row][l.label] == "" || bare(first(l.parts())))
}
