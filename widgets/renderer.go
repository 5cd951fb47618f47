package widgets

import (
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
)

// drawable is implemented by every widget of this package. The widget creates its canvas objects
// once and keeps them, and the shared [renderer] calls these methods to draw it.
type drawable interface {
	fyne.Widget

	// parts returns the widget's canvas objects, from back to front.
	parts() []fyne.CanvasObject
	// arrange positions the parts for the given size of the widget.
	arrange(fyne.Size)
	// paint colours the parts, and shows or hides them.
	paint(Palette)
	// minSize returns the smallest size that the widget accepts.
	minSize() fyne.Size

	// These two methods come from the embedded [widgetBase].
	ownPalette() *Palette
	inheritPalette(*Palette) bool
}

// renderer is the renderer of every widget in this package. It is stateless, because widgets own
// and update their objects.
type renderer struct{ widget drawable }

func newRenderer(widget drawable) fyne.WidgetRenderer {
	widget.paint(paletteOf(widget))
	return &renderer{widget}
}

func (r *renderer) Layout(size fyne.Size) { r.widget.arrange(size) }
func (r *renderer) MinSize() fyne.Size    { return r.widget.minSize() }
func (r *renderer) Destroy()              {}

// Objects returns the widget's objects. It is called before every draw, so it also passes the
// enclosing ThemedArea's palette to new objects before they appear.
func (r *renderer) Objects() []fyne.CanvasObject {
	all := r.widget.parts()
	if palette := r.widget.ownPalette(); palette != nil {
		for _, o := range all {
			applyPalette(o, palette)
		}
	}
	return all
}

// Refresh paints before it arranges, because the layout depends on which objects are visible.
func (r *renderer) Refresh() {
	r.widget.paint(paletteOf(r.widget))
	r.widget.arrange(r.widget.Size())

	// An icon refreshes its own image, and only after a change, since that parses the SVG again.
	if _, isIcon := r.widget.(*IconImage); !isIcon {
		for _, o := range r.widget.parts() {
			o.Refresh()
		}
	}
	refresh(r.widget)
}

// refresh redraws an object. The toolkit forgets an object's canvas after it has been hidden for a
// minute, and canvas.Refresh would then leave it undrawn until something else changed.
func refresh(o fyne.CanvasObject) {
	driver := fyne.CurrentApp().Driver()
	if driver.CanvasForObject(o) != nil {
		canvas.Refresh(o)
		return
	}

	for _, w := range driver.AllWindows() {
		w.Canvas().Refresh(o)
	}
}

// place moves and resizes an object. A negative width or height counts as zero.
func place(o fyne.CanvasObject, x, y, w, h float32) {
	o.Move(fyne.NewPos(x, y))
	o.Resize(fyne.NewSize(max(w, 0), max(h, 0)))
}

// setVisible shows or hides an object. It does nothing, and so causes no repaint, if the object is
// already in that state.
func setVisible(o fyne.CanvasObject, visible bool) {
	if visible != o.Visible() {
		if visible {
			o.Show()
		} else {
			o.Hide()
		}
	}
}

// newRectangle returns a transparent rectangle, to be coloured by paint.
func newRectangle(radius float32) *canvas.Rectangle {
	r := canvas.NewRectangle(color.Transparent)
	r.CornerRadius = radius
	return r
}

// borderWidth returns the border width of controls, which is greater in high-contrast mode.
func borderWidth(p Palette) float32 {
	if p == Contrast {
		return 3
	}
	return 2
}

// Measures that the layouts of many widgets share.
const (
	// defaultTextSize is the text size, in pixels, of a view whose Size is 0.
	defaultTextSize = 18

	// roundingSlack is one pixel added to a measured width or an available height, so that a
	// rounding error cannot wrap or reject a text that just fits.
	roundingSlack = 1

	// shrinkStep multiplies the text size at each attempt to make a text fit.
	shrinkStep = 0.97
)

// ringWidth and ringGap size the focus ring. It is drawn outside the widget, and the gap separates
// it from the widget's colours.
const (
	ringWidth = 5
	ringGap   = 4
)

// RingReach is how far a focus ring extends beyond a widget. Layouts must leave at least this
// margin around every focusable widget.
const RingReach = ringWidth + ringGap

// placeRing puts a focus ring around a widget that has the given size and corner radius.
func placeRing(ring *canvas.Rectangle, size fyne.Size, radius float32) {
	ring.CornerRadius = radius + RingReach
	ring.StrokeWidth = ringWidth
	place(ring, -RingReach, -RingReach, size.Width+2*RingReach, size.Height+2*RingReach)
}
