package widgets

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
)

// pill is one option of a [Choice]: a rounded button with a mark and a text.
type pill struct {
	widgetBase
	touch

	text   string
	chosen bool
	body   *canvas.Rectangle
	dot    *canvas.Rectangle // the empty circle of an option that is not selected
	check  *IconImage        // replaces the dot on the selected option
	label  *Paragraph
}

// The dimensions of a pill, from left to right, in pixels.
const (
	pillLeftPad   = choiceText * 0.8
	pillCheckSide = 22
	pillDotSide   = 18
	pillDotBorder = 2
	pillTextGap   = choiceText * 0.45
	pillRightPad  = choiceText * 0.6
)

// newPill returns the pill for option i of c.
func newPill(c *Choice, i int) *pill {
	p := &pill{
		body:  newRectangle(pillHeight / 2),
		dot:   newRectangle(pillDotSide / 2),
		check: NewIconImage(IconCheck, OnAction),
		label: NewParagraph("", TextStyle{}),
	}
	onTap := func() {
		takeFocus(c)
		c.choose(i)
	}
	p.touch = touch{onChange: p.Refresh, onTap: onTap}
	p.ExtendBaseWidget(p)
	return p
}

func (p *pill) set(text string, chosen bool) {
	if p.text != text || p.chosen != chosen {
		p.text, p.chosen = text, chosen
		p.Refresh()
	}
}

// CreateRenderer implements fyne.Widget.
func (p *pill) CreateRenderer() fyne.WidgetRenderer {
	p.ExtendBaseWidget(p)
	return newRenderer(p)
}

func (p *pill) parts() []fyne.CanvasObject {
	return []fyne.CanvasObject{p.body, p.dot, p.check, p.label}
}

func (p *pill) textColour() Colour {
	if p.chosen {
		return OnAction
	}
	return Foreground
}

// paint marks the selected pill by colour, and by a check mark in place of the empty circle.
func (p *pill) paint(palette Palette) {
	p.body.FillColor = palette[Surface]
	p.body.StrokeColor, p.body.StrokeWidth = palette[Line], borderWidth(palette)
	if p.pressed {
		p.body.FillColor = palette[Highlight]
	}
	if p.chosen {
		p.body.FillColor, p.body.StrokeColor = palette[Action], palette[Action]
	}

	p.dot.FillColor = palette[Surface]
	p.dot.StrokeColor, p.dot.StrokeWidth = palette[Line], pillDotBorder
	setVisible(p.dot, !p.chosen)
	setVisible(p.check, p.chosen)
}

func (p *pill) minSize() fyne.Size { return fyne.NewSquareSize(pillHeight) }

func (p *pill) arrange(size fyne.Size) {
	place(p.body, 0, 0, size.Width, size.Height)

	const dotInset = (pillCheckSide - pillDotSide) / 2
	x := float32(pillLeftPad)
	place(p.dot, x+dotInset, (size.Height-pillDotSide)/2, pillDotSide, pillDotSide)
	place(p.check, x, (size.Height-pillCheckSide)/2, pillCheckSide, pillCheckSide)

	x += pillCheckSide + pillTextGap
	p.label.SetIn(p.text, TextStyle{Size: choiceText, Bold: true, Colour: p.textColour(), Lines: 1, Middle: true, Ellipsis: true})
	place(p.label, x, 0, size.Width-x-pillRightPad, size.Height)
}
