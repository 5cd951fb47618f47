package framed

import (
	"cmp"
	"slices"
	"strconv"

	"okienko/internal/ui/a11y"
	"okienko/internal/ui/page"
	"okienko/internal/window/page/surface"
)

// A List block shows rows of text. The cursor is the row that the keyboard is on, and belongs to
// the window. The selection belongs to the flow (the program's logic), which marks a row with On
// and disables it with Off. With MultiSelect, On is a tick instead.

const (
	minRows   = 4 // a list or table keeps about this many rows visible before the page scrolls
	cardInset = 4 // keeps rows clear of a card's round corners
)

// list is the state of a List block.
type list struct {
	cursor
	selectedID, cursorID string // the IDs of the row that was last selected, and of the row under the cursor
	version              int    // the Window.version for which syncCursor was last called
}

// syncCursor updates the cursor for a new page. The cursor stays on its row, or moves to a newly
// selected row.
func (l *list) syncCursor(b page.Block) {
	if i := slices.IndexFunc(b.Rows, func(r page.Row) bool { return r.ID == l.cursorID }); i >= 0 && l.cursorID != "" {
		l.row = i
	}
	if i := selectedIndex(b.Rows); i >= 0 && !b.MultiSelect && b.Rows[i].ID != l.selectedID {
		l.selectedID = b.Rows[i].ID
		l.moveTo(i)
	}
	l.row = min(l.row, len(b.Rows)-1)
}

// selectedIndex returns the index of the first row that is On, or -1.
func selectedIndex(rows []page.Row) int {
	return slices.IndexFunc(rows, func(r page.Row) bool { return r.On })
}

// list lays out a List block: rows whose texts wrap. The arrow keys only move the cursor; Space,
// Enter or a click picks a row.
func (w *Window) list(b page.Block, width float32) piece {
	if len(b.Rows) == 0 {
		return w.text(w.localize(b.Empty), bodyStyle.WithColour(w.SecondaryText), width)
	}

	l := w.stateOf[list]("list " + b.ID + pageKey(w.page))
	if l.version != w.version {
		l.version = w.version
		l.syncCursor(b)
	}
	l.cursorID = b.Rows[l.row].ID

	// The 2 units are the card's borders.
	row := func(i int) piece { return w.listRow(b.Rows[i], b.MultiSelect, width-2-2*gap) }

	// The list wants the height of all its rows, and needs the height of the first minRows, or of
	// all rows with FullHeight. Rows beyond the window's height need not be measured.
	p := piece{wantedHeight: 2 * cardInset}
	for i := 0; i < len(b.Rows) && (b.FullHeight || p.wantedHeight < w.Window().H); i++ {
		p.wantedHeight += row(i).minHeight
		if b.FullHeight || i < minRows {
			p.minHeight = p.wantedHeight
		}
	}

	pick := func(i int) {
		l.moveTo(i)
		if !b.Rows[i].Off {
			w.send(page.Picked{ID: b.ID, Row: b.Rows[i].ID})
		}
	}
	p.draw = func(r rect) {
		w.card(r)
		onKey := func(key string) bool {
			if key == surface.Space || key == surface.Enter && !b.MultiSelect {
				pick(l.row)
				return true
			}
			return l.move(key, len(b.Rows))
		}
		state := w.Target(r, w.describeControl(b, a11y.List, target{
			Key:     b.ID,
			TabStop: true,
			Rune:    func(c rune) { l.seek(c, len(b.Rows), func(i int) string { return w.localize(b.Rows[i].Text) }) },
			Keys:    onKey,
		}))

		height := func(i int) float32 { return row(i).minHeight }
		w.rows(b.ID, r.Inset(1, cardInset), &l.cursor, len(b.Rows), height, func(i int, r rect) {
			it := b.Rows[i]
			rowState := w.Target(r, w.describeRow(it, b.MultiSelect, target{
				Key:       RowKey(b.ID, cmp.Or(it.ID, strconv.Itoa(i))),
				Owner:     b.ID,
				HasCursor: i == l.row,
				Press:     func() { pick(i) },
			}))
			w.rowBackground(r, it.On && !b.MultiSelect, i == len(b.Rows)-1, surface.State{
				Hovered:      rowState.Hovered && !it.Off,
				HasFocusRing: state.HasFocusRing && i == l.row,
			})
			row(i).draw(r.Inset(gap, 0))
		})
	}
	return p
}

// listRow lays out a row of a List: its text above its detail, and its End at the right. With
// ticks, the row begins with a tick box.
func (w *Window) listRow(row page.Row, ticks bool, width float32) piece {
	detail := smallStyle.WithColour(w.SecondaryText)
	if ticks {
		row.On = row.On || row.Glyph == "square-check" // a flow may also give the tick as the row's icon
		row.Glyph = ""
		width -= iconRoom
	}
	if row.Warn {
		detail.Colour = w.Alert
		width -= iconRoom
	}
	width -= w.rowPrefixWidth(row)

	const maxEndShare = 0.45
	endWidth := min(w.Width(w.localize(row.End), bodyStyle), float32(int(width*maxEndShare)))
	width -= endWidth + min(endWidth, gap) // no gap without an End
	end := w.text(w.localize(row.End), bodyStyle.WithColour(w.SecondaryText).Trailing(), endWidth)
	words := stack(0,
		w.text(w.localize(row.Text), bodyStyle.WithColour(w.textColour(row.Off)), width),
		w.text(w.localize(row.Detail), detail, width))

	return fixed(max(rowHeight, words.minHeight+gap, end.minHeight+gap), func(r rect) {
		if ticks {
			w.tickBox(area(r.CutLeft(iconRoom).X, r.Y, surface.IconSide, rowHeight), row.On, row.Off)
		}
		w.drawRowPrefix(&r, row)
		w.drawWarningIcon(&r, row)
		r = r.Inset(0, gap/2)
		words.draw(r)
		end.draw(r.CutRight(endWidth))
	})
}
