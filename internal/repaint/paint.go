package repaint

import (
	"image"
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
)

// frame paints a scene into a window.
type frame struct {
	scene
	draw func(fyne.CanvasObject, fyne.Position)
}

// paint paints the scene within a region.
func (f frame) paint(within region) {
	for _, r := range within {
		f.fill(r, f.ground)
		for _, m := range f.marks {
			if part := m.area.Intersect(r); !part.Empty() {
				flat, fill := f.flat(m)
				f.paintPart(m, part, flat, fill)
			}
		}
	}
}

func (f frame) fill(r image.Rectangle, c color.Color) {
	scissor(r, f.area.Dy())
	clearTo(c)
}

// worthFilling is the number of pixels that cost as much to shade as the further calls do.
const worthFilling = 4000

// paintPart paints part of a mark. It fills what is flat, and shades what is left around that.
func (f frame) paintPart(m mark, part image.Rectangle, flat []image.Rectangle, fill color.Color) {
	if part.Empty() {
		return
	}
	for i, inside := range flat {
		if inside = inside.Intersect(part); inside.Dx()*inside.Dy() < worthFilling {
			continue
		}
		if fill != nil {
			f.fill(inside, fill)
		}
		for _, rest := range around(inside, part) {
			f.paintPart(m, rest, flat[i+1:], fill)
		}
		return
	}
	scissor(part, f.area.Dy())
	f.draw(m.object, m.at)
}

// around returns what is above, below, left and right of a rectangle within another.
func around(in, out image.Rectangle) [4]image.Rectangle {
	return [4]image.Rectangle{
		image.Rect(out.Min.X, out.Min.Y, out.Max.X, in.Min.Y), image.Rect(out.Min.X, in.Max.Y, out.Max.X, out.Max.Y),
		image.Rect(out.Min.X, in.Min.Y, in.Min.X, in.Max.Y), image.Rect(in.Max.X, in.Min.Y, out.Max.X, in.Max.Y),
	}
}

// flat returns where a mark has one opaque colour, or none if fill is nil. In a rectangle that is a wide
// and a tall band between its corners.
func (s setting) flat(m mark) (_ []image.Rectangle, fill color.Color) {
	r, is := m.look.(canvas.Rectangle)
	if !is || r.Aspect != 0 {
		return nil, nil
	}
	if r.FillColor != nil {
		switch _, _, _, alpha := r.FillColor.RGBA(); alpha {
		case 0:
		case 0xffff:
			fill = r.FillColor
		default:
			return nil, nil
		}
	}
	radius := max(r.CornerRadius, r.TopLeftCornerRadius, r.TopRightCornerRadius, r.BottomLeftCornerRadius, r.BottomRightCornerRadius)
	corner := s.px(min(radius, r.Size().Width, r.Size().Height))
	wide := s.pixels(m.at, r.Size()).Inset(s.px(r.StrokeWidth) + s.fringe())
	tall := wide
	wide.Min.Y, wide.Max.Y = wide.Min.Y+corner, wide.Max.Y-corner
	tall.Min.X, tall.Max.X = tall.Min.X+corner, tall.Max.X-corner
	return []image.Rectangle{wide, tall}, fill
}
