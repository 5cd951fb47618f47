package widgets

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
)

// NumberFrameView is what a NumberFrame shows.
type NumberFrameView struct {
	Number string
	Above  string // caption over the frame
	Below  string // caption under the sill
	Lit    bool   // the number is being called
}

// NumberFrame shows a ticket number in a counter window (an "okienko"): a rounded frame around a
// pane, standing on a bar called the sill. It is used wherever the number is the main thing to look
// at.
type NumberFrame struct {
	widgetBase
	view         NumberFrameView
	frame, pane  *canvas.Rectangle
	sill         *canvas.Rectangle
	number       *canvas.Text
	above, below *Paragraph
}

// NewNumberFrame returns a frame that shows a ticket number.
func NewNumberFrame(view NumberFrameView) *NumberFrame {
	f := &NumberFrame{
		view:   view,
		frame:  newRectangle(0),
		pane:   newRectangle(0),
		sill:   newRectangle(0),
		number: newTextLine(),
		above:  NewParagraph(view.Above, TextStyle{}),
		below:  NewParagraph(view.Below, TextStyle{}),
	}
	f.ExtendBaseWidget(f)
	return f
}

// Set changes what is shown.
func (f *NumberFrame) Set(view NumberFrameView) {
	if f.view != view {
		f.view = view
		f.Refresh()
	}
}

// NumberSize returns the number's text size in pixels. Multiplied by fonts.CapHeight, it gives the
// height that must be legible from a distance.
func (f *NumberFrame) NumberSize() float32 { return f.number.TextSize }

// AccessibilityLabel returns the number with its captions.
func (f *NumberFrame) AccessibilityLabel() string {
	return joinForReader(f.view.Above, f.view.Number, f.view.Below)
}

// AccessibilityRole implements fyne.Accessible.
func (f *NumberFrame) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleText }

// CreateRenderer implements fyne.Widget.
func (f *NumberFrame) CreateRenderer() fyne.WidgetRenderer {
	f.ExtendBaseWidget(f)
	return newRenderer(f)
}

func (f *NumberFrame) parts() []fyne.CanvasObject {
	return []fyne.CanvasObject{f.frame, f.pane, f.sill, f.number, f.above, f.below}
}

func (f *NumberFrame) paint(p Palette) {
	f.frame.FillColor, f.sill.FillColor = p[Foreground], p[Foreground]
	f.pane.FillColor, f.number.Color = p[Surface], p[Foreground]
	if f.view.Lit {
		f.pane.FillColor, f.number.Color = p[Call], p[OnCall]
	}
}

func (f *NumberFrame) minSize() fyne.Size { return fyne.NewSize(72, 40) }

// arrange reserves space for the captions and fits the number to the pane.
func (f *NumberFrame) arrange(size fyne.Size) {
	const captionScale = 0.11     // the captions' text size, as a share of the height
	const captionRoomScale = 1.55 // a caption and its gap, as a multiple of its text size

	caption := TextStyle{Size: size.Height * captionScale, Colour: Soft, Align: fyne.TextAlignCenter, Lines: 1, Bold: true}
	f.above.SetIn(f.view.Above, shrunkToWidth(caption, f.view.Above, size.Width))
	f.below.SetIn(f.view.Below, shrunkToWidth(caption, f.view.Below, size.Width))
	captionHeight := caption.Size * fontLineHeight
	place(f.above, 0, 0, size.Width, captionHeight)
	place(f.below, 0, size.Height-captionHeight, size.Width, captionHeight)

	top, bottom := float32(0), size.Height
	if f.view.Above != "" {
		top = caption.Size * captionRoomScale
	}
	if f.view.Below != "" {
		bottom -= caption.Size * captionRoomScale
	}
	f.arrangeFrame(top, size.Width, bottom-top)
}

// arrangeFrame lays out the frame, pane and sill. All dimensions derive from the height, so the
// frame looks the same in a list row and on a wall display.
func (f *NumberFrame) arrangeFrame(y, width, height float32) {
	// Each dimension is a share of the height, and some have a minimum in pixels.
	const (
		strokeShare, minStroke     = 0.045, 2
		sillShare, minSill         = 0.085, 4
		overhangShare, minOverhang = 0.06, 3
		radiusShare                = 0.17
	)
	stroke := max(minStroke, height*strokeShare)
	sillHeight := max(minSill, height*sillShare)
	sillOverhang := max(minOverhang, height*overhangShare)
	radius := height * radiusShare

	frameWidth := width - 2*sillOverhang
	f.frame.TopLeftCornerRadius, f.frame.TopRightCornerRadius = radius, radius
	place(f.frame, sillOverhang, y, frameWidth, height-sillHeight/2)

	paneX, paneY := sillOverhang+stroke, y+stroke
	paneWidth, paneHeight := frameWidth-2*stroke, height-sillHeight-stroke
	f.pane.TopLeftCornerRadius, f.pane.TopRightCornerRadius = radius-stroke, radius-stroke
	place(f.pane, paneX, paneY, paneWidth, paneHeight)

	const sillRadiusShare = 0.35 // of the sill's height
	f.sill.CornerRadius = sillHeight * sillRadiusShare
	place(f.sill, 0, y+height-sillHeight, width, sillHeight)

	const numberWidthShare, numberHeightShare = 0.84, 0.86 // of the pane
	numberWidth := paneWidth * numberWidthShare
	maxSize := standardNumberSize(numberWidth, paneHeight*numberHeightShare)
	textSize := fittingTextSize(f.view.Number, true, numberWidth, maxSize)
	setText(f.number, f.view.Number, TextStyle{Size: textSize, Bold: true, Align: fyne.TextAlignCenter})
	centreCaps(f.number, paneX, paneY, paneWidth, paneHeight)
}

// standardNumberSize returns the text size, up to maximum, at which a number of typical length fits
// width. Shorter numbers are not drawn larger, so that a column of frames has one size.
func standardNumberSize(width, maximum float32) float32 {
	return fittingTextSize("A 000", true, width, maximum)
}
