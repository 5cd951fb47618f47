package widgets

import (
	"slices"

	"fyne.io/fyne/v2"
)

// SignView is a short remark with its icon.
type SignView struct {
	Icon Icon
	Text string
	Warn bool // show as a warning
}

// Signs is a sequence of short remarks, each with an icon, that wraps like text. Remarks that do
// not fit the widget's height are left out.
type Signs struct {
	widgetBase
	views   []SignView
	size    float32      // the text size
	glyphs  []*IconImage // one for each view; spare icons and labels are kept for reuse
	labels  []*Paragraph
	objects []fyne.CanvasObject // the icons and labels that are drawn
}

// The dimensions of Signs, as multiples of the text size.
const (
	signsMinWidthScale = 4
	signsPitchScale    = 1.55 // the height of a line
	signsIconScale     = 1.25
	signsIconGapScale  = 0.4 // between an icon and its text
	signsGapScale      = 1.1 // between remarks
)

// NewSigns returns an empty Signs with the given text size.
func NewSigns(size float32) *Signs {
	s := &Signs{size: size}
	s.ExtendBaseWidget(s)
	return s
}

// Set changes the remarks.
func (s *Signs) Set(views []SignView) {
	if slices.Equal(s.views, views) {
		return
	}

	s.views = slices.Clone(views)
	for len(s.labels) < len(views) {
		s.glyphs = append(s.glyphs, NewIconImage(NoIcon, Foreground))
		s.labels = append(s.labels, NewParagraph("", TextStyle{}))
	}
	s.Refresh()
}

// SetSize changes the text size.
func (s *Signs) SetSize(size float32) {
	if s.size != size {
		s.size = size
		s.Refresh()
	}
}

// HeightFor returns the height needed at a given width.
func (s *Signs) HeightFor(width float32) float32 {
	if len(s.views) == 0 {
		return 0
	}
	return s.layOut(width, func(int, float32, float32, float32) {})
}

// AccessibilityLabel returns all remarks.
func (s *Signs) AccessibilityLabel() string {
	var all []string
	for _, v := range s.views {
		all = append(all, v.Text)
	}
	return joinForReader(all...)
}

// AccessibilityRole implements fyne.Accessible.
func (s *Signs) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleText }

// CreateRenderer implements fyne.Widget.
func (s *Signs) CreateRenderer() fyne.WidgetRenderer {
	s.ExtendBaseWidget(s)
	return newRenderer(s)
}

func (s *Signs) parts() []fyne.CanvasObject { return s.objects }
func (s *Signs) minSize() fyne.Size         { return fyne.NewSize(s.size*signsMinWidthScale, s.pitch()) }
func (s *Signs) pitch() float32             { return s.size * signsPitchScale }
func (s *Signs) iconSize() float32          { return s.size * signsIconScale }

func (v SignView) textColour() Colour {
	if v.Warn {
		return Alert
	}
	return Foreground
}

func (s *Signs) paint(Palette) {
	for i, v := range s.views {
		s.glyphs[i].Set(v.Icon, v.textColour())
	}
}

// layOut calls visit with each remark's position and text width, and returns the total height.
func (s *Signs) layOut(width float32, visit func(i int, x, y, textWidth float32)) float32 {
	x, y := float32(0), float32(0)
	indent := s.iconSize() + s.size*signsIconGapScale
	for i, v := range s.views {
		textWidth := min(width-indent, measure(v.Text, s.size, true)+roundingSlack)
		if x > 0 && x+indent+textWidth > width {
			x, y = 0, y+s.pitch()
		}

		visit(i, x, y, textWidth)
		x += indent + textWidth + s.size*signsGapScale
	}
	return y + s.pitch()
}

func (s *Signs) arrange(size fyne.Size) {
	s.objects = s.objects[:0]
	iconSize, pitch := s.iconSize(), s.pitch()
	s.layOut(size.Width, func(i int, x, y, textWidth float32) {
		if y+pitch > size.Height+roundingSlack {
			return
		}

		view := s.views[i]
		style := TextStyle{Size: s.size, Bold: true, Colour: view.textColour(), Lines: 1, Middle: true}
		s.labels[i].SetIn(view.Text, shrunkToWidth(style, view.Text, textWidth))
		place(s.glyphs[i], x, y+(pitch-iconSize)/2, iconSize, iconSize)
		place(s.labels[i], x+iconSize+s.size*signsIconGapScale, y, textWidth, pitch)
		s.objects = append(s.objects, s.glyphs[i], s.labels[i])
	})
}
