package framed

import (
	"image"
	"image/color"

	"fyne.io/fyne/v2/canvas"

	"okienko/internal/brand"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/widgets"
)

// This file draws the controls with which a manager sets a town's brand, meaning its colour and its
// crest: a colour picker, and previews of how residents will see the result.

// swatches lays out a choice of colours as a grid. Each option is a square of the colour followed
// by its name.
func (w *Window) swatches(b page.Block, width float32) piece {
	const height, side = 32, 20
	names := w.localizeAll(b.Options)
	widest := float32(0)
	for _, name := range names {
		widest = max(widest, w.Width(name, strongStyle)+side+3*smallGap)
	}

	perRow := max(1, int(width/widest))
	itemWidth := width / float32(perRow)
	return fixed(float32((len(names)+perRow-1)/perRow)*height, func(r rect) {
		w.focusRing(r, w.Target(r, w.chooser(b.ID, b)))
		for i, name := range names {
			cell := area(r.X+float32(i%perRow)*itemWidth, r.Y+float32(i/perRow)*height, itemWidth, height)
			style := bodyStyle.WithColour(w.textColour(b.Off))
			state := w.option(cell, b, i)
			if i == b.Chosen {
				style = strongStyle.WithColour(w.Action)
				w.selection(cell.Inset(1, 1), radius)
			} else if state.Hovered {
				w.Fill(cell.Inset(1, 1), w.Hover, radius)
			}

			// An option without a colour shows the hall display's default background.
			fill := widgets.Board[widgets.Background]
			if b.Swatches[i].IsSet() {
				fill = colour(b.Swatches[i])
			}
			w.Box(cell.CutLeft(side+2*smallGap).Centre(side, side), fill, w.Border, smallRadius)
			w.Text(cell, name, style.Truncatable())
		}
	})
}

// brandPreview lays out a BrandPreview block. There is always a preview of an information screen.
// If the block has a ticket, the hall display, the kiosk and the printed ticket follow, in two
// columns if they fit.
func (w *Window) brandPreview(b page.Block, width float32) piece {
	const minWidth, maxWidth = 210, 420
	itemWidth := min(columnWidth(width, 2), maxWidth)
	if itemWidth < minWidth || b.Ticket.Number == "" {
		itemWidth = min(width, maxWidth)
	}

	titled := func(key string, p piece) piece {
		return stack(2, w.text(w.localizeKey(key), smallStyle.WithColour(w.SecondaryText), itemWidth), p)
	}
	sketch := func(key string, draw func(rect, page.Block)) piece {
		const minHeight = 150
		height := max(minHeight, float32(int(itemWidth*aspectHeight/aspectWidth)))
		return titled(key, fixed(height, func(r rect) { draw(r.CutLeft(itemWidth), b) }))
	}

	slide := sketch("brand.on_screen", w.brandedSlide)
	if b.Ticket.Number == "" {
		return slide
	}

	all := []piece{
		slide,
		sketch("brand.on_hall", w.brandedHall),
		sketch("brand.on_kiosk", w.brandedKiosk),
		titled("brand.on_ticket", w.paper(b)),
	}
	if 2*itemWidth > width {
		return stack(gap, all...)
	}
	widths := []float32{itemWidth, itemWidth}
	return stack(gap, sideBySide(widths, all[:2]), sideBySide(widths, all[2:]))
}

// letterheadHeight applies to the previews of the hall display and the kiosk.
const letterheadHeight = 36

// letterhead draws the block's crest, if it has one, and then the name of the brand's owner. The
// caller has already filled r with background. The key identifies the preview, so that each preview
// keeps its own image object between drawings.
func (w *Window) letterhead(key string, r rect, b page.Block, background, foreground colour) {
	const (
		maxCrestAspect = 3   // the ratio of its width to its height
		maxCrestShare  = 0.4 // of the width
	)

	if crest := b.Brand.CrestOn(color.RGBA(background)); crest != nil {
		width, height := brand.Fit(crest, float64(min(maxCrestAspect*r.H, maxCrestShare*r.W)), float64(r.H))
		shown := w.stateOf[canvas.Image]("crest " + key)
		w.AddObject(r.CutLeft(float32(width)).Centre(float32(width), float32(height)), shown)
		if shown.Image != image.Image(crest) {
			shown.Image = crest
			shown.Refresh()
		}
		r.CutLeft(smallGap + 2)
	}
	w.Text(r, w.localize(b.Text), labelStyle.WithColour(foreground).Truncatable())
}

// brandedSlide draws the preview of an information screen. It shades the colours of a blue slide to
// the brand's colour; a bright colour gets dark text instead.
func (w *Window) brandedSlide(r rect, b page.Block) {
	const (
		minFooterHeight = 42
		heightPerFooter = 4
		messageHeight   = 56
		titleHeight     = 32
	)

	c := brand.ParseColour(b.Brand.Colour)
	foreground := colour(brand.White)
	shade := func(design uint32) colour { return colour(c.Shade(brand.RGB(design))) }
	background := shade(0x123A73)
	bar := shade(0x0A2550)
	accent := shade(0x9FD4FF)
	if c.IsBright() {
		dark := colour(brand.RGB(0x131C2B))
		background = colour(c.WithMinLuminance(brand.BackgroundLuminance))
		bar = colour(brand.White)
		foreground = dark
		accent = dark
	}

	w.Fill(r, background, 0)
	footer := r.CutBottom(max(minFooterHeight, r.H/heightPerFooter))
	w.Fill(footer, bar, 0)
	w.letterhead("slide", footer.Inset(gap, smallGap), b, bar, foreground)

	r = r.Centre(r.W-2*gap, messageHeight)
	w.Text(r.CutTop(titleHeight), w.localizeKey("brand.sample_title"), titleStyle.WithColour(foreground).Truncatable())
	w.Text(r, w.localizeKey("brand.sample_when"), strongStyle.WithColour(accent).Truncatable())
}

// brandedHall draws the preview of the hall display, with one call.
func (w *Window) brandedHall(r rect, b page.Block) {
	const (
		callHeight   = 72
		numberWidth  = 120
		numberHeight = 48
	)

	p := widgets.Board.Branded(b.Brand.Colour)
	w.Fill(r, p[widgets.Background], 0)
	r = r.Inset(gap, gap)
	w.letterhead("hall", r.CutTop(letterheadHeight), b, p[widgets.Background], p[widgets.Foreground])

	r = r.Centre(r.W, callHeight)
	numberFrame := r.CutTop(numberHeight).Centre(numberWidth, numberHeight)
	w.Fill(numberFrame, p[widgets.Call], smallGap)
	w.Text(numberFrame, b.Ticket.Number, titleStyle.WithColour(p[widgets.OnCall]).Centred())
	r.Y += smallGap
	w.Text(r, w.localize(phrase.T("hall.desk", "Number", "1")), strongStyle.WithColour(p[widgets.Foreground]).Centred())
}

// brandedKiosk draws the preview of the kiosk, with room for two services.
func (w *Window) brandedKiosk(r rect, b page.Block) {
	const letterSide = 26 // of the plate with a service's letter

	p := widgets.Day.Branded(b.Brand.Colour)
	w.Box(r, p[widgets.Background], w.Border, 0)
	r = r.Inset(gap, gap)
	w.letterhead("kiosk", r.CutTop(letterheadHeight), b, p[widgets.Background], p[widgets.Foreground])

	height := r.H / 2
	for _, service := range b.Rows {
		tile := r.CutTop(height)
		tile.CutTop(smallGap + 2)
		w.Box(tile, p[widgets.Surface], p[widgets.Line], radius)

		tile = tile.Inset(smallGap, 0)
		plateWidth := max(letterSide, w.plateWidth(service.Letter))
		plate := tile.CutLeft(plateWidth).Centre(plateWidth, letterSide)
		w.Fill(plate, p[widgets.Plate], smallRadius)
		w.Text(plate, service.Letter, labelStyle.WithColour(p[widgets.OnPlate]).Centred())
		tile.CutLeft(smallGap)
		w.Text(tile, w.localize(service.Text), labelStyle.WithColour(p[widgets.Foreground]).Truncatable())
	}
}
