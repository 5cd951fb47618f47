package widgets

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
)

// SettingView is what a setting of the kiosk shows.
type SettingView struct {
	Icon    Icon
	Label   string
	State   string  // the state, in the user's language
	Detail  string  // explanatory sentence
	Radio   bool    // a check mark instead of a switch; State is only for screen readers
	On      bool    // switched on, or selected
	Off     bool    // disabled: it cannot be changed now. This is not the opposite of On.
	Size    float32 // text size in pixels
	Focused bool    // draw the focus ring
	Stacked bool    // Detail has the whole width, below label and switch; a Radio has its icon above the label

	// SwitchSize, if set, puts icon, label and switch in one row, and is the text size of the switch.
	SwitchSize float32
}

// Setting is a button with which a visitor changes an option of the kiosk, such as high contrast or
// the language. It adapts to any width and text size: if space is short it drops the icon, never
// the text. Its layouts are in setting_layout.go.
//
// By default a setting has a switch, whose state is shown by the knob's position and check mark, by
// a word and by colour. A Radio setting is one of several options. When selected, it has a check
// mark and a thick border; it is not filled, which would make it look like the main button.
type Setting struct {
	widgetBase
	touch

	view                 SettingView
	ring, body           *canvas.Rectangle
	track, knob          *canvas.Rectangle // the parts of the switch
	glyph, check         *IconImage
	label, state, detail *Paragraph
	fits                 bool // the result of the last layout; see Fits
}

// NewSetting returns a setting that calls act when tapped.
func NewSetting(act func()) *Setting {
	s := &Setting{
		ring:   newRectangle(0),
		body:   newRectangle(buttonRadius),
		track:  newRectangle(0),
		knob:   newRectangle(0),
		glyph:  NewIconImage(NoIcon, Foreground),
		check:  NewIconImage(IconCheck, Foreground),
		label:  NewParagraph("", TextStyle{}),
		state:  NewParagraph("", TextStyle{}),
		detail: NewParagraph("", TextStyle{}),
	}
	s.touch = touch{onTap: act, onChange: s.Refresh}
	s.ExtendBaseWidget(s)
	return s
}

// Set changes what is shown.
func (s *Setting) Set(view SettingView) {
	if s.view != view {
		s.view = view
		s.off = view.Off
		s.Refresh()
	}
}

// Fits reports whether all text fits.
func (s *Setting) Fits() bool { return s.fits }

// AccessibilityLabel returns the label, state and detail.
func (s *Setting) AccessibilityLabel() string {
	return joinForReader(s.view.Label, s.view.State, s.view.Detail)
}

// AccessibilityRole implements fyne.Accessible.
func (s *Setting) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleButton }

// CreateRenderer implements fyne.Widget.
func (s *Setting) CreateRenderer() fyne.WidgetRenderer {
	s.ExtendBaseWidget(s)
	return newRenderer(s)
}

func (s *Setting) parts() []fyne.CanvasObject {
	return []fyne.CanvasObject{s.ring, s.body, s.glyph, s.label, s.detail, s.track, s.knob, s.check, s.state}
}

func (s *Setting) paint(p Palette) {
	s.ring.StrokeColor = p[Focus]
	s.body.FillColor = p[Surface]
	s.body.StrokeColor, s.body.StrokeWidth = p[Line], borderWidth(p)
	switch {
	case s.view.Off:
		s.body.FillColor = p[Background]
	case s.pressed:
		s.body.FillColor = p[Highlight]
	case s.view.Radio && s.view.On:
		s.body.FillColor = p[Highlight]
		s.body.StrokeColor, s.body.StrokeWidth = p[Action], 2*borderWidth(p)
	}

	const trackBorder = 2
	s.track.FillColor = p[Surface]
	s.track.StrokeColor, s.track.StrokeWidth = p[Line], trackBorder
	s.knob.FillColor = p[Line]
	if s.view.On {
		s.track.FillColor, s.track.StrokeColor = p[Action], p[Action]
		s.knob.FillColor = p[OnAction]
	}

	setVisible(s.ring, s.view.Focused)
	setVisible(s.check, s.view.On)
	setVisible(s.track, !s.view.Radio)
	setVisible(s.knob, !s.view.Radio)
	setVisible(s.state, !s.view.Radio)
	s.glyph.Set(s.view.Icon, s.textColour())
	s.check.Set(IconCheck, Action)
}

func (s *Setting) textColour() Colour {
	if s.view.Off {
		return Soft
	}
	return Foreground
}

func (s *Setting) minSize() fyne.Size {
	const widthScale = 6 // of the text size
	return fyne.NewSize(s.view.Size*widthScale, s.view.Size*buttonHeightScale)
}
