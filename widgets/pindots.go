package widgets

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
)

// PINDots shows a dot for each typed digit of a PIN. It is not focusable: the keys come from
// whichever widget has the focus.
type PINDots struct {
	widgetBase
	label *Paragraph
	frame *canvas.Rectangle
	dots  [maxPINDigits]*canvas.Circle
	typed int
}

// The minimum and maximum length of a PIN. The actual length is unknown, so only minPINDigits
// placeholders are shown, and a complete PIN never looks unfinished.
const (
	minPINDigits = 6
	maxPINDigits = 8
)

// The dimensions of the dots, in pixels. The label and the frame have the dimensions of a [Field].
const (
	pinDotSide      = 18
	pinDotBorder    = 1.5
	pinCursorBorder = 3 // the border of the next dot
	pinFirstDotX    = 16
	pinMargins      = 24 // the part of the frame's width that the dots do not share
	pinMaxPitch     = 38 // from one dot to the next
)

// NewPINDots returns an empty PINDots.
func NewPINDots() *PINDots {
	d := &PINDots{label: NewParagraph("", fieldLabelStyle), frame: newRectangle(fieldRadius)}
	for i := range d.dots {
		d.dots[i] = &canvas.Circle{}
	}
	d.ExtendBaseWidget(d)
	return d
}

// Set changes the label and the number of typed digits.
func (d *PINDots) Set(label string, typed int) {
	if d.label.Text() == label && d.typed == typed {
		return
	}
	d.typed = typed
	d.label.Set(label)
	d.Refresh()
}

// AccessibilityLabel returns the label.
func (d *PINDots) AccessibilityLabel() string { return d.label.Text() }

// AccessibilityRole implements fyne.Accessible.
func (d *PINDots) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleText }

// CreateRenderer implements fyne.Widget.
func (d *PINDots) CreateRenderer() fyne.WidgetRenderer {
	d.ExtendBaseWidget(d)
	return newRenderer(d)
}

func (d *PINDots) parts() []fyne.CanvasObject {
	all := []fyne.CanvasObject{d.label, d.frame}
	for _, dot := range d.dots {
		all = append(all, dot)
	}
	return all
}

// paint fills the dots of typed digits. The next dot has the focus colour and acts as a cursor.
func (d *PINDots) paint(p Palette) {
	d.frame.FillColor = p[Surface]
	d.frame.StrokeColor, d.frame.StrokeWidth = p[Action], borderWidth(p)

	for i, dot := range d.dots {
		setVisible(dot, i < max(minPINDigits, d.typed))
		dot.FillColor = p[Surface]
		dot.StrokeColor, dot.StrokeWidth = p[Line], pinDotBorder
		switch {
		case i < d.typed:
			dot.FillColor, dot.StrokeColor = p[Foreground], p[Foreground]
		case i == d.typed:
			dot.StrokeColor, dot.StrokeWidth = p[Focus], pinCursorBorder
		}
	}
}

func (d *PINDots) minSize() fyne.Size {
	return fyne.NewSize(fieldMinWidth, fieldLabel+fieldGap+fieldEntry)
}

func (d *PINDots) arrange(size fyne.Size) {
	d.label.SetIn(d.label.Text(), fieldLabelStyle.shrunkToFit(d.label.Text(), size.Width, fieldLabel))
	place(d.label, 0, 0, size.Width, fieldLabel)

	y := float32(fieldLabel + fieldGap)
	place(d.frame, 0, y, size.Width, fieldEntry)

	pitch := min((size.Width-pinMargins)/maxPINDigits, pinMaxPitch)
	for i, dot := range d.dots {
		place(dot, pinFirstDotX+float32(i)*pitch, y+(fieldEntry-pinDotSide)/2, pinDotSide, pinDotSide)
	}
}
