package view

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"
)

// ground is the background.
type ground struct {
	widget.BaseWidget
	colour *canvas.Rectangle
}

func newGround() *ground {
	g := &ground{colour: canvas.NewRectangle(nil)}
	g.ExtendBaseWidget(g)
	return g
}

// CreateRenderer draws one rectangle.
func (g *ground) CreateRenderer() fyne.WidgetRenderer {
	g.paint()
	return groundRenderer{widget.NewSimpleRenderer(g.colour), g}
}

func (g *ground) paint() {
	g.colour.FillColor = theme.CurrentForWidget(g).Color(theme.ColorNameBackground, theme.VariantLight)
}

// groundRenderer asks the theme again at each refresh.
type groundRenderer struct {
	fyne.WidgetRenderer
	of *ground
}

func (r groundRenderer) Refresh() {
	r.of.paint()
	r.WidgetRenderer.Refresh()
}
