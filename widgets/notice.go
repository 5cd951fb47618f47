package widgets

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
)

// Weight is the severity of a notice.
type Weight int

// The weights.
const (
	Info    Weight = iota // good to know
	Warning               // to know before going on
	Alarm                 // something is wrong
)

// NoticeView is what a notice says.
type NoticeView struct {
	Weight Weight
	Icon   Icon // if set, replaces the default icon of the weight
	Text   string
	Size   float32 // text size in pixels; 0 means 18

	Compact bool // for use beside compact buttons: thin lines, and a warning does not look like a call
}

// NoticeBand is a banner with an important message. Its severity is shown by an icon as well as by
// colour.
type NoticeBand struct {
	widgetBase
	view  NoticeView
	body  *canvas.Rectangle
	glyph *IconImage
	text  *Paragraph
}

// The dimensions of a notice, as multiples of its text size.
const (
	noticeIconScale      = 1.5
	noticeIndentScale    = 3.1 // from the left edge to the text
	noticeMarginsScale   = 1.2 // above and below the text together
	noticeMinWidthScale  = 10
	noticeMinHeightScale = 2.5
)

// NewNoticeBand makes a notice.
func NewNoticeBand(view NoticeView) *NoticeBand {
	n := &NoticeBand{
		view:  view,
		body:  newRectangle(buttonRadius),
		glyph: NewIconImage(NoIcon, Foreground),
		text:  NewParagraph(view.Text, TextStyle{}),
	}
	n.ExtendBaseWidget(n)
	return n
}

// Set changes the message.
func (n *NoticeBand) Set(view NoticeView) {
	if n.view != view {
		n.view = view
		n.Refresh()
	}
}

// HeightFor returns the height needed at a given width.
func (n *NoticeBand) HeightFor(width float32) float32 {
	textWidth := width - n.view.indent() - n.view.pad()
	return n.view.textStyle().wrappedHeight(n.view.Text, textWidth) + noticeMarginsScale*n.view.size()
}

// AccessibilityLabel returns the text.
func (n *NoticeBand) AccessibilityLabel() string { return n.view.Text }

// AccessibilityRole implements fyne.Accessible.
func (n *NoticeBand) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleText }

// CreateRenderer implements fyne.Widget.
func (n *NoticeBand) CreateRenderer() fyne.WidgetRenderer {
	n.ExtendBaseWidget(n)
	return newRenderer(n)
}

func (n *NoticeBand) parts() []fyne.CanvasObject {
	return []fyne.CanvasObject{n.body, n.glyph, n.text}
}

// appearance returns the colours and icon of a severity.
func (w Weight) appearance() (colourScheme, Icon) {
	switch w {
	case Warning:
		return colourScheme{Notice, OnNotice, OnNotice}, IconWarning
	case Alarm:
		return colourScheme{Alert, Alert, OnAlert}, IconWarning
	}
	return colourScheme{Highlight, Line, Foreground}, IconInfo
}

// appearance returns the colours and the default icon of the notice.
func (v NoticeView) appearance() (colourScheme, Icon) {
	if v.Compact && v.Weight == Warning {
		return colourScheme{Surface, Alert, Alert}, IconWarning
	}
	return v.Weight.appearance()
}

func (n *NoticeBand) paint(p Palette) {
	scheme, icon := n.view.appearance()
	if n.view.Icon != NoIcon {
		icon = n.view.Icon
	}
	n.glyph.Set(icon, scheme.foreground)

	n.body.FillColor = p[scheme.fill]
	n.body.StrokeColor, n.body.StrokeWidth = p[scheme.border], borderWidth(p)
	n.body.CornerRadius = buttonRadius
	if n.view.Compact {
		n.body.CornerRadius = compactRadius
		n.body.StrokeWidth = thinBorder(p)
	}
}

func (v NoticeView) size() float32 {
	if v.Size > 0 {
		return v.Size
	}
	return defaultTextSize
}

func (v NoticeView) pad() float32    { return v.size() }
func (v NoticeView) indent() float32 { return v.size() * noticeIndentScale }

func (v NoticeView) textStyle() TextStyle {
	scheme, _ := v.appearance()
	return TextStyle{Size: v.size(), Colour: scheme.foreground, Bold: v.Weight != Info, Middle: true}
}

func (n *NoticeBand) minSize() fyne.Size {
	return fyne.NewSize(n.view.size()*noticeMinWidthScale, n.view.size()*noticeMinHeightScale)
}

func (n *NoticeBand) arrange(size fyne.Size) {
	place(n.body, 0, 0, size.Width, size.Height)

	iconSize := n.view.size() * noticeIconScale
	place(n.glyph, n.view.pad(), (size.Height-iconSize)/2, iconSize, iconSize)

	n.text.SetIn(n.view.Text, n.view.textStyle())
	place(n.text, n.view.indent(), 0, size.Width-n.view.indent()-n.view.pad(), size.Height)
}
