package view

import (
	"fyne.io/fyne/v2"

	"okienko/apps/desk/flow/viewmodel"
	"okienko/widgets"
)

// issuedPanel shows the number of a ticket issued here, large enough to be read across the desk.
type issuedPanel struct {
	number                *widgets.NumberFrame
	service, ahead, where *widgets.Paragraph
	isShown, hasPlace     bool
}

func newIssuedPanel() *issuedPanel {
	const detailSize = 18
	return &issuedPanel{
		number:  widgets.NewNumberFrame(widgets.NumberFrameView{}),
		service: widgets.NewParagraph("", widgets.TextStyle{Size: serviceTextSize, Bold: true, Colour: widgets.Foreground, Lines: 2, Ellipsis: true}),
		ahead:   widgets.NewParagraph("", widgets.TextStyle{Size: detailSize, Colour: widgets.Foreground, Lines: 2}),
		where:   widgets.NewParagraph("", widgets.TextStyle{Size: detailSize, Colour: widgets.Foreground, Lines: 3, Ellipsis: true}),
	}
}

func (g *issuedPanel) objects() []fyne.CanvasObject {
	return []fyne.CanvasObject{g.number, g.service, g.ahead, g.where}
}

func (g *issuedPanel) show(s viewmodel.Screen) {
	g.isShown = s.Issued.Number != ""
	g.hasPlace = !s.Issued.Where.Empty()
	setVisible(g.hasPlace, g.where)
	setVisible(g.isShown, g.number, g.service, g.ahead)
	if !g.isShown {
		return
	}

	g.number.Set(widgets.NumberFrameView{Number: s.Issued.Number})
	g.service.Set(localize(s, s.Issued.Service))
	if g.hasPlace {
		g.where.Set(capitalize(localize(s, s.Issued.Where)))
	}
	g.ahead.Set(capitalize(localize(s, s.Issued.Ahead) + ", " + localize(s, s.Issued.Wait)))
}

// place gives the number the space that the texts leave.
func (g *issuedPanel) place(x, y, width, height float32) {
	if !g.isShown {
		return
	}

	service, ahead := g.service.HeightFor(width), g.ahead.HeightFor(width)
	var where float32
	if g.hasPlace {
		where = g.where.HeightFor(width)
	}

	room := height - service - ahead - where - 2*gap
	const maxHeightPerWidth = 0.45
	numberHeight := min(room, width*maxHeightPerWidth)
	place(g.number, x, y, min(width, numberHeight*largeNumberAspect), numberHeight)
	y += numberHeight + gap
	const serviceGap = 4
	place(g.service, x, y, width, service)
	place(g.ahead, x, y+service+serviceGap, width, ahead)
	place(g.where, x, y+service+ahead+serviceGap, width, where)
}
