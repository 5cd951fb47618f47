package framed

import (
	"image"
	"image/color"
	"slices"

	"fyne.io/fyne/v2/canvas"

	"okienko/internal/ui/page"
	"okienko/widgets"
)

// The size of a table's row that has a picture.
const (
	picturedHigh = 48
	picturedWide = 72
)

// picture fills r with an image, and gives it an edge: a light one has none of its own.
func (w *Window) picture(r rect, key string, m image.Image) {
	shown := kept[canvas.Image](w, "photo "+key)
	if w.Place(r.Inset(1, 1), shown); shown.Image != m {
		shown.Image = m
		shown.Refresh()
	}
	w.Box(r, colour{}, w.Edge, 0)
}

func aspectOf(m image.Image) float32 {
	size := m.Bounds().Size()
	return float32(max(1, size.X)) / float32(max(1, size.Y))
}

// rowPicture draws a row's image within r, or its icon until there is one.
func (w *Window) rowPicture(r rect, block string, row page.Row) {
	if row.Picture != "" {
		w.sighted = append(w.sighted, row.Picture)
	}
	w.Fill(r, w.Hover, 0)
	switch m := row.Image.(type) {
	case nil:
		w.Icon(r, widgets.Icon(row.Glyph), w.Soft)
	case *image.Uniform:
		w.Box(r, color.NRGBAModel.Convert(m.C).(colour), w.Edge, 0)
	default:
		wide := min(r.W, r.H*aspectOf(m))
		w.picture(r.Centre(wide, wide/aspectOf(m)), RowKey(block, row.ID), m)
	}
}

// reportSighted ends a drawing.
func (w *Window) reportSighted() {
	sighted := w.sighted
	if w.sighted = nil; !slices.Equal(sighted, w.reported) {
		w.reported = sighted
		w.send(page.Sighted{Pictures: sighted})
	}
}

// photos returns pictures side by side at one height, and in more lines if they would be too small.
func (w *Window) photos(b page.Block, width float32) piece {
	least, most := float32(150), float32(340)
	switch b.Size {
	case page.SmallThumbs:
		least, most = 100, 240
	case page.LargeThumbs:
		least, most = 280, max(280, float32(int(w.Window().H*0.62)))
	}
	fitting := func(rows []page.Row) float32 {
		var aspects float32
		for _, row := range rows {
			aspects += aspectOf(row.Image)
		}
		return float32(int((width - gap*float32(len(rows)-1)) / aspects))
	}
	var lines []piece
	for rows := b.Rows; len(rows) > 0; {
		n := 1
		for n < len(rows) && fitting(rows[:n+1]) >= least {
			n++
		}
		most = min(most, fitting(rows[:n]))
		lines, rows = append(lines, w.photoLine(b, rows[:n], most)), rows[n:]
	}
	return stack(near, lines...)
}

func (w *Window) photoLine(b page.Block, rows []page.Row, high float32) piece {
	var caption float32
	if !rows[0].Text.Empty() {
		caption = tinyType.Pitch() + rim
	}
	return fixed(high+caption, func(r rect) {
		for _, row := range rows {
			cell, key := r.CutLeft(high*aspectOf(row.Image)), RowKey(b.ID, row.ID)
			r.CutLeft(gap)
			frame := cell.CutTop(high)
			w.picture(frame, key, row.Image)
			w.Target(frame, target{Key: key, Label: w.say(b.Text), Tip: w.say(b.Hint), Press: func() { w.send(page.Picked{ID: b.ID, Row: row.ID}) }})
			t := tinyType.In(w.Soft)
			if row.Warn && caption > 0 {
				t = tinyType.In(w.Alert)
				w.Icon(cell.CutLeft(plateSide), widgets.IconWarning, w.Alert)
			}
			w.Text(cell, w.say(row.Text), t.Cuttable())
		}
	})
}
