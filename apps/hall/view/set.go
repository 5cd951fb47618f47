package view

import (
	"fyne.io/fyne/v2"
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

func write(w *words, said string, set widgets.TextStyle, r rect) {
	w.SetIn(said, fitting(said, set, r))
	put(w, r)
}

// fitting returns the style, shrunk until the text fits r.
func fitting(said string, set widgets.TextStyle, r rect) widgets.TextStyle {
	const smallest = 6
	for set.Size > smallest && !widgets.NewParagraph(said, set).Fits(fyne.NewSize(r.w, r.h)) {
		set.Size *= 0.96
	}
	return set
}

func say(b flow.Board, t phrase.Text) string { return i18n.Say(b.Lang, t) }

// text returns a catalogue text that has no parameters.
func text(b flow.Board, key string) string { return say(b, phrase.T(key)) }
