// Package paging divides a list into pages that are equally full.
package paging

import "slices"

// Row is an item of a list.
type Row interface{ Height() float32 }

// rounding puts a row that only just fits into the earlier column.
const rounding = 1.001

// Divide returns the fewest pages that hold the rows in order, each with at most so many columns of that height. A
// row that is too high gets a column of its own.
func Divide[T Row](rows []T, height float32, columns int) [][][]T {
	pages := make([][][]T, (columnsNeeded(rows, height)+columns-1)/columns)
	var all [][]T
	for left := min(len(rows), len(pages)*columns); left > 0; left-- {
		n := firstColumn(rows, height, left)
		all, rows = append(all, rows[:n]), rows[n:]
	}
	for i := range pages {
		pages[i] = packLeft(all[i*len(all)/len(pages):(i+1)*len(all)/len(pages)], height)
	}
	return pages
}

// packLeft fills each column of a page as far as its highest, so that a gap comes last.
func packLeft[T Row](page [][]T, height float32) (packed [][]T) {
	var highest float32
	for _, column := range page {
		highest = max(highest, Height(column))
	}
	for rows := slices.Concat(page...); len(rows) > 0; {
		n := fitting(rows, min(height, highest*rounding))
		packed, rows = append(packed, rows[:n]), rows[n:]
	}
	return packed
}

// firstColumn returns how many rows go into the first of so many columns: its share, or more if the others could not
// hold the rest.
func firstColumn[T Row](rows []T, height float32, columns int) int {
	share, most := Height(rows)/float32(columns)*rounding, min(fitting(rows, height), len(rows)-columns+1)
	n := 1
	for n < most && (Height(rows[:n])+rows[n].Height()/2 <= share || columnsNeeded(rows[n:], height) >= columns) {
		n++
	}
	return n
}

func columnsNeeded[T Row](rows []T, height float32) (n int) {
	for ; len(rows) > 0; n++ {
		rows = rows[fitting(rows, height):]
	}
	return n
}

// fitting returns how many of the first rows a column holds, which is at least one.
func fitting[T Row](rows []T, height float32) int {
	for i, row := range rows {
		height -= row.Height()
		if height < 0 {
			return max(1, i)
		}
	}
	return len(rows)
}

// Height returns the height of all the rows.
func Height[T Row](rows []T) (sum float32) {
	for _, row := range rows {
		sum += row.Height()
	}
	return sum
}
