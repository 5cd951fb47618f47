package view

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"

	"okienko/internal/text/i18n"
	"okienko/widgets"
)

// OutOfOrder returns the page that stands in for a kiosk or display, in all languages at once.
func OutOfOrder(role string) fyne.CanvasObject {
	p := &outOfOrderLayout{}
	objects := []fyne.CanvasObject{canvas.NewRectangle(widgets.Day[widgets.Background])}
	for _, lang := range i18n.Codes() {
		headline, advice := OutOfOrderText(lang, role)
		p.texts = append(p.texts, headline, advice)
	}
	for range p.texts {
		objects = append(objects, widgets.NewParagraph("", widgets.TextStyle{}))
	}
	return container.New(p, objects...)
}

// OutOfOrderText returns the two texts of the [OutOfOrder] page in one language.
func OutOfOrderText(lang, role string) (headline, advice string) {
	return i18n.Translate(lang, "broken."+role, 0, nil), i18n.Translate(lang, "broken."+role+"_instead", 0, nil)
}

// outOfOrderLayout lays out pairs of headline and advice, in letters that grow with the screen.
type outOfOrderLayout struct{ texts []string }

func (n *outOfOrderLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	// Text sizes and gaps, in units of a sixteenth of the screen's shorter side.
	const (
		headlineSize = 1.1
		adviceSize   = 0.85
		headlineGap  = 0.1
		adviceGap    = 1.3
	)
	const textWidth = 0.88 // of the screen's width
	unit := min(size.Width, size.Height) / 16
	width := textWidth * size.Width

	background, paragraphs := objects[0], objects[1:]
	background.Resize(size)

	// Stack the paragraphs from the top.
	y := float32(0)
	for i, o := range paragraphs {
		style := widgets.TextStyle{Size: headlineSize * unit, Bold: true, Colour: widgets.Foreground}
		gap := headlineGap * unit
		if isAdvice := i%2 == 1; isAdvice {
			style.Size = adviceSize * unit
			style.Bold = false
			gap = adviceGap * unit
		}
		text := o.(*widgets.Paragraph)
		text.SetIn(n.texts[i], style)
		text.Resize(fyne.NewSize(width, text.HeightFor(width)))
		text.Move(fyne.NewPos((size.Width-width)/2, y))
		y += text.Size().Height + gap
	}

	// Centre the stack vertically, leaving out its last gap.
	for _, o := range paragraphs {
		o.Move(o.Position().AddXY(0, max(0, size.Height-y+adviceGap*unit)/2))
	}
}

func (*outOfOrderLayout) MinSize([]fyne.CanvasObject) fyne.Size { return fyne.NewSize(1, 1) }
