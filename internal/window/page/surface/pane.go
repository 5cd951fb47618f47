package surface

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/widget"
)

// pane is a scrolling area. It only clips its content: the caller draws the content shifted by
// offset, and the pointer handles the wheel.
type pane struct {
	widget.BaseWidget
	content           *fyne.Container
	area              Rect
	offset, maxOffset float32 // how far the content is scrolled down, and how far it can be
}

func newPane(objects ...fyne.CanvasObject) *pane {
	p := &pane{content: &fyne.Container{Objects: objects}}
	p.ExtendBaseWidget(p)
	return p
}

// MinSize returns zero, so that Fyne does not measure the content.
func (p *pane) MinSize() fyne.Size { return fyne.Size{} }

func (p *pane) CreateRenderer() fyne.WidgetRenderer { return widget.NewSimpleRenderer(p.content) }

// Scrolled does nothing. Fyne clips only widgets that have this method.
func (p *pane) Scrolled(*fyne.ScrollEvent) {}

func (p *pane) scrollTo(offset float32) (moved bool) {
	was := p.offset
	p.offset = max(0, min(offset, p.maxOffset))
	return p.offset != was
}

// Scroll calls draw to fill an area as wide as r and at least contentHeight high, and shows that
// area through r. The key identifies the scroll position between drawings. Scrolling areas do not
// nest: within another one, draw simply gets r.
func (s *Surface) Scroll(key string, r Rect, contentHeight float32, draw func(Rect)) {
	if contentHeight <= r.H+widthTolerance || s.pane != nil {
		draw(r)
		return
	}

	p := s.Retain("pane "+key, func() *pane { return newPane() })
	p.area = r
	p.maxOffset = contentHeight - r.H
	p.scrollTo(p.offset)
	s.AddObject(r, p)
	s.Wheel(r, func(by float32) bool { return p.scrollTo(p.offset + by) })

	s.pane = p
	draw(Rect{r.X, r.Y - p.offset, r.W, contentHeight})
	s.pane = nil

	// A shadow, one line for each opacity, marks the edges beyond which content is hidden.
	for i, opacity := range []uint8{110, 44, 28, 16, 8} {
		shade := s.Border
		shade.A = opacity
		if p.offset > 0 {
			s.Fill(Rect{r.X, r.Y + float32(i), r.W, 1}, shade, 0)
		}
		if p.offset < p.maxOffset {
			s.Fill(Rect{r.X, r.Bottom() - float32(i+1), r.W, 1}, shade, 0)
		}
	}

	scrollToShare := func(share float32) { p.scrollTo(share * p.maxOffset) }
	s.ScrollBar(key, r, r.H/contentHeight, p.offset/p.maxOffset, scrollToShare)
}

// ScrollBar draws a scroll bar at the right of r. visibleShare is how much of the content is
// visible, and position is how far it is scrolled; both run from 0 to 1. Dragging the bar calls
// move with a new position.
func (s *Surface) ScrollBar(key string, r Rect, visibleShare, position float32, move func(to float32)) {
	const (
		trackWidth     = 11
		trackMargin    = 4 // above and below
		thumbWidth     = 5
		minThumbLength = 28
		idleFade       = 0.2 // towards the card's colour
		idleRadius     = 2
		hoveredRadius  = 3
	)

	track := r.CutRight(trackWidth).Inset(0, trackMargin)
	thumbLength := min(track.H-1, max(minThumbLength, track.H*visibleShare))
	thumbTop := track.Y + position*(track.H-thumbLength)
	thumb := Rect{track.X + (trackWidth-thumbWidth)/2, thumbTop, thumbWidth, thumbLength}

	// grip is how far below the thumb's top the pointer holds it, or -1 outside a drag.
	// A click beside the thumb grips it in the middle.
	grip := s.Retain("grip "+key, func() *float32 { return new(float32) })
	if s.pointer.dragged == nil {
		*grip = -1
	}
	state := s.Target(track, Target{Key: "bar " + key, Point: func(p fyne.Position) {
		if *grip < 0 {
			*grip = p.Y - thumb.Y
			if *grip < 0 || *grip > thumbLength {
				*grip = thumbLength / 2
			}
		}

		// Convert the thumb's new top to a position, as a share of the distance that the thumb can
		// travel.
		move(max(0, min(1, (p.Y-*grip-track.Y)/(track.H-thumbLength))))
	}})

	if state.Hovered {
		s.Fill(thumb.Inset(-1, 0), s.Border, hoveredRadius)
	} else {
		s.Fill(thumb, Mix(s.Border, s.Card, idleFade), idleRadius)
	}
}

// Reveal scrolls the pane that is being drawn so that r is visible, with room for a label above and
// below. It does nothing outside a pane.
func (s *Surface) Reveal(r Rect) {
	p := s.pane

	// An area that is taller than the pane is left alone as long as any part of it shows.
	if p == nil || r.H > p.area.H && s.IsVisible(r) {
		return
	}

	const labelRoom = 28
	r = r.Inset(0, -max(0, min(labelRoom, (p.area.H-r.H)/2)))

	// distance is positive to scroll down. It is 0 if r is in view, how far r sticks out at the
	// bottom, or minus how far it sticks out at the top. The top wins if r is too tall.
	distance := min(r.Y-p.area.Y, max(0, r.Bottom()-p.area.Bottom()))
	if moved := p.scrollTo(p.offset + distance); moved {
		s.needsRedraw = true
	}
}

// IsVisible reports whether any part of r shows through the pane that is being drawn. It is always
// true outside a pane.
func (s *Surface) IsVisible(r Rect) bool {
	return s.pane == nil || r.Bottom() > s.pane.area.Y && r.Y < s.pane.area.Bottom()
}

func (s *Surface) visiblePart(r Rect) Rect {
	if s.pane == nil {
		return r
	}
	return r.Intersect(s.pane.area)
}

// scrollPage handles PageUp and PageDown by scrolling the last pane that can move. That lets a keyboard user reach
// text that takes no focus.
func (s *Surface) scrollPage(key string) bool {
	share := float32(0.8) // of the pane's height
	if key == PageUp {
		share = -share
	}

	for _, it := range slices.Backward(s.items) {
		p, isPane := it.object.(*pane)
		if !isPane {
			continue
		}
		if moved := p.scrollTo(p.offset + share*p.area.H); moved {
			return true
		}
	}
	return false
}
