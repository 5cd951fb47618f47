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

func put(o fyne.CanvasObject, r rect) {
	o.Move(fyne.NewPos(r.x, r.y))
	o.Resize(fyne.NewSize(max(r.w, 0), max(r.h, 0)))
}

func show(o fyne.CanvasObject, visible bool) {
	switch {
	case visible && !o.Visible():
		o.Show()
	case !visible && o.Visible():
		o.Hide()
	}
}

// words is a text that write shrinks to fit its rectangle. Text on the display is never truncated.
type words = widgets.Paragraph

func newWords() *words { return widgets.NewParagraph("", widgets.TextStyle{}) }

// write returns the text size that it has used.
func write(w *words, said string, set widgets.TextStyle, r rect) float32 {
	set = fitting(said, set, r)
	w.SetIn(said, set)
	put(w, r)
	return set.Size
}

func headStyle(u float32) widgets.TextStyle {
	return widgets.TextStyle{Size: 40 * u, Colour: widgets.Soft, Lines: 1, Middle: true}
}

// writeHead writes the heading of the light panel, or how old its figures are.
func writeHead(w *words, b flow.Board, title string, p places) {
	if !b.Stale.AsOf.Empty() && !b.Stale.Long() {
		title = say(b, b.Stale.AsOf)
	}
	write(w, title, headStyle(p.unit), p.head)
}

// writeUnknown says why the light panel has no figures, if that is for lack of contact.
func writeUnknown(w *words, b flow.Board, p places) {
	if show(w, b.Stale.Long()); b.Stale.Long() {
		write(w, text(b, "hall.unknown"), widgets.TextStyle{Size: p.text, Colour: widgets.Ink}, p.list)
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

func ruleAbove(r rect, u float32) rect { return rect{r.x, r.y, r.w, max(1, 2*u)} }

// fitting returns the style, shrunk until the text fits r.
func fitting(said string, set widgets.TextStyle, r rect) widgets.TextStyle {
	const smallest = 6
	for set.Size > smallest && !widgets.NewParagraph(said, set).Fits(fyne.NewSize(r.w, r.h)) {
		set.Size *= 0.96
	}
	return set
}

// unbroken returns the style for one line, unless that takes away more than a quarter of the size.
func unbroken(said string, set widgets.TextStyle, r rect) widgets.TextStyle {
	line := set
	line.Lines = 1
	if line = fitting(said, line, r); line.Size >= set.Size*0.75 {
		return line
	}
	return set
}

func say(b flow.Board, t phrase.Text) string { return i18n.Say(b.Lang, t) }

// text returns a catalogue text that has no parameters.
func text(b flow.Board, key string) string { return say(b, phrase.T(key)) }
