package view

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"

	"okienko/internal/ui/a11y"
	"okienko/widgets"
)

// Banner is a strip with one button below a window's content. It takes its room from the content, and
// covers nothing.
type Banner struct {
	window   fyne.Window
	button   *widgets.Button
	accept   func()
	strip    fyne.CanvasObject
	content  fyne.CanvasObject // the window's own
	combined *fyne.Container
}

// NewBanner returns a hidden banner whose button calls accept. key is the shortcut that the button
// displays.
func NewBanner(w fyne.Window, label, key string, accept func()) *Banner {
	button := widgets.NewButton(widgets.ButtonView{Label: label, Shortcut: key, Size: 16}, accept)
	b := &Banner{window: w, accept: accept, button: button}
	background := canvas.NewRectangle(widgets.Day[widgets.Background])
	b.strip = container.NewStack(background, container.NewPadded(container.NewCenter(widgets.NewThemedArea(widgets.Day, button))))
	return b
}

// Show adds the strip to whatever the window holds now.
func (b *Banner) Show() {
	if !b.IsShown() {
		b.content = b.window.Content()
		b.combined = container.New(stripLayout{}, b.content, b.strip)
		setContent(b.window, b.combined)
	}
}

// Hide takes the strip away.
func (b *Banner) Hide() {
	if b.IsShown() {
		setContent(b.window, b.content)
	}
}

// IsShown reports whether the window has the strip. The program may have replaced the content since Show.
func (b *Banner) IsShown() bool { return b.combined != nil && b.window.Content() == b.combined }

// AddTo adds the banner to a window's tree for screen readers. A banner that is hidden or nil adds
// nothing.
func (b *Banner) AddTo(root a11y.Node) a11y.Node {
	if b == nil || !b.IsShown() {
		return root
	}

	view, size := b.button.View(), b.strip.Size()
	root.Children = append(root.Children, a11y.Node{
		Role: a11y.Button, Name: view.Label, Description: view.Shortcut, Press: b.accept,
		Bounds: a11y.Rect{Y: b.strip.Position().Y, W: size.Width, H: size.Height},
	}, a11y.Node{Role: a11y.Announcement, Name: view.Label + ", " + view.Shortcut})
	return root
}

// stripLayout lays out content above a strip. It asks for no more room than the content, so that the window
// keeps its size.
type stripLayout struct{}

func (stripLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	content, strip := objects[0], objects[1]
	height := strip.MinSize().Height
	content.Resize(fyne.NewSize(size.Width, size.Height-height))
	strip.Move(fyne.NewPos(0, size.Height-height))
	strip.Resize(fyne.NewSize(size.Width, height))
}

func (stripLayout) MinSize(objects []fyne.CanvasObject) fyne.Size { return objects[0].MinSize() }
