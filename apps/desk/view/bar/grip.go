package bar

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/widget"
)

// grip lies under the bar's words. The bar is dragged by it, having no title.
type grip struct {
	widget.BaseWidget
	fyne.Draggable
}

func newGrip(mover fyne.Draggable) *grip {
	g := &grip{Draggable: mover}
	g.ExtendBaseWidget(g)
	return g
}

// CreateRenderer implements fyne.Widget.
func (g *grip) CreateRenderer() fyne.WidgetRenderer {
	return widget.NewSimpleRenderer(container.NewWithoutLayout())
}
