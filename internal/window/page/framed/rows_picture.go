package framed

import (
	"image"
	"image/color"
	"slices"

	"fyne.io/fyne/v2/canvas"

	"okienko/internal/ui/a11y"
	"okienko/internal/ui/page"
	"okienko/widgets"
)

// Rows of tables and thumbnails can have pictures. The flow loads them on demand: each drawing
// collects the names of the visible pictures and sends them as page.PicturesVisible, and a later
// page brings the images.

// The size of a table's row that has a picture.
const (
	pictureRowHeight = 48
	pictureCellWidth = 72
)

// picture fills r with an image and draws a border, without which a light image would have no
// visible edge. The key identifies the image object between drawings.
func (w *Window) picture(r rect, key string, img image.Image) {
	shown := w.stateOf[canvas.Image]("photo " + key)
	w.AddObject(r.Inset(1, 1), shown)
	if shown.Image != img {
		shown.Image = img
		shown.Refresh()
	}
	w.Box(r, colour{}, w.Border, 0)
}

// aspectOf returns an image's width divided by its height.
func aspectOf(img image.Image) float32 {
	size := img.Bounds().Size()
	return float32(max(1, size.X)) / float32(max(1, size.Y))
}

// rowPicture draws a row's image within r, or its icon until the image has been loaded.
func (w *Window) rowPicture(r rect, block string, row page.Row) {
	if row.Picture != "" {
		w.visiblePictures = append(w.visiblePictures, row.Picture)
	}

	w.Fill(r, w.Hover, 0)
	switch img := row.Image.(type) {
	case nil:
		w.Icon(r, widgets.Icon(row.Glyph), w.SecondaryText)
	case *image.Uniform:
		w.Box(r, color.NRGBAModel.Convert(img.C).(colour), w.Border, 0)
	default:
		width := min(r.W, r.H*aspectOf(img))
		w.picture(r.Centre(width, width/aspectOf(img)), RowKey(block, row.ID), img)
	}
}

// reportVisiblePictures ends a drawing. It tells the flow which pictures are in sight, if those have changed.
func (w *Window) reportVisiblePictures() {
	visible := w.visiblePictures
	w.visiblePictures = nil
	if !slices.Equal(visible, w.reportedPictures) {
		w.reportedPictures = visible
		w.send(page.PicturesVisible{Pictures: visible})
	}
}

// photos lays out a Photos block: pictures side by side at one height, in several lines if they
// would otherwise be too small.
func (w *Window) photos(b page.Block, width float32) piece {
	minHeight, maxHeight := float32(150), float32(340)
	if b.Size == page.SmallThumbs {
		minHeight, maxHeight = 100, 240
	}

	heightToFit := func(rows []page.Row) float32 {
		var aspects float32
		for _, row := range rows {
			aspects += aspectOf(row.Image)
		}
		return float32(int((width - gap*float32(len(rows)-1)) / aspects))
	}

	var lines []piece
	for rows := b.Rows; len(rows) > 0; {
		n := 1
		for n < len(rows) && heightToFit(rows[:n+1]) >= minHeight {
			n++
		}
		maxHeight = min(maxHeight, heightToFit(rows[:n]))
		lines = append(lines, w.photoLine(b, rows[:n], maxHeight))
		rows = rows[n:]
	}
	return stack(smallGap, lines...)
}

// photoLine lays out one line of pictures, with their captions below.
func (w *Window) photoLine(b page.Block, rows []page.Row, height float32) piece {
	var captionHeight float32
	if !rows[0].Text.Empty() {
		captionHeight = tinyStyle.LineHeight() + cardInset
	}
	return fixed(height+captionHeight, func(r rect) {
		for _, row := range rows {
			cell := r.CutLeft(height * aspectOf(row.Image))
			key := RowKey(b.ID, row.ID)
			r.CutLeft(gap)
			frame := cell.CutTop(height)
			w.picture(frame, key, row.Image)
			w.AddNode(frame, target{Key: key, Role: a11y.Image, Label: w.localize(b.Text)})

			style := tinyStyle.WithColour(w.SecondaryText)
			if row.Warn && captionHeight > 0 {
				style = tinyStyle.WithColour(w.Alert)
				w.Icon(cell.CutLeft(plateSide), widgets.IconWarning, w.Alert)
			}
			w.Text(cell, w.localize(row.Text), style.Truncatable())
		}
	})
}
