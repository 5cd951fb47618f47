package widgets

import (
	"image"
	"image/color"
	"math"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"okienko/internal/brand"
)

// LogoView is the text beside the logo in a header.
type LogoView struct {
	Name   string // large text: "okienko" or the office's name
	Office string // the line below; may be empty
	Crest  string // the town's crest, a small PNG in base64; if set, it replaces the logo
}

// Logo is the okienko logo, or a town's crest, with text beside it. The logo is a counter window
// with two panes, one of them open and lit.
type Logo struct {
	widgetBase
	view         LogoView
	frame, sill  *canvas.Rectangle // the sill is the bar on which the frame stands
	closed, open *canvas.Rectangle // the two panes
	name, office *Paragraph
	crest        *canvas.Image
}

// The horizontal layout is measured in units of a square grid that fills the widget's height.
const (
	logoGrid    = 24 // the side of the logo
	logoTextGap = 7  // between the logo or crest and the text
	logoTextX   = logoGrid + logoTextGap
)

// The text sizes, as shares of the widget's height.
const (
	logoLoneNameScale = 0.62 // Name, if there is no line below it
	logoNameScale     = 0.46
	logoOfficeScale   = 0.32
)

// NewLogo returns the logo with a text beside it.
func NewLogo(view LogoView) *Logo {
	l := &Logo{
		view:   view,
		frame:  newRectangle(0),
		sill:   newRectangle(0),
		closed: newRectangle(0),
		open:   newRectangle(0),
		crest:  &canvas.Image{},
		name:   NewParagraph(view.Name, TextStyle{}),
		office: NewParagraph(view.Office, TextStyle{}),
	}
	l.ExtendBaseWidget(l)
	return l
}

// Set changes the text.
func (l *Logo) Set(view LogoView) {
	if l.view != view {
		l.view = view
		l.Refresh()
	}
}

// AccessibilityLabel returns both lines.
func (l *Logo) AccessibilityLabel() string { return joinForReader(l.view.Name, l.view.Office) }

// AccessibilityRole implements fyne.Accessible.
func (l *Logo) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleText }

// CreateRenderer implements fyne.Widget.
func (l *Logo) CreateRenderer() fyne.WidgetRenderer {
	l.ExtendBaseWidget(l)
	return newRenderer(l)
}

func (l *Logo) parts() []fyne.CanvasObject {
	if l.crest.Image != nil {
		return []fyne.CanvasObject{l.crest, l.name, l.office}
	}
	return []fyne.CanvasObject{l.frame, l.closed, l.open, l.sill, l.name, l.office}
}

func (l *Logo) paint(p Palette) {
	l.frame.FillColor, l.sill.FillColor = p[Foreground], p[Foreground]
	l.closed.FillColor, l.open.FillColor = p[Background], p[Call]

	l.crest.Image = nil
	if crest := brand.Of("", l.view.Crest).CrestOn(color.RGBA(p[Background])); crest != nil {
		l.crest.Image = crest
	}
}

// crestSize returns the size at which the crest fits a width and a height, or false if there is no
// crest.
func (l *Logo) crestSize(width, height float32) (size fyne.Size, has bool) {
	const maxAspectRatio = 3.5

	crest, has := l.crest.Image.(*image.RGBA)
	if has {
		w, h := brand.Fit(crest, float64(min(width, maxAspectRatio*height)), float64(height))
		size = fyne.NewSize(float32(w), float32(h))
	}
	return size, has
}

func (l *Logo) minSize() fyne.Size { return fyne.NewSize(160, 40) }

// arrange places the crest or else the logo, with the text beside it.
func (l *Logo) arrange(size fyne.Size) {
	unit := size.Height / logoGrid
	crestRoom := size.Width
	if l.view.Name != "" {
		crestRoom /= 3 // the rest is for the text
	}

	if crest, has := l.crestSize(crestRoom, size.Height); has {
		place(l.crest, 0, (size.Height-crest.Height)/2, crest.Width, crest.Height)
		l.arrangeText(crest.Width+logoTextGap*unit, size.Width-crest.Width-logoTextGap*unit, size.Height)
		return
	}

	l.arrangeWindow(unit)
	l.arrangeText(logoTextX*unit, size.Width-logoTextX*unit, size.Height)
}

// arrangeWindow draws the logo's counter window. unit is the size of a grid unit in pixels.
func (l *Logo) arrangeWindow(unit float32) {
	const (
		frameX, frameWidth, frameHeight = 2.5, 19, 20
		frameRadius, paneRadius         = 5, 3
		closedX, openX                  = 4.75, 13
		paneY, paneWidth, paneHeight    = 3.25, 6.25, 16.25
		sillY, sillHeight               = 19.5, 3.25
	)

	l.frame.TopLeftCornerRadius, l.frame.TopRightCornerRadius = frameRadius*unit, frameRadius*unit
	l.closed.TopLeftCornerRadius, l.open.TopRightCornerRadius = paneRadius*unit, paneRadius*unit
	l.sill.CornerRadius = unit

	place(l.frame, frameX*unit, unit, frameWidth*unit, frameHeight*unit)
	place(l.closed, closedX*unit, paneY*unit, paneWidth*unit, paneHeight*unit)
	place(l.open, openX*unit, paneY*unit, paneWidth*unit, paneHeight*unit)
	place(l.sill, 0, sillY*unit, logoGrid*unit, sillHeight*unit)
}

// Wants returns the width needed, at the given height, to show the logo without shrinking its text.
func (l *Logo) Wants(height float32) float32 {
	nameScale := float32(logoLoneNameScale)
	if l.view.Office != "" {
		nameScale = logoNameScale
	}
	nameWidth := measure(l.view.Name, height*nameScale, true)
	officeWidth := measure(l.view.Office, height*logoOfficeScale, false)
	textWidth := max(nameWidth, officeWidth)

	if crest, has := l.crestSize(math.MaxFloat32, height); has {
		return crest.Width + logoTextGap*height/logoGrid + textWidth + roundingSlack
	}
	return logoTextX*height/logoGrid + textWidth + roundingSlack
}

// arrangeText places the name, and the office's line below it if there is one.
func (l *Logo) arrangeText(x, width, height float32) {
	name := TextStyle{Size: height * logoLoneNameScale, Bold: true, Colour: Foreground, Lines: 1, Middle: true}
	if l.view.Office == "" {
		l.name.SetIn(l.view.Name, shrunkToWidth(name, l.view.Name, width))
		l.office.SetIn("", l.office.style)
		place(l.name, x, 0, width, height)
		return
	}

	name.Size = height * logoNameScale
	office := TextStyle{Size: height * logoOfficeScale, Colour: Soft, Lines: 1, Middle: true}
	l.name.SetIn(l.view.Name, shrunkToWidth(name, l.view.Name, width))
	l.office.SetIn(l.view.Office, shrunkToWidth(office, l.view.Office, width))

	const nameHeight, officeTop, officeHeight = 0.54, 0.56, 0.42 // shares of the height
	place(l.name, x, 0, width, height*nameHeight)
	place(l.office, x, height*officeTop, width, height*officeHeight)
}
