package widgets

import (
	"image"
	"image/color"
	"math"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"okienko/internal/brand"
)

// LogoView is the text beside the logo in a header.
type LogoView struct {
	Name   string // large text: "okienko" or the office's name
	Office string // the line below; may be empty
	Crest  string // a small PNG in base64, as the plan holds it; it replaces the logo
}

// Logo is the okienko logo with its text. The logo is a counter window with two panes, one of them
// open and lit.
type Logo struct {
	coloured
	view         LogoView
	frame, sill  *canvas.Rectangle
	closed, open *canvas.Rectangle
	name, office *Paragraph
	crest        *canvas.Image
}

// NewLogo makes a mark.
func NewLogo(view LogoView) *Logo {
	m := &Logo{
		view: view, frame: box(0), sill: box(0), closed: box(0), open: box(0), crest: &canvas.Image{},
		name: NewParagraph(view.Name, TextStyle{}), office: NewParagraph(view.Office, TextStyle{}),
	}
	m.ExtendBaseWidget(m)
	return m
}

// Set changes the text.
func (m *Logo) Set(view LogoView) {
	if m.view != view {
		m.view = view
		m.Refresh()
	}
}

// AccessibilityLabel returns both lines.
func (m *Logo) AccessibilityLabel() string { return join(m.view.Name, m.view.Office) }

// AccessibilityRole implements fyne.Accessible.
func (m *Logo) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleText }

// CreateRenderer implements fyne.Widget.
func (m *Logo) CreateRenderer() fyne.WidgetRenderer {
	m.ExtendBaseWidget(m)
	return draw(m)
}

func (m *Logo) parts() []fyne.CanvasObject {
	if m.crest.Image != nil {
		return []fyne.CanvasObject{m.crest, m.name, m.office}
	}
	return []fyne.CanvasObject{m.frame, m.closed, m.open, m.sill, m.name, m.office}
}

func (m *Logo) paint(p Palette) {
	m.frame.FillColor, m.sill.FillColor = p[Ink], p[Ink]
	m.closed.FillColor, m.open.FillColor = p[Ground], p[Call]
	m.crest.Image = nil
	if crest := brand.Of("", m.view.Crest).CrestOn(color.RGBA(p[Ground])); crest != nil {
		m.crest.Image = crest
	}
}

// crestSize returns the size of the crest within a width and a height, if there is one.
func (m *Logo) crestSize(width, height float32) (size fyne.Size, has bool) {
	crest, has := m.crest.Image.(*image.RGBA)
	if has {
		w, h := brand.Fit(crest, float64(min(width, 3.5*height)), float64(height))
		size = fyne.NewSize(float32(w), float32(h))
	}
	return size, has
}

func (m *Logo) least() fyne.Size { return fyne.NewSize(160, 40) }

// arrange draws the logo on a 24-unit grid that fills the height, with the text beside it.
func (m *Logo) arrange(size fyne.Size) {
	u, room := size.Height/24, size.Width
	if m.view.Name != "" {
		room /= 3
	}
	if crest, has := m.crestSize(room, size.Height); has {
		place(m.crest, 0, (size.Height-crest.Height)/2, crest.Width, crest.Height)
		m.arrangeWords(crest.Width+7*u, size.Width-crest.Width-7*u, size.Height)
		return
	}
	m.frame.TopLeftCornerRadius, m.frame.TopRightCornerRadius = 5*u, 5*u
	m.closed.TopLeftCornerRadius, m.open.TopRightCornerRadius = 3*u, 3*u
	m.sill.CornerRadius = u
	place(m.frame, 2.5*u, u, 19*u, 20*u)
	place(m.closed, 4.75*u, 3.25*u, 6.25*u, 16.25*u)
	place(m.open, 13*u, 3.25*u, 6.25*u, 16.25*u)
	place(m.sill, 0, 19.5*u, 24*u, 3.25*u)
	m.arrangeWords(31*u, size.Width-31*u, size.Height)
}

// Wants returns the width needed to show the mark without shrinking its text.
func (m *Logo) Wants(height float32) float32 {
	name, office := float32(0.62), float32(0.32)
	if m.view.Office != "" {
		name = 0.46
	}
	words := max(measure(m.view.Name, height*name, true), measure(m.view.Office, height*office, false))
	if crest, has := m.crestSize(math.MaxFloat32, height); has {
		return crest.Width + 7*height/24 + words + 1
	}
	return 31*height/24 + words + 1
}

func (m *Logo) arrangeWords(x, width, height float32) {
	name := TextStyle{Size: height * 0.62, Bold: true, Colour: Ink, Lines: 1, Middle: true}
	if m.view.Office == "" {
		m.name.SetIn(m.view.Name, shrunk(name, m.view.Name, width))
		m.office.SetIn("", m.office.set)
		place(m.name, x, 0, width, height)
		return
	}
	name.Size = height * 0.46
	office := TextStyle{Size: height * 0.32, Colour: Soft, Lines: 1, Middle: true}
	m.name.SetIn(m.view.Name, shrunk(name, m.view.Name, width))
	m.office.SetIn(m.view.Office, shrunk(office, m.view.Office, width))
	place(m.name, x, 0, width, height*0.54)
	place(m.office, x, height*0.56, width, height*0.42)
}

// join joins the non-empty texts with commas, for a screen reader.
func join(texts ...string) string {
	var said []string
	for _, text := range texts {
		if text != "" {
			said = append(said, text)
		}
	}
	return strings.Join(said, ", ")
}
