package view

import (
	"strings"

	"fyne.io/fyne/v2"

	"okienko/apps/hall/flow"
	"okienko/widgets"
)

// stage draws a single call in large: a caption, the number in its window, and where to go.
type stage struct {
	box         *fyne.Container
	window      *widgets.NumberFrame
	sign        *widgets.IconImage
	caption     *label
	desk, place *label
}

func newStage() *stage {
	s := &stage{
		window:  widgets.NewNumberFrame(widgets.NumberFrameView{}),
		sign:    widgets.NewIconImage(widgets.IconArrowRight, widgets.Call),
		caption: newLabel(),
		desk:    newLabel(),
		place:   newLabel(),
	}
	s.box = group(s.window, s.sign, s.desk, s.place, s.caption)
	return s
}

// widestNumber returns the width of the widest number that is shown or can be issued, in ems.
func widestNumber(b flow.Board) float32 {
	widest := widthInEms("A000")
	for _, c := range b.Calls {
		widest = max(widest, widthInEms(c.Number))
	}
	for letters := range strings.FieldsSeq(b.Series) {
		widest = max(widest, widthInEms(letters+"000"))
	}
	return widest
}

// widthInEms returns the width of a bold text as a multiple of its text size.
func widthInEms(text string) float32 {
	const sampleSize = 100
	return widgets.TextWidth(text, widgets.TextStyle{Size: sampleSize, Bold: true}) / sampleSize
}

// arrange draws the board's first call. From top to bottom come the caption, the number's frame and
// the directions, whose heights are p.caption, p.window and p.desk. u is a 1080th of the canvas.
func (s *stage) arrange(b flow.Board, p layout) {
	u := p.unit
	r := p.stage
	call := b.Calls[0]

	caption, colour := b.Caption, widgets.Soft
	switch {
	case b.Stale.IsOn():
		caption, colour = b.Stale.AsOf, widgets.Foreground
	case b.Layout.ShowsSingleNumber():
		colour = widgets.Foreground
	}
	fitText(s.caption, localize(b, caption), widgets.TextStyle{
		Size: p.caption * captionTextShare, Bold: true, Colour: colour, Lines: 1,
	}, rect{r.x, r.y, r.w, p.caption})

	s.window.Set(widgets.NumberFrameView{Number: call.Number, Lit: call.Lit})
	position(s.window, rect{r.x, r.y + p.caption, r.w, p.window})

	switch {
	case call.Withdrawn:
		s.sign.Set(widgets.IconCross, widgets.Alert)
	case b.Stale.IsOn():
		s.sign.Set(widgets.IconArrowRight, widgets.Soft)
	default:
		s.sign.Set(widgets.IconArrowRight, widgets.Call)
	}
	showsArrow := call.Awaited && call.Note.Empty()
	setVisible(s.sign, b.Layout != flow.OverDesk && (showsArrow || call.Withdrawn))

	way := call.Note
	if way.Empty() {
		way = call.Sign
	}
	s.arrangeDirections(localize(b, way), localize(b, call.Directions), p, rect{r.x, r.y + p.caption + p.window + directionsGap*u, r.w, p.desk})
}

// arrangeDirections sets the arrow, the sign or note (way) beside it, and the remark (room) below
// it.
func (s *stage) arrangeDirections(way, room string, p layout, r rect) {
	const maxSignSize, signGap = 104, 28 // in units
	u := p.unit
	sign := min(maxSignSize*u, r.h)
	position(s.sign, rect{r.x, r.y + (r.h-sign)/2, sign, sign})

	desk := rect{r.x + sign + signGap*u, r.y, r.w - sign - signGap*u, r.h}

	if !s.sign.Visible() {
		desk = rect{r.x, r.y, r.w, r.h}
	}
	place := rect{desk.x, r.y + r.h, desk.w, placeHeight * u}
	const wayTextShare = 0.74 // of the line's height
	style := widgets.TextStyle{Size: min(maxSignSize*u, r.h*wayTextShare), Bold: true, Colour: widgets.Foreground, Lines: 1, Middle: true}
	if p.roomBesideDesk { // no space below, so the room goes next to the desk
		const (
			maxWayShare = 0.55 // of the line's width
			wayGap      = 48   // in units
			roomOffset  = 16   // in units, from the top of the line
		)

		desk.w = min(desk.w*maxWayShare, widthInEms(way)*style.Size+wayGap*u)
		place = rect{desk.x + desk.w, r.y + roomOffset*u, r.x + r.w - desk.x - desk.w, r.h - roomOffset*u}
	}

	const roomTextSize = 60 // in units
	fitText(s.desk, way, style, desk)
	fitText(s.place, room, widgets.TextStyle{Size: roomTextSize * u, Colour: widgets.Soft, Lines: 1, Middle: p.roomBesideDesk}, place)
}
