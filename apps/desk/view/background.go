package view

import (
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"okienko/apps/desk/flow/viewmodel"
	"okienko/widgets"
)

// background colours the whole window, so that its state is seen from afar: tinted during a break, and dark
// with a frame during emergency calling. The words state it too, so colour is not the only cue.
type background struct {
	colours     widgets.Palette // of the theme
	tint, frame *canvas.Rectangle
}

// frameWidth is the width of the frame during emergency calling, enough to be seen across the room.
const frameWidth = 6

// The tints of a break.
var (
	breakTint         = color.NRGBA{R: 0xC4, G: 0xDC, B: 0xF0, A: 0xFF}
	contrastBreakTint = color.NRGBA{R: 0x0B, G: 0x2A, B: 0x55, A: 0xFF}
)

func newBackground(colours widgets.Palette) *background {
	// Staff is Day with a blue focus ring. Recolouring now spares applyTheme a new theme, which would parse the fonts again.
	if colours == widgets.Day {
		colours = widgets.Staff
		widgets.Recolour(colours)
	}
	g := &background{colours: colours, tint: canvas.NewRectangle(nil), frame: canvas.NewRectangle(nil)}
	g.frame.StrokeColor = widgets.Board[widgets.Alert]
	g.frame.StrokeWidth = frameWidth
	setVisible(false, g.objects()...)
	return g
}

func (g *background) objects() []fyne.CanvasObject { return []fyne.CanvasObject{g.tint, g.frame} }

func (g *background) show(s viewmodel.Screen) {
	tint := breakTint
	switch {
	case s.Emergency:
		tint = widgets.Board[widgets.Background]
	case s.Contrast:
		tint = contrastBreakTint
	}
	fill(g.tint, tint)
	setVisible(s.Emergency || s.Current.OnBreak, g.tint)
	setVisible(s.Emergency, g.frame)
}

// fill sets a rectangle's colour, and repaints it only if the colour has changed.
func fill(r *canvas.Rectangle, c color.Color) {
	if r.FillColor != c {
		r.FillColor = c
		r.Refresh()
	}
}

// emergencyColours returns the hall display's palette, changed so that only the called number is
// amber.
func emergencyColours() widgets.Palette {
	p := widgets.Board
	p[widgets.Action] = breakTint
	p[widgets.Pressed], p[widgets.Focus] = p[widgets.Foreground], p[widgets.Foreground]
	return p
}

func paletteFor(s viewmodel.Screen) widgets.Palette {
	switch {
	case s.Emergency:
		return emergencyColours()
	case s.Contrast:
		return widgets.Contrast
	}
	return widgets.Staff
}

// applyTheme sets the application's theme for the screen and reports whether it changed.
func (g *background) applyTheme(s viewmodel.Screen) bool {
	if g.colours == paletteFor(s) {
		return false
	}
	g.colours = paletteFor(s)
	fyne.CurrentApp().Settings().SetTheme(widgets.NewTheme(g.colours))
	return true
}

func (g *background) place(size fyne.Size) {
	place(g.tint, 0, 0, size.Width, size.Height)
	place(g.frame, frameWidth/2, frameWidth/2, size.Width-frameWidth, size.Height-frameWidth)
}
