package framed

import (
	"slices"

	"fyne.io/fyne/v2"

	"okienko/internal/ui/a11y"
	"okienko/internal/ui/page"
	"okienko/internal/window/page/surface"
)

// A Thumbs block is a grid of tiles, one for each of its Rows, with a picture and a caption. If the
// block is Movable, the user can reorder the tiles by dragging, or with Ctrl and the arrow keys.

const thumbPad = 6

var minThumbWidth = map[page.ThumbSize]float32{page.SmallThumbs: 92, page.RegularThumbs: 144, page.PageThumbs: 144}

// thumbGrid is the state of a Thumbs block.
type thumbGrid struct {
	list             // the cursor among the tiles
	lines     cursor // the cursor among the lines of tiles, for scrolling
	block     page.Block
	columns   int
	tile      rect   // the first visible tile
	dragged   string // the ID of the row that is being dragged, or ""
	dropIndex int    // where it would be dropped; -1 once Esc has cancelled the drag
}

// hasSelection reports whether the grid has a single selected tile, which then follows the cursor.
func (g *thumbGrid) hasSelection() bool {
	return !g.block.MultiSelect && selectedIndex(g.block.Rows) >= 0
}

// indexAt returns the index of the tile that is nearest to a point. The result may lie one line
// above or below the visible lines, so that dragging past an edge scrolls the grid.
func (g *thumbGrid) indexAt(p fyne.Position) int {
	column := max(0, min(int((p.X-g.tile.X)/g.tile.W), g.columns-1))

	// line counts from the first visible line. Adding 1 before the conversion and subtracting it
	// afterwards rounds down, so that a point just above the grid gives -1 rather than 0.
	line := max(-1, min(int((p.Y-g.tile.Y)/g.tile.H+1)-1, g.lines.visibleRows))
	return min(max(0, g.lines.top+line)*g.columns+column, len(g.block.Rows)-1)
}

// thumbs lays out a Thumbs block.
func (w *Window) thumbs(b page.Block, width float32) piece {
	if len(b.Rows) == 0 {
		return w.text(w.localize(b.Empty), bodyStyle.WithColour(w.SecondaryText), width)
	}

	g := w.stateOf[thumbGrid]("thumbs " + b.ID + pageKey(w.page))
	g.block = b
	if g.version != w.version {
		g.version = w.version
		g.syncCursor(b)
	}
	g.cursorID = b.Rows[g.row].ID

	var itemWidth, pictureHeight float32
	g.columns, itemWidth, pictureHeight = tileSize(b, width-2*cardInset)
	height := pictureHeight + 2*thumbPad + cardInset + smallStyle.LineHeight()
	if slices.ContainsFunc(b.Rows, func(r page.Row) bool { return !r.Detail.Empty() }) {
		height += tinyStyle.LineHeight()
	}

	lines := (len(b.Rows) + g.columns - 1) / g.columns
	p := piece{minHeight: float32(min(lines, 2))*height + 2*cardInset, wantedHeight: float32(lines)*height + 2*cardInset}
	if b.FullHeight {
		p.minHeight = p.wantedHeight
	}

	p.draw = func(r rect) {
		w.card(r)
		state := w.Target(r, w.describeControl(b, a11y.List, w.gridTarget(g)))
		g.tile = area(r.X+cardInset, r.Y+cardInset, itemWidth, height)
		if g.needsScroll {
			g.needsScroll = false
			g.lines.moveTo(g.row / g.columns)
		}

		w.rows(b.ID, r.Inset(0, cardInset), &g.lines, lines, func(int) float32 { return height }, func(line int, r rect) {
			r.CutLeft(cardInset)
			for i := line * g.columns; i < min(len(b.Rows), (line+1)*g.columns); i++ {
				w.thumb(r.CutLeft(itemWidth), pictureHeight, g, i, state.HasFocusRing && i == g.row)
			}
		})
	}
	return p
}

// tileSize returns how many tiles of a Thumbs block share a line, their width, and the height of
// their pictures.
func tileSize(b page.Block, lineWidth float32) (columns int, width, pictureHeight float32) {
	columns = max(1, int(lineWidth/minThumbWidth[b.Size]))
	if b.Size != page.PageThumbs {
		width = float32(int(lineWidth) / columns)
		return columns, width, float32(int((width - 2*thumbPad) * aspectHeight / aspectWidth))
	}

	const maxPageHeight = 200
	aspect := aspectOf(b.Rows[0].Image)
	widest := maxPageHeight*aspect + 2*thumbPad
	columns = min(max(columns, int(lineWidth/widest)), len(b.Rows))
	width = float32(int(min(widest, lineWidth/float32(columns))))
	return columns, width, float32(int((width - 2*thumbPad) / aspect))
}

// pickThumb moves the cursor to tile i, and sends Picked unless the tile is disabled.
func (w *Window) pickThumb(g *thumbGrid, i int) {
	g.moveTo(i)
	if !g.block.Rows[i].Off {
		w.send(page.Picked{ID: g.block.ID, Row: g.block.Rows[i].ID})
	}
}

// gridTarget returns the grid's stop, which takes its keys.
func (w *Window) gridTarget(g *thumbGrid) target {
	b := g.block
	n := len(g.block.Rows)
	perPage := g.columns * max(1, g.lines.visibleRows)
	steps := map[string]int{
		surface.Left: -1, surface.Right: 1, surface.Up: -g.columns, surface.Down: g.columns,
		surface.PageUp: -perPage, surface.PageDown: perPage, surface.Home: -n, surface.End: n,
	}
	reorderSteps := map[string]int{}
	for _, key := range []string{surface.Left, surface.Right, surface.Up, surface.Down, surface.Home, surface.End} {
		reorderSteps["Ctrl+"+key] = steps[key]
	}

	onCursorMoved := func() {
		if g.hasSelection() {
			w.pickThumb(g, g.row)
		}
	}
	return target{
		Key:     b.ID,
		TabStop: true,
		Rune: func(c rune) {
			if found := g.seek(c, n, func(i int) string { return w.localize(b.Rows[i].Text) }); found {
				onCursorMoved()
			}
		},
		Keys: func(key string) bool {
			// A key is in at most one of the two maps, and the other gives 0.
			to := max(0, min(g.row+steps[key]+reorderSteps[key], n-1))
			switch {
			case steps[key] != 0:
				g.moveTo(to)
				onCursorMoved()
			case reorderSteps[key] != 0 && b.Movable:
				w.moveThumb(g, b.Rows[g.row].ID, to)
			case key == surface.Esc && g.dragged != "":
				g.dropIndex = -1
			case key == surface.Enter && g.hasSelection():
				w.send(page.Opened{ID: b.ID, Row: b.Rows[g.row].ID})
			case key == surface.Space || key == surface.Enter && !b.MultiSelect:
				w.pickThumb(g, g.row)
			default:
				return false
			}
			return true
		},
	}
}

// moveThumb asks the flow to move a row to index to. It does nothing if to is out of range or the
// row is already there.
func (w *Window) moveThumb(g *thumbGrid, row string, to int) {
	if 0 <= to && to < len(g.block.Rows) && g.block.Rows[to].ID != row {
		g.lines.moveTo(to / g.columns)
		w.send(page.Moved{ID: g.block.ID, Row: row, To: to})
	}
}

// thumbTarget returns the target of tile i.
func (w *Window) thumbTarget(g *thumbGrid, i int) target {
	b, row := g.block, g.block.Rows[i]
	t := w.describeRow(row, b.MultiSelect, target{
		Key:       RowKey(b.ID, row.ID),
		Owner:     b.ID,
		HasCursor: i == g.row,
		Press:     func() { w.pickThumb(g, i) },
	})
	if g.hasSelection() && row.On {
		t.DoubleClick = func() { w.send(page.Opened{ID: b.ID, Row: row.ID}) }
	}

	if !b.Movable {
		return t
	}

	// Point is called when the button goes down on this tile, which starts the drag, and then for
	// each move of the mouse.
	t.Point = func(p fyne.Position) {
		if g.dragged != row.ID {
			g.dragged = row.ID
			g.dropIndex = i
			g.row = i
		} else if g.dropIndex >= 0 { // otherwise Esc has cancelled the drag
			g.dropIndex = g.indexAt(p)
			g.lines.moveTo(g.dropIndex / g.columns)
		}
	}
	t.Drop = func() {
		g.dragged = ""
		w.moveThumb(g, row.ID, g.dropIndex)
	}
	return t
}

// thumb draws tile i. During a drag, a bar beside a tile shows where the dragged tile would go.
func (w *Window) thumb(r rect, pictureHeight float32, g *thumbGrid, i int, hasFocusRing bool) {
	const (
		hoverInset      = 2
		ringExtraRadius = 3
		dropBarWidth    = 4
		halfDropBar     = 2
	)

	row := g.block.Rows[i]
	state := w.Target(r, w.thumbTarget(g, i))
	if row.On {
		w.Fill(r.Inset(2, 2), w.Highlight, radius)
		w.Outline(r.Inset(2, 2), w.Action, radius)
	} else if state.Hovered && !row.Off {
		w.Fill(r.Inset(hoverInset, hoverInset), w.Hover, radius)
	}
	if hasFocusRing {
		w.Outline(r.Inset(-1, -1), w.FocusRing, radius+ringExtraRadius)
		defer w.showTruncatedTexts(r, len(w.Elements())) // covers the texts that are drawn below
	}

	// The dragged tile is at g.row. It lands before a tile that precedes it, and after a tile that
	// follows it.
	if g.dragged != "" && i == g.dropIndex && i != g.row {
		bar := area(r.X-halfDropBar, r.Y, dropBarWidth, r.H)
		if i > g.row {
			bar.X += r.W
		}
		w.Fill(bar, w.Action, 2)
	}

	r = r.Inset(thumbPad, thumbPad)
	frame := r.CutTop(pictureHeight)
	w.rowPicture(frame, g.block.ID, row)
	if g.block.MultiSelect {
		w.tickBox(area(frame.X, frame.Y, tickHeight, tickHeight), row.On, row.Off)
	}
	if end := w.localize(row.End); end != "" {
		corner := frame.CutBottom(tinyStyle.LineHeight())
		corner = corner.CutRight(min(corner.W, w.Width(end, tinyStyle)+smallGap))
		w.Box(corner, w.Card, w.Border, 0)
		w.Text(corner, end, tinyStyle.WithColour(w.Foreground).Centred().Truncatable())
	}

	r.CutTop(cardInset)
	w.Text(r.CutTop(smallStyle.LineHeight()), w.localize(row.Text), labelStyle.WithColour(w.textColour(row.Off)).Truncatable())
	detail := w.localize(row.Detail)
	style := tinyStyle.WithColour(w.SecondaryText).Truncatable()
	if w.Height(detail, style, r.W) <= r.H {
		w.Paragraph(r, detail, style)
	} else {
		w.Text(r.CutTop(style.LineHeight()), detail, style)
	}
}
