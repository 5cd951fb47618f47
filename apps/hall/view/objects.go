package view

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"

	"okienko/apps/hall/flow"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/widgets"
)

// fixedLayout is a layout with no minimum size. Its child containers each cover the whole canvas.
type fixedLayout struct{ arrange func(fyne.Size) }

// MinSize returns zero, so that the window can have any size.
func (s *fixedLayout) MinSize([]fyne.CanvasObject) fyne.Size { return fyne.NewSize(0, 0) }

// Layout gives boxes the whole canvas; the view places what is in them.
func (s *fixedLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	for _, o := range objects {
		switch o.(type) {
		case *fyne.Container, *widgets.ThemedArea:
			o.Resize(size)
		}
	}
	if s.arrange != nil {
		s.arrange(size)
	}
}

// group holds the objects of one part, so that it can be hidden as a whole.
func group(objects ...fyne.CanvasObject) *fyne.Container {
	return container.New(&fixedLayout{}, objects...)
}

func position(o fyne.CanvasObject, r rect) {
	o.Move(fyne.NewPos(r.x, r.y))
	o.Resize(fyne.NewSize(max(r.w, 0), max(r.h, 0)))
}

func setVisible(o fyne.CanvasObject, visible bool) {
	switch {
	case visible && !o.Visible():
		o.Show()
	case !visible && o.Visible():
		o.Hide()
	}
}

// label is a text that fitText shrinks to fit its rectangle. Text on the display is never truncated.
type label = widgets.Paragraph

func newLabel() *label { return widgets.NewParagraph("", widgets.TextStyle{}) }

// fitText places a text, shrunk until it fits r, and returns the text size that it has used.
func fitText(w *label, text string, style widgets.TextStyle, r rect) float32 {
	style = shrinkToFit(text, style, r)
	w.SetIn(text, style)
	position(w, r)
	return style.Size
}

func headStyle(u float32) widgets.TextStyle {
	const textSize = 40 // in units
	return widgets.TextStyle{Size: textSize * u, Colour: widgets.Soft, Lines: 1, Middle: true}
}

// headText returns the light panel's heading: title, or the time of the last update if the board
// has just become stale.
func headText(b flow.Board, title string) string {
	if !b.Stale.AsOf.Empty() && !b.Stale.IsLong() {
		return localize(b, b.Stale.AsOf)
	}
	return title
}

// fitUnknown shows, during a long outage, that it is not known who waits.
func fitUnknown(w *label, b flow.Board, p layout) {
	setVisible(w, b.Stale.IsLong())
	if b.Stale.IsLong() {
		fitText(w, localizeKey(b, "hall.unknown"), widgets.TextStyle{Size: p.textSize, Colour: widgets.Foreground}, p.list)
	}
}

// newRule returns the line between two rows, which is faint unless contrast is wanted.
func newRule(palette widgets.Palette) *canvas.Rectangle {
	colour := palette[widgets.Line]
	if palette != widgets.Contrast {
		colour.A = 0x58
	}
	return canvas.NewRectangle(colour)
}

// ruleAbove returns the rectangle of a thin line along the top of r.
func ruleAbove(r rect, u float32) rect { return rect{r.x, r.y, r.w, max(1, 2*u)} }

// shrinkToFit returns the style, shrunk until the text fits r.
func shrinkToFit(text string, style widgets.TextStyle, r rect) widgets.TextStyle {
	const smallest, step = 6, 0.96
	for style.Size > smallest && !widgets.NewParagraph(text, style).Fits(fyne.NewSize(r.w, r.h)) {
		style.Size *= step
	}
	return style
}

// preferOneLine returns the style for one line, unless that takes away more than a quarter of the size.
func preferOneLine(text string, style widgets.TextStyle, r rect) widgets.TextStyle {
	const minScale = 0.75
	line := style
	line.Lines = 1
	line = shrinkToFit(text, line, r)
	if line.Size >= style.Size*minScale {
		return line
	}
	return style
}

func localize(b flow.Board, t phrase.Text) string { return i18n.Localize(b.Lang, t) }

// localizeKey returns a catalogue text that has no parameters.
func localizeKey(b flow.Board, key string) string { return localize(b, phrase.T(key)) }
