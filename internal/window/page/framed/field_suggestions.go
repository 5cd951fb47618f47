package framed

import (
	"cmp"
	"strconv"

	"okienko/internal/ui/a11y"
	"okienko/internal/ui/page"
	"okienko/internal/window/page/surface"
)

// A Suggestions block lists what the text in a field has matched. The focus stays in the field,
// whose arrow keys ask the flow to mark another row (see page.Stepped). A diary's list uses the
// same rows.

// maxMatches is how many suggestions are visible at most, and how far Page Up and Page Down step.
const maxMatches = 5

// maxSuggestionsHeight limits the list outside a panel. Labels stand above their fields there, and a
// higher list would push a booking's contact and surname out of sight.
const maxSuggestionsHeight = 4*rowHeight + 2

// rowSteps holds how many rows each key moves the mark.
var rowSteps = map[string]int{surface.Up: -1, surface.Down: 1, surface.PageUp: -maxMatches, surface.PageDown: maxMatches}

// suggestions lays out the rows under a field. They take no focus, so that typing can continue
// after a click.
func (w *Window) suggestions(b page.Block, width float32) piece {
	if len(b.Rows) == 0 {
		return w.text(w.localize(b.Empty), bodyStyle.WithColour(w.SecondaryText), width)
	}

	height := float32(2) // the box's edges
	for _, row := range b.Rows[:min(len(b.Rows), maxMatches)] {
		height += w.markedRow(row, width-2).minHeight
	}
	if !w.isPanel {
		height = min(height, maxSuggestionsHeight)
	}

	return fixed(height, func(r rect) {
		w.Box(r, w.Card, w.Rule, radius)
		w.AddNode(r, w.describeControl(b, a11y.List, target{Key: b.ID}))
		w.markedRows(r.Inset(1, 1), b, nil)
	})
}

// markedRows draws the rows of b, which must have at least one. The flow (the program's logic)
// marks one of them with On, and the list scrolls to that row when the mark moves. The controls act
// on the marked row, and are drawn at its right.
func (w *Window) markedRows(r rect, b page.Block, controls []page.Block) {
	const controlsPadY = 4

	rowList := w.stateOf[list]("marked " + b.ID)
	marked := selectedIndex(b.Rows)
	first := b.Rows[0].ID

	// Here cursorID remembers the first row. Another first row means another list, which starts afresh.
	if first != rowList.cursorID {
		*rowList = list{cursorID: first}
	}
	isNew := marked >= 0 && b.Rows[marked].ID != rowList.selectedID
	if isNew {
		rowList.selectedID = b.Rows[marked].ID
		rowList.moveTo(marked)
	}

	listWidth := r.W
	controlsWidth := rowControlsWidth(r)

	// rowAt lays out row i. If there are controls, every row leaves room for them, so that the
	// texts do not wrap differently when the mark moves.
	rowAt := func(i int, width float32) piece {
		if len(controls) == 0 {
			return w.markedRow(b.Rows[i], width)
		}
		beside := stack(0)
		if i == marked {
			beside = w.blocks(controls, controlsWidth-2*gap, onCard).padded(0, controlsPadY, nil)
		}
		textWidth := listWidth - controlsWidth
		return sideBySide([]float32{textWidth, controlsWidth - 2*gap}, []piece{w.markedRow(b.Rows[i], textWidth), beside})
	}

	w.rows(b.ID, r, &rowList.cursor, len(b.Rows), func(i int) float32 { return rowAt(i, r.W).minHeight }, func(i int, r rect) {
		row := b.Rows[i]
		clickable := r
		if len(controls) > 0 { // or a double click would mark the row and then hit its control
			clickable.W = listWidth - controlsWidth
		}
		t := target{Key: RowKey(b.ID, cmp.Or(row.ID, strconv.Itoa(i))), Owner: b.ID, HasCursor: row.On}
		t.Press = func() {
			if !row.Off {
				w.send(page.Picked{ID: b.ID, Row: row.ID})
			}
		}

		state := w.Target(clickable, w.describeRow(row, false /* ticks */, t))
		w.rowBackground(r, row.On, i == len(b.Rows)-1, surface.State{Hovered: state.Hovered && !row.Off})
		rowAt(i, r.W).draw(r)
	})

	if isNew && b.Kind == page.Suggestions {
		w.Reveal(r)
	}
}

// rowControlsWidth returns the width that the controls of a marked row take at the right of a list.
func rowControlsWidth(list rect) float32 {
	const maxWidth, share = 360, 0.4
	return min(maxWidth, float32(int(list.W*share)))
}

func (w *Window) markedRow(row page.Row, width float32) piece {
	if row.Warn && row.Glyph == "" {
		row.Glyph = "warning"
	}
	return w.compactRow(row, false /* ticks */, width-2*gap).padded(gap, 0, nil)
}

// spokenMatch returns the text of the row that a field's arrow keys have marked, or "". A screen
// reader gets it with the field, since the focus never reaches the row.
func (w *Window) spokenMatch(field page.Block) string {
	// A field with Steps set moves the mark in the first Suggestions or Diary block after it.
	// isBelow is true from this field on. Another field with Steps takes the list over, unless it
	// is Inline, which means that it shares this field's line.
	isBelow := false
	for _, b := range w.page.Blocks() {
		switch {
		case b.Steps:
			sharesFieldsLine := isBelow && b.Inline
			isBelow = b.ID == field.ID || sharesFieldsLine
		case isBelow && (b.Kind == page.Suggestions || b.Kind == page.Diary):
			if i := selectedIndex(b.Rows); i >= 0 {
				return w.describeRow(b.Rows[i], false /* ticks */, target{}).Label
			}
			return ""
		}
	}
	return ""
}
