package view

import (
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"okienko/apps/hall/flow"
	"okienko/widgets"
)

// notes are the lines around the queues. Above the queues are the numbers that will be called
// again, and below them is the line about who goes first. Both are on the light panel, so they take
// no room from any call.
type notes struct {
	box                 *fyne.Container
	plate, rule         *canvas.Rectangle
	title, again, order *label
}

// noteTexts holds the texts of the notes. An empty note is left out.
type noteTexts struct{ title, again, order string }

// noteLayout holds the positions of the notes.
type noteLayout struct{ plate, title, again, order rect }

// The measures of the notes, in units.
const (
	notePad       = 14
	minQueueRoom  = 90                        // below the heading
	minListHeight = headHeight + minQueueRoom // what the numbers leave to the queues
	minAgainStrip = 56                        // the height of a light panel that holds only the numbers
	maxAgainStrip = 136
)

func newNotes(palette widgets.Palette) *notes {
	n := &notes{
		plate: canvas.NewRectangle(palette[widgets.Plate]),
		rule:  newRule(palette),
		title: newLabel(),
		again: newLabel(),
		order: newLabel(),
	}
	n.box = group(n.plate, n.rule, n.title, n.again, n.order)
	return n
}

func noteTextsOf(b flow.Board) noteTexts {
	return noteTexts{localizeKey(b, "hall.again"), strings.Join(b.CallAgain, ", "), localize(b, b.CallOrder)}
}

func noteStyle(u float32) widgets.TextStyle {
	const textSize = 40 // in units
	return widgets.TextStyle{Size: textSize * u, Colour: widgets.Foreground, Middle: true}
}

func againStyle(n constraints, u float32) widgets.TextStyle {
	return widgets.TextStyle{Size: wordSize(n.minNumberSize, u), Bold: true, Colour: widgets.OnPlate, Middle: true}
}

// placeCallAgain takes the room for the numbers that will be called again from the top of r, and
// returns the rest. The numbers go beside their title, or below it if they are many and there is
// room.
func (p *layout) placeCallAgain(r rect, n constraints) rect {
	const (
		maxHeightShare = 0.4
		titleScale     = 0.85 // of a heading's height
		gapBelow       = 8    // in units
	)

	u := p.unit
	maxHeight := min(r.h*maxHeightShare, r.h-minListHeight*u)
	if n.notes.again == "" || maxHeight < headHeight*u {
		return r
	}

	numbers := widgets.NewParagraph(n.notes.again, againStyle(n, u))
	at := &p.notes
	w := r.w - 2*notePad*u
	height := numbers.HeightFor(w) + 1
	p.fillWithCallAgain(rect{r.x, r.y, r.w, min(height, maxHeight)}, n)
	if numbers.Width() > at.again.w && maxHeight >= 2*headHeight*u {
		at.title.h = headHeight * u * titleScale
		at.again = rect{at.title.x, r.y + at.title.h, w, min(height, maxHeight-at.title.h)}
		at.plate.h = at.title.h + at.again.h
	}
	return rect{r.x, r.y + at.plate.h + gapBelow*u, r.w, r.h - at.plate.h - gapBelow*u}
}

// fillWithCallAgain makes r the plate, with the numbers beside their title.
func (p *layout) fillWithCallAgain(r rect, n constraints) {
	pad := notePad * p.unit
	title := rect{r.x + pad, r.y, widgets.TextWidth(n.notes.title, noteStyle(p.unit)) + pad, r.h}
	p.notes.plate = r
	p.notes.title = title
	p.notes.again = rect{title.x + title.w, r.y, r.w - 2*pad - title.w, r.h}
}

// placeOrder takes the room for the line about who goes first from the bottom of r, and returns the
// rest. It omits the line if no queue would fit above it.
func (p *layout) placeOrder(r rect, n constraints) rect {
	const padding = 6 // in units
	height := widgets.NewParagraph(n.notes.order, noteStyle(p.unit)).HeightFor(r.w) + padding*p.unit
	if n.notes.order == "" || r.h-height < minLightPanelHeight*p.unit {
		return r
	}
	r.h -= height
	p.notes.order = rect{r.x, r.y + r.h, r.w, height}
	return r
}

func (v *notes) arrange(p layout, n constraints) {
	at := p.notes
	style := noteStyle(p.unit)
	setVisible(v.rule, at.order.h > 0)
	setVisible(v.order, at.order.h > 0)
	if at.order.h > 0 {
		position(v.rule, ruleAbove(at.order, p.unit))
		fitText(v.order, n.notes.order, style, at.order)
	}

	for _, o := range []fyne.CanvasObject{v.plate, v.title, v.again} {
		setVisible(o, at.plate.h > 0)
	}
	if at.plate.h > 0 {
		v.plate.CornerRadius = notePad * p.unit
		style.Colour = widgets.OnPlate
		position(v.plate, at.plate)
		fitText(v.title, n.notes.title, style, at.title)
		fitText(v.again, n.notes.again, againStyle(n, p.unit), at.again)
	}
}
