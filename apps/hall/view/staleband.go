package view

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"okienko/apps/hall/flow"
	"okienko/widgets"
)

// staleBand is the warning above a stale board.
type staleBand struct {
	box           *fyne.Container
	body, edge    *canvas.Rectangle
	sign          *widgets.IconImage
	title, advice *label
	titleText     string
	adviceText    string
}

func newStaleBand(palette widgets.Palette) *staleBand {
	b := &staleBand{
		body:   canvas.NewRectangle(palette[widgets.Plate]),
		edge:   canvas.NewRectangle(palette[widgets.Background]),
		sign:   widgets.NewIconImage(widgets.IconWarning, widgets.OnPlate),
		title:  newLabel(),
		advice: newLabel(),
	}
	b.box = group(b.body, b.edge, b.sign, b.title, b.advice)
	return b
}

func (b *staleBand) set(board flow.Board) {
	setVisible(b.box, board.Stale.IsOn())
	b.titleText = localize(board, board.Stale.Title)
	b.adviceText = localize(board, board.Stale.Advice)
}

// arrange lays out the band, and returns the height that it takes off the canvas.
func (b *staleBand) arrange(size fyne.Size, on bool) float32 {
	if !on {
		return 0
	}
	u := min(size.Width/designSide, size.Height/designSide)
	if b.adviceText == "" {
		return b.arrangeOneLine(size, u)
	}
	const bandHeight, iconSize, iconGap = 196, 124, 40 // in units
	height := bandHeight * u
	position(b.body, rect{0, 0, size.Width, height})
	position(b.edge, rect{0, height - bandEdge*u, size.Width, bandEdge * u})
	position(b.sign, rect{margin * u, height/2 - iconSize/2*u, iconSize * u, iconSize * u})

	// The measures of the two lines, in units.
	const (
		titleSize    = 78
		titleTop     = 8
		titleHeight  = 104
		adviceSize   = 52
		adviceTop    = 108
		adviceHeight = 70
	)

	x := (margin + iconSize + iconGap) * u
	w := size.Width - x - margin*u
	title := widgets.TextStyle{Size: titleSize * u, Bold: true, Colour: widgets.OnPlate, Lines: 1, Middle: true}
	fitText(b.title, b.titleText, title, rect{x, titleTop * u, w, titleHeight * u})
	advice := widgets.TextStyle{Size: adviceSize * u, Colour: widgets.OnPlate, Lines: 1, Middle: true}
	fitText(b.advice, b.adviceText, advice, rect{x, adviceTop * u, w, adviceHeight * u})
	return height
}

// arrangeOneLine lays out the one-line band used early in an outage and returns its height.
func (b *staleBand) arrangeOneLine(size fyne.Size, u float32) float32 {
	const bandHeight, iconSize, iconGap = 96, 68, 28 // in units
	height := bandHeight * u
	position(b.body, rect{0, 0, size.Width, height})
	position(b.edge, rect{0, height - bandEdge*u, size.Width, bandEdge * u})
	position(b.sign, rect{margin * u, height/2 - iconSize/2*u, iconSize * u, iconSize * u})

	const titleSize = 56 // in units
	x := (margin + iconSize + iconGap) * u
	title := widgets.TextStyle{Size: titleSize * u, Bold: true, Colour: widgets.OnPlate, Lines: 1, Middle: true}
	fitText(b.title, b.titleText, title, rect{x, 0, size.Width - x - margin*u, height})
	fitText(b.advice, "", title, rect{x, height, 1, 1})
	return height
}
