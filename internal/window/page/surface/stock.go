package surface

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"

	"okienko/widgets"
)

type kind int

const (
	foreign kind = iota // the caller's own object
	box
	line
	text
	icon
	spoken // see caption
)

// shape is all that decides how an object looks, in the toolkit's units.
type shape struct {
	kind         kind
	at           Rect
	colour, edge Colour
	stroke       float32
	size         float32 // of letters, of an icon, or of a corner
	text         string
	bold         bool
}

// item is an entry of a drawing.
type item struct {
	shape
	in     *pane
	object fyne.CanvasObject
}

// shelf holds objects by their shapes.
type shelf map[shape][]fyne.CanvasObject

func (s shelf) take(look shape) (o fyne.CanvasObject) {
	if all := s[look]; len(all) > 0 {
		o, s[look] = all[0], all[1:]
	}
	return o
}

// stock holds the toolkit's objects, which are reused because it frees them late.
type stock struct{ shown, spare shelf }

// family returns what a spare object must share with a shape. An icon is costly to draw anew.
func (s shape) family() shape {
	if s.kind == icon {
		s.at = Rect{}
		return s
	}
	return shape{kind: s.kind}
}

// supply gives each item an object: the one that had its shape before, or else a spare one.
func (s *stock) supply(items []item) (changed bool) {
	for i, it := range items {
		if it.kind != foreign {
			items[i].object = s.shown.take(it.shape)
		}
	}
	if s.spare == nil {
		s.spare = shelf{}
	}
	for look, left := range s.shown {
		s.spare[look.family()] = append(s.spare[look.family()], left...)
	}
	s.shown = make(shelf, len(items))
	for i := range items {
		it := &items[i]
		if it.object == nil {
			it.object, changed = it.dress(s.spare.take(it.family())), true
		}
		if it.kind != foreign {
			s.shown[it.shape] = append(s.shown[it.shape], it.object)
		}
	}
	return changed
}

func (s shape) create() fyne.CanvasObject {
	switch s.kind {
	case box:
		return &canvas.Rectangle{}
	case line:
		return &canvas.Line{}
	case text:
		return &canvas.Text{}
	case spoken:
		c := &caption{}
		c.ExtendBaseWidget(c)
		return c
	}
	return widgets.NewThemedArea(widgets.Palette{widgets.Ink: s.colour}, widgets.NewIconImage(widgets.Icon(s.text), widgets.Ink))
}

// dress gives an object this shape. It makes one for nil.
func (s shape) dress(o fyne.CanvasObject) fyne.CanvasObject {
	if o == nil {
		o = s.create()
	}
	size := fyne.NewSize(max(1, s.at.W), max(1, s.at.H))
	switch o := o.(type) {
	case *canvas.Rectangle:
		o.FillColor, o.StrokeColor, o.StrokeWidth, o.CornerRadius = s.colour, s.edge, s.stroke, s.size
	case *canvas.Text:
		o.Text, o.Color, o.TextSize, o.FontSource = s.text, s.colour, s.size, theme.Font(fyne.TextStyle{Bold: s.bold})
	case *caption:
		o.text = s.text
	case *canvas.Line:
		o.StrokeColor, o.StrokeWidth = s.colour, s.stroke
		o.Position1, o.Position2 = fyne.NewPos(s.at.X, s.at.Y), fyne.NewPos(s.at.Right(), s.at.Bottom())
		return o
	default:
		size = fyne.NewSquareSize(s.size)
	}
	o.Move(fyne.NewPos(s.at.X, s.at.Y))
	o.Resize(size)
	return o
}

// commit hands the drawing to the toolkit, and reports whether it differs from the last.
func (s *Surface) commit() (changed bool) {
	changed = s.stock.supply(s.items)
	held := map[*fyne.Container][]fyne.CanvasObject{}
	for _, it := range s.items {
		parent := s.root
		if it.in != nil {
			parent = it.in.content
		}
		held[parent] = append(held[parent], it.object)
	}
	for parent, objects := range held {
		if !slices.Equal(parent.Objects, objects) {
			parent.Objects, changed = objects, true
		}
	}
	return changed
}
