// Package view draws what any window may have to show: its computer's name, that it is out of order,
// and an offer to join again.
package view

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"

	"okienko/internal/text/typeset"
	"okienko/widgets"
)

// ShowName lays a name over the top of a window, and returns the function that removes it. The
// window still takes input, which it would not beneath an overlay of the toolkit.
func ShowName(w fyne.Window, name string) (hide func()) {
	content := w.Content()
	if c, is := content.(*fyne.Container); is {
		if _, named := c.Layout.(*nameLayout); named {
			content = c.Objects[0] // the new name replaces the one that is shown
		}
	}

	b := &nameLayout{
		name:       name,
		background: canvas.NewRectangle(widgets.Day[widgets.Call]),
		text:       canvas.NewText(name, widgets.Day[widgets.Foreground]),
	}
	b.text.Alignment = fyne.TextAlignCenter
	b.text.TextStyle.Bold = true
	named := container.New(b, content, b.background, b.text)
	setContent(w, named)

	return func() {
		if w.Content() == named { // and not another page by now
			setContent(w, content)
		}
	}
}

// setContent replaces a window's content but keeps the focus, so that a clerk can go on typing.
func setContent(w fyne.Window, content fyne.CanvasObject) {
	focused := w.Canvas().Focused()
	w.SetContent(content)
	if focused != nil {
		w.Canvas().Focus(focused)
	}
}

// nameLayout is the layout of a window's content with a name over it.
type nameLayout struct {
	name       string
	background *canvas.Rectangle
	text       *canvas.Text
}

func (b *nameLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	const (
		minBandHeight = 48
		bandsPerSide  = 8    // the band is an eighth of the window's shorter side
		textHeight    = 0.6  // of the band's height, at most
		textWidth     = 0.95 // of the band's width, at most
	)
	objects[0].Resize(size)

	height := max(minBandHeight, min(size.Width, size.Height)/bandsPerSide)
	band := fyne.NewSize(size.Width, min(size.Height, height))
	b.text.TextSize = min(textHeight*band.Height, textWidth*band.Width/max(1, typeset.Width(b.name, 1)))
	b.background.Resize(band)
	b.text.Resize(band)
}

func (b *nameLayout) MinSize(objects []fyne.CanvasObject) fyne.Size { return objects[0].MinSize() }
