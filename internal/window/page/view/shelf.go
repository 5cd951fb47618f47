package view

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"okienko/internal/ui/page"
)

// shelf is a column's scroll container. It scrolls the focused widget into view.
type shelf struct {
	scroll *container.Scroll
	inner  *fyne.Container
	height float32 // of the whole column, including space for focus rings
	room   float32 // the viewport's height
	atTop  float32 // the same before any scrolling, when it ends between two rows
}

func newShelf() *shelf {
	s := &shelf{}
	s.inner = container.New(s)
	s.scroll = container.NewVScroll(s.inner)
	s.scroll.OnScrolled = func(fyne.Position) { s.fit() }
	return s
}

// reach is the space for focus rings around a column; scrolled content is clipped beyond it. The
// painter needs slightly more than the ring itself.
const reach = 16

// Layout does nothing: put has placed everything.
func (s *shelf) Layout([]fyne.CanvasObject, fyne.Size) {}

// MinSize makes the column scroll when it is too tall to fit.
func (s *shelf) MinSize([]fyne.CanvasObject) fyne.Size { return fyne.NewSize(0, s.height) }

func (s *shelf) hold(objects []fyne.CanvasObject) { s.inner.Objects = objects }

// top scrolls to the top.
func (s *shelf) top() { s.scroll.Offset = fyne.Position{} }

// put lays out the column in the given rectangle.
func (s *shelf) put(c column, x, y, width, height float32) {
	if len(c) == 0 {
		s.height = 0
		s.scroll.Hide()
		return
	}
	s.scroll.Show()
	least, _ := c.height(width)
	s.height = 0 // it fits: there is nothing to scroll
	s.room, s.atTop = height+2*reach, height+2*reach
	if least > height {
		s.height, s.atTop = least+2*reach, c.whole(width, height)+2*reach
	}
	left, top := round(x-reach), round(y-reach)
	place(s.scroll, left, top, width+2*reach, s.viewport())
	c.stack(x-left, y-top, width, max(least, height))
	s.scroll.Refresh()
}

// viewport returns the height to show. A scrolled column takes all its room: its rows end anywhere.
func (s *shelf) viewport() float32 {
	if s.scroll.Offset.Y > 0 {
		return s.room
	}
	return s.atTop
}

// fit resizes the viewport after scrolling.
func (s *shelf) fit() { s.scroll.Resize(fyne.NewSize(s.scroll.Size().Width, round(s.viewport()))) }

// shows reports whether o is in the column and wholly in view.
func (s *shelf) shows(o fyne.CanvasObject) bool {
	if !slices.Contains(s.inner.Objects, o) {
		return false
	}
	top := o.Position().Y - s.scroll.Offset.Y
	return top >= 0 && top+o.Size().Height <= s.scroll.Size().Height
}

// keepInView returns a function to call after a layout. It brings back the focused object if the
// layout has pushed it out of view, as a message does that takes room from the columns.
func (v *View) keepInView() func() {
	seen := func() bool { return v.shelves[0].shows(v.reached) || v.shelves[1].shows(v.reached) }
	was := seen()
	return func() {
		if was && !seen() {
			v.reveal(v.reached)
		}
	}
}

// whole returns a viewport height that avoids cutting through a control, provided more than half
// the height remains, and avoids showing a sliver of any other block.
func (c column) whole(width, height float32) float32 {
	y := float32(0)
	for i, line := range c.lines() {
		begins := y
		if i > 0 {
			y += before(line[0].kind)
		}
		tall, fixed := line.tall(width)
		if y += tall; y <= height {
			continue
		}
		if fixed && (interactive[line[0].kind] && begins > 0.5*height || begins > 0.8*height) {
			return begins - clipMargin
		}
		break
	}
	return height
}

// clipMargin is the extra margin that keeps the first hidden row out of view.
const clipMargin = 6

// interactive holds the interactive kinds of blocks.
var interactive = map[page.Kind]bool{page.Field: true, page.Choice: true, page.Actions: true}

// reveal scrolls the focused object into view.
func (v *View) reveal(o fyne.CanvasObject) {
	v.reached = o
	for _, s := range v.shelves {
		if slices.Contains(s.inner.Objects, o) {
			s.reveal(o.Position().Y-reach, o.Position().Y+o.Size().Height+reach)
		}
	}
}

// wheel scrolls the column that contains o.
func (v *View) wheel(o fyne.CanvasObject, e *fyne.ScrollEvent) {
	for _, s := range v.shelves {
		if slices.Contains(s.inner.Objects, o) {
			s.scroll.Scrolled(e)
		}
	}
}

// reveal scrolls a range into view, preferring its top if it does not fit.
func (s *shelf) reveal(top, bottom float32) {
	at := s.scroll.Offset.Y
	if bottom > at+s.scroll.Size().Height {
		at = max(at, bottom-s.room, 1) // any scrolling opens the whole room
	}
	s.scroll.ScrollToOffset(fyne.NewPos(0, max(0, min(at, top))))
	s.fit()
}
