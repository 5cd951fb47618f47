package framed

import (
	"slices"

	"okienko/internal/ui/a11y"
	"okienko/internal/ui/page"
	"okienko/internal/window/page/surface"
)

// minListRows is how many rows of a list a panel keeps visible before its form scrolls.
const minListRows = 3

// list lays out a List in a panel, where it takes the spare height. The host moves its cursor (see
// [Panel.Set]), so that the arrow keys work from every control.
func (p *Panel) list(b page.Block, width float32) piece {
	w := p.w
	if len(b.Rows) == 0 && b.Empty.Empty() {
		return stack(0)
	}

	c := w.stateOf[cursor](w.page.Name + " " + b.ID)
	at := slices.IndexFunc(b.Rows, func(r page.Row) bool { return r.ID == p.listCursor && r.ID != "" })
	if at != c.row {
		c.moveTo(at)
	}

	rowAt := func(i int) piece { return w.compactRow(b.Rows[i], b.MultiSelect, width-smallGap-pad) }
	minHeight := float32(minListRows * rowHeight)
	if len(b.Rows) > 0 {
		minHeight = max(minHeight, rowAt(max(0, c.row)).minHeight)
	}

	const borders = 2
	return piece{minHeight: minHeight + borders, wantedHeight: float32(len(b.Rows) * rowHeight), stretch: stretchFirst, draw: func(r rect) {
		w.Box(r, w.Card, w.Rule, radius)
		if len(b.Rows) == 0 {
			w.Paragraph(r.Inset(smallGap, smallGap), w.localize(b.Empty), bodyStyle.WithColour(w.SecondaryText))
			return
		}

		w.focusRing(r, w.Target(r, p.listTarget(b, c)))
		w.rows(b.ID, r.Inset(1, 1), c, len(b.Rows), func(i int) float32 { return rowAt(i).minHeight }, func(i int, r rect) {
			row := b.Rows[i]
			t := w.describeRow(row, b.MultiSelect, target{
				Key:       RowKey(b.ID, row.ID),
				Parent:    b.ID,
				HasCursor: i == c.row,
				Press:     func() { w.send(page.Picked{ID: b.ID, Row: row.ID}) },
			})
			t.States |= a11y.Selected.If(i == c.row)
			s := w.Target(r, t)
			s.Hovered = s.Hovered && !row.Off
			w.rowBackground(r, i == c.row, false, s)
			rowAt(i).draw(area(r.X+smallGap, r.Y, width-smallGap-pad, r.H))
		})
	}}
}

// listTarget returns a list's stop. Space picks the marked row. The arrow keys scroll a list in
// which no row can be picked.
func (p *Panel) listTarget(b page.Block, c *cursor) target {
	return p.w.describeControl(b, a11y.List, target{Key: b.ID, TabStop: true, Keys: func(key string) bool {
		if key == surface.Space && c.row >= 0 {
			p.w.send(page.Picked{ID: b.ID, Row: b.Rows[c.row].ID})
			return true
		}

		top, moves := stepByKey(key, c.top, len(b.Rows), c.visibleRows)
		// If any row can be picked, the arrows are left to the host, which moves the cursor.
		if !moves || slices.ContainsFunc(b.Rows, func(r page.Row) bool { return !r.Off }) {
			return false
		}
		c.top = top
		return true
	}})
}

// compactRow lays out a row whose texts wrap. The detail is beside the text if it fits there, and
// otherwise below.
func (w *Window) compactRow(row page.Row, ticks bool, width float32) piece {
	const padY = 6

	if ticks {
		row.Glyph = "" // the tick box takes its place
		width -= iconRoom
	}

	text := w.localize(row.Text)
	detail := w.localize(row.Detail)
	end := w.localize(row.End)
	textStyle := bodyStyle.WithColour(w.Foreground)
	detailStyle := smallStyle.WithColour(w.SecondaryText)
	if row.Off { // it cannot be picked, but must stay readable
		textStyle.Colour = w.SecondaryText
	}

	const maxEndShare = 0.4
	endWidth := min(w.Width(end, detailStyle), float32(int(width*maxEndShare)))
	room := width - w.rowPrefixWidth(row) - endWidth - gap
	words := stack(0, w.text(text, textStyle, room), w.text(detail, detailStyle, room))
	if w.Width(text, textStyle)+gap+w.Width(detail, detailStyle) <= room {
		words = fixed(textStyle.LineHeight(), func(r rect) {
			r.H = textStyle.LineHeight()
			r.CutLeft(w.Text(r, text, textStyle) + gap)
			w.Text(r, detail, detailStyle)
		})
	}
	endText := w.text(end, detailStyle.Trailing(), endWidth).padded(0, 1, nil)
	all := sideBySide([]float32{room, endWidth}, []piece{words, endText}).padded(0, padY, nil)

	return fixed(all.minHeight, func(r rect) {
		if ticks {
			w.tickBox(area(r.CutLeft(iconRoom).X, r.Y, surface.IconSide, rowHeight), row.On, row.Off)
		}
		w.drawRowPrefix(&r, row)
		all.draw(r)
	})
}
