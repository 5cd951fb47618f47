package page

import "okienko/internal/text/phrase"

// A Table's order, filter and scroll position are the view's, which keeps them by the block's ID.
// Its selection is the flow's: the row that is On. A click, a right click or an arrow key sends Picked, and a
// double click or Enter then sends Opened. A table without a selection only leads to other pages:
// arrows move within it, and a click or Enter sends Picked.

// Column heads a column of a Table.
type Column struct {
	Head   phrase.Text
	Number bool // aligned right
	Extra  bool // left out of a narrow table
}

// Cell is a cell of a Table.
type Cell struct {
	Text  phrase.Text
	Order int64 // sorts before Text does: for numbers, times and states
	Tone  Tone
	Trend []int // drawn as a small line
}

// Tone is how a cell stands out. Its words must say the same.
type Tone int

// The tones.
const (
	Plain Tone = iota
	Dim
	Strong
	Bad
)

// Opened reports a double click or Enter on the selected row of a table.
type Opened struct{ ID, Row string }

// TotalID is the ID of a row that sums up the others. It stays first or last in any order.
const TotalID = "total"
