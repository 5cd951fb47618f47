package framed

import (
	"image"
	"reflect"
	"slices"

	"fyne.io/fyne/v2/canvas"

	"okienko/internal/brand/pictogram"
	"okienko/internal/devices/ticket"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/internal/window/page/surface"
	"okienko/widgets"
)

// This file draws simplified previews of what residents see: a kiosk's tiles, a printed ticket, and
// the hall display. They appear beside the forms that change these things.

const (
	maxPreviewWidth = maxFormWidth
	minTwoTileWidth = 460 // the width from which tiles are in pairs
)

// tiles returns a preview of a kiosk's page.
func (w *Window) tiles(b page.Block, width float32) piece {
	perRow := 1
	if len(b.Items) > 1 && width >= minTwoTileWidth {
		perRow = 2
	}

	itemWidth := min(maxPreviewWidth, columnWidth(width, perRow))
	var rows []piece
	for line := range slices.Chunk(b.Items, perRow) {
		var tiles []piece
		for _, it := range line {
			tiles = append(tiles, w.tile(it, itemWidth))
		}
		rows = append(rows, sideBySide([]float32{itemWidth, itemWidth}, tiles))
	}
	return stack(smallGap, rows...)
}

// previewTextSize is the size of ordinary text in the previews of the hall display.
const previewTextSize = 15

// tile lays out one kiosk button. The item's Glyph is a pictogram, the name of an icon, or the
// letters of a ticket series.
func (w *Window) tile(it screen.Item, width float32) piece {
	const baseHeight = 4 // the thicker border at the bottom
	const maxLetters = 3 // a longer Glyph is the name of an icon
	room := width - rowHeight - 3*gap
	words := w.text(w.localize(it.Label), leadStyle.WithColour(w.textColour(it.Off)), room)
	if len(it.Detail) > 0 {
		words = stack(0, words, w.text(w.localize(it.Detail[0]), smallStyle.WithColour(w.SecondaryText), room))
	}

	return fixed(max(rowHeight, words.minHeight)+2*gap+baseHeight, func(r rect) {
		w.Fill(r, w.Border, gap)
		r.H -= baseHeight
		w.Fill(r.Inset(2, 2), w.Card, gap-2)

		r.CutLeft(gap)
		symbol := r.CutLeft(rowHeight).Centre(rowHeight, rowHeight)
		if pictogram.IsGlyph(it.Glyph) {
			w.pictogramPlate(symbol, it.Glyph)
		} else if len([]rune(it.Glyph)) > maxLetters {
			w.Icon(symbol, widgets.Icon(it.Glyph), w.Action)
		} else if it.Glyph != "" {
			w.plate(symbol, it.Glyph, leadStyle)
		}
		words.draw(r.Centre(room, words.minHeight))
	})
}

// paper is the state of a ticket preview. It caches the image, which is costly to render.
type paper struct {
	content page.Ticket
	pixels  image.Point // the size of image
	image   canvas.Image
}

// paper lays out a preview of the top of a printed ticket: the number, the service and the
// directions.
func (w *Window) paper(b page.Block) piece {
	const width, height = 188, 184
	return fixed(height+2, func(r rect) {
		p := w.stateOf[paper]("paper " + b.ID)
		r.W = min(r.W, width+2)
		r.H = height + 2
		if !w.IsVisible(r) {
			return
		}
		w.Box(r, colour{}, w.Border, 0)

		r = r.Inset(1, 1)
		w.AddObject(r, &p.image)
		pixels := image.Pt(w.Pixels(r.W), w.Pixels(r.H))
		if pixels != p.pixels || !reflect.DeepEqual(p.content, b.Ticket) {
			// Render the whole ticket, and cut off its top part in the proportions of r.
			sheet := ticket.Preview(ticket.Content(b.Ticket), ticket.Head80)
			top := sheet.Bounds()
			top.Max.Y = top.Min.Y + min(top.Dy(), int(float32(top.Dx())*r.H/r.W))
			eraseCutLine(sheet, top.Max.Y)
			p.content = b.Ticket
			p.pixels = pixels
			p.image.Image = shrink(sheet.SubImage(top).(*image.Gray), pixels.X, pixels.Y)
			p.image.ScaleMode = canvas.ImageScaleFastest
			p.image.Refresh()
		}
	})
}

// eraseCutLine whitens the line of print that a cut at y would halve. It works upwards until it
// meets a row of pixels without ink.
func eraseCutLine(sheet *image.Gray, y int) {
	for r := sheet.Bounds(); y >= r.Min.Y && y < r.Max.Y; y-- {
		row := sheet.Pix[sheet.PixOffset(r.Min.X, y):][:r.Dx()]
		if slices.Min(row) > 0x7F { // even the darkest pixel is nearer to white than to black
			return
		}
		for x := range row {
			row[x] = 0xFF
		}
	}
}

// calls lays out a preview of the hall display's calls, in the display's own colours. The first row
// is the newest call, and is highlighted.
//
// In each row, End is the ticket's number, Letter is the figure in the second column, and Detail is
// the text at the right. The first row's Text is the heading of the second column.
func (w *Window) calls(b page.Block) piece {
	const (
		headHeight, height, numberWidth, figureWidth = 26, 48, 96, 80
		numberInset                                  = 5
	)

	board := widgets.Board
	return fixed(headHeight+float32(len(b.Rows))*height+smallGap, func(r rect) {
		r.W = min(r.W, maxPreviewWidth)
		w.Box(r, board[widgets.Background], w.Rule, cardRadius)

		r = r.Inset(gap, smallGap/2)
		top := r.CutTop(headHeight)
		small := tinyStyle.WithColour(board[widgets.Soft]).Truncatable()
		w.Text(top.CutLeft(numberWidth), w.localizeKey("hall.head_number"), small.Centred())

		for i, call := range b.Rows {
			row := r.CutTop(height)
			w.Fill(row.CutTop(1), board[widgets.Highlight], 0)
			numberFrame := row.CutLeft(numberWidth).Inset(0, numberInset)
			style := titleStyle.WithColour(board[widgets.Soft]).Centred().Truncatable()
			numberStyle := style
			if i == 0 {
				w.Text(top.CutLeft(figureWidth), w.localize(call.Text), small.Centred())
				style.Colour = board[widgets.Foreground]
				numberStyle.Colour = board[widgets.OnCall]
				w.Fill(numberFrame, board[widgets.Call], smallGap)

				// Draw the frame's bottom again with almost square corners.
				w.Fill(area(numberFrame.X, numberFrame.Bottom()-smallGap, numberFrame.W, smallGap), board[widgets.Call], 1)
			}

			w.Text(numberFrame, w.localize(call.End), numberStyle)
			if call.Letter != "" {
				w.Text(row.CutLeft(figureWidth), call.Letter, style)
			}
			row.CutLeft(gap)
			w.CentredParagraph(row, w.localize(call.Detail), surface.TextStyle{Size: previewTextSize, Colour: style.Colour, MayTruncate: true})
		}
	})
}

// queues returns a preview of the hall's list of waiting numbers. In each row, Text is the queue's
// name and Detail has its numbers.
func (w *Window) queues(b page.Block) piece {
	const headHeight, height, lineHeight, numbersWidth = 26, 36, 22, 136
	return fixed(headHeight+float32(len(b.Rows))*height+smallGap, func(r rect) {
		r.W = min(r.W, maxPreviewWidth)
		w.Box(r, w.Background, w.Rule, cardRadius)
		r = r.Inset(gap, smallGap/2)

		top := r.CutTop(headHeight)
		w.Text(top, w.localizeKey("hall.waiting"), tinyStyle.WithColour(w.SecondaryText).Truncatable())
		for _, q := range b.Rows {
			row := r.CutTop(height)
			w.Fill(row.CutTop(1), w.Rule, 0)
			row.CutTop(smallGap)
			row = row.CutTop(lineHeight)
			w.Text(row.CutRight(numbersWidth), w.localize(q.Detail), leadStyle.WithColour(w.Foreground).Truncatable())
			w.Text(row, w.localize(q.Text), surface.TextStyle{Size: previewTextSize, Colour: w.Foreground, MayTruncate: true})
		}
	})
}
