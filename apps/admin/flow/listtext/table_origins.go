package listtext

import "slices"

// After an editor has changed the text of a table, what was stored about each row has to follow that row
// to its new place. This file guesses which old row each new row comes from. A row's first cell is its
// name, and the others are its values.

// newRow is the origin of a row that matches no old row.
const newRow = -1

// RowOrigins matches the rows of an edited table with the rows before the edit. For each row of
// after, it returns an index in before, or -1 for a new row. A row matches an identical row, or
// else the only row with its name or its values, or else the row that was between the same
// neighbours.
func RowOrigins(before, after [][]string) []int {
	m := rowMatcher{before: before, after: after, origins: slices.Repeat([]int{newRow}, len(after))}
	for i := range after {
		if found := m.candidates(i, m.isIdentical); len(found) > 0 {
			m.origins[i] = found[0] // any of several will do
		}
	}

	// The surest sign is tried first.
	for _, sign := range []func(old, i int) bool{m.hasSeveralSameValues, m.hasSameName, m.hasSameValues, m.hasSameNeighbours} {
		for i := range after {
			if found := m.candidates(i, sign); len(found) == 1 {
				m.origins[i] = found[0]
			}
		}
	}
	return m.origins
}

// rowMatcher is the work of [RowOrigins]. In its methods, old is an index in before, and i in after.
type rowMatcher struct {
	before, after [][]string
	origins       []int // for each row of after, as far as they are matched
}

// candidates returns the unmatched old rows that row i matches by a sign, or nil if i is matched already.
func (m *rowMatcher) candidates(i int, sign func(old, i int) bool) (found []int) {
	if m.origins[i] != newRow {
		return nil
	}
	for old := range m.before {
		if !slices.Contains(m.origins, old) && sign(old, i) {
			found = append(found, old)
		}
	}
	return found
}

func (m *rowMatcher) isIdentical(old, i int) bool { return slices.Equal(m.before[old], m.after[i]) }

func (m *rowMatcher) hasSameName(old, i int) bool { return m.before[old][0] == m.after[i][0] }

func (m *rowMatcher) hasSameValues(old, i int) bool {
	values := m.after[i][1:]
	return !isBlank(values) && slices.Equal(m.before[old][1:], values)
}

func (m *rowMatcher) hasSeveralSameValues(old, i int) bool {
	return len(m.after[i]) > 2 && m.hasSameValues(old, i)
}

// hasSameNeighbours reports whether the rows above and below i come from those above and below old. The
// edges of the table count as neighbours.
func (m *rowMatcher) hasSameNeighbours(old, i int) bool {
	isFirst, wasFirst := i == 0, old == 0
	isLast, wasLast := i == len(m.after)-1, old == len(m.before)-1
	if isFirst != wasFirst || isLast != wasLast {
		return false
	}
	return (isFirst || m.origins[i-1] == old-1) && (isLast || m.origins[i+1] == old+1)
}
