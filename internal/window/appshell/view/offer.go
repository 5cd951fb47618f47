package view

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"

	"okienko/widgets"
)

// Offer is a strip with one button below a window's content. It takes its room from the content, and
// covers nothing.
type Offer struct {
	window  fyne.Window
	button  *widgets.Button
	strip   fyne.CanvasObject
	content fyne.CanvasObject // the window's own
	both    *fyne.Container
}

// NewOffer returns an offer that is not shown yet.
func NewOffer(w fyne.Window, label, key string, accept func()) *Offer {
	o := &Offer{window: w, button: widgets.NewButton(widgets.ButtonView{Label: label, Shortcut: key, Size: 16}, accept)}
	ground := canvas.NewRectangle(widgets.Day[widgets.Ground])
	o.strip = container.NewStack(ground, container.NewPadded(container.NewCenter(widgets.NewThemedArea(widgets.Day, o.button))))
	return o
}

// Show adds the strip to whatever the window holds now.
func (o *Offer) Show() {
	if !o.Shown() {
		o.content = o.window.Content()
		o.both = container.New(above{}, o.content, o.strip)
		setContent(o.window, o.both)
	}
}

// Hide takes the strip away.
func (o *Offer) Hide() {
	if o.Shown() {
		setContent(o.window, o.content)
	}
}

// Shown reports whether the window has the strip. The program may have replaced the content since Show.
func (o *Offer) Shown() bool { return o.both != nil && o.window.Content() == o.both }

// above lays out content above a strip. It asks for no more room than the content, so that the window
// keeps its size.
type above struct{}

func (above) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	height := objects[1].MinSize().Height
	objects[0].Resize(fyne.NewSize(size.Width, size.Height-height))
	objects[1].Move(fyne.NewPos(0, size.Height-height))
	objects[1].Resize(fyne.NewSize(size.Width, height))
}

func (above) MinSize(objects []fyne.CanvasObject) fyne.Size { return objects[0].MinSize() }
