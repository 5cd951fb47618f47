package widgets

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
)

// FactView is what a Fact shows.
type FactView struct {
	Icon    Icon
	Caption string  // secondary line above
	Text    string  // main text, in bold; may contain newlines
	More    string  // secondary text below
	Size    float32 // text size of Text, in pixels
	Quiet   float32 // text size of Caption and More; it is kept between Least and the size of Text
	Least   float32 // minimum text size; 0 means half of Size
}

// Fact presents one piece of information: an icon on a rounded square, with text beside it. It has
// no border, so that it is not mistaken for a button. Its text shrinks to fit.
type Fact struct {
	widgetBase
	view                FactView
	square              *canvas.Rectangle
	glyph               *IconImage
	caption, text, more *Paragraph
	fits                bool // the result of the last layout; see Fits
}

// The dimensions of a fact, as multiples of its text size.
const (
	factSquareScale  = 2.3  // the side of the square
	factMaxTopScale  = 0.8  // the most space above the square, if there is a More text
	factTextGapScale = 0.7  // between the square and the text
	factMoreGapScale = 0.35 // between Text and More
)

// NewFact makes an empty fact.
func NewFact() *Fact {
	f := &Fact{
		square:  newRectangle(0),
		glyph:   NewIconImage(NoIcon, Foreground),
		caption: NewParagraph("", TextStyle{}),
		text:    NewParagraph("", TextStyle{}),
		more:    NewParagraph("", TextStyle{}),
	}
	f.ExtendBaseWidget(f)
	return f
}

// Set changes what is shown.
func (f *Fact) Set(view FactView) {
	if f.view != view {
		f.view = view
		f.Refresh()
	}
}

// Fits reports whether all text fits at the minimum size or above.
func (f *Fact) Fits() bool { return f.fits }

// AccessibilityLabel returns all of the text.
func (f *Fact) AccessibilityLabel() string {
	return joinForReader(f.view.Caption, f.view.Text, f.view.More)
}

// AccessibilityRole implements fyne.Accessible.
func (f *Fact) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleText }

// CreateRenderer implements fyne.Widget.
func (f *Fact) CreateRenderer() fyne.WidgetRenderer {
	f.ExtendBaseWidget(f)
	return newRenderer(f)
}

func (f *Fact) parts() []fyne.CanvasObject {
	return []fyne.CanvasObject{f.square, f.glyph, f.caption, f.text, f.more}
}

func (f *Fact) paint(p Palette) {
	f.square.FillColor = p[Highlight]
	f.glyph.Set(f.view.Icon, Action)
}

func (f *Fact) minSize() fyne.Size { return fyne.NewSquareSize(40) }

func (f *Fact) arrange(size fyne.Size) {
	hasIcon := f.view.Icon != NoIcon
	setVisible(f.square, hasIcon)
	setVisible(f.glyph, hasIcon)

	x := float32(0)
	if hasIcon {
		const iconShare, radiusShare = 0.6, 0.22 // of the square's side

		// The square is centred vertically. With a More text the fact is tall, so the square stays
		// near the top, beside the main text.
		side := min(size.Height, f.view.Size*factSquareScale)
		top := (size.Height - side) / 2
		if f.view.More != "" {
			top = min(top, f.view.Size*factMaxTopScale)
		}

		iconSize := side * iconShare
		f.square.CornerRadius = side * radiusShare
		place(f.square, 0, top, side, side)
		place(f.glyph, (side-iconSize)/2, top+(side-iconSize)/2, iconSize, iconSize)
		x = side + f.view.Size*factTextGapScale
	}

	f.arrangeText(x, size.Width-x, size.Height)
}

// arrangeText centres the three texts vertically, at the largest size that fits.
func (f *Fact) arrangeText(x, width, height float32) {
	view := f.view
	minimum := minTextSize(view.Least, view.Size)
	maxHeight := height + roundingSlack

	// Shrink the text in steps until it fits or reaches the minimum, and then place it and return.
	// At the minimum it is placed even if it does not fit.
	for size := view.Size; ; size = max(minimum, size*shrinkStep) {
		text := TextStyle{Size: size, Bold: true, Colour: Foreground}
		quiet := TextStyle{Size: max(minimum, min(view.Quiet, size)), Colour: Soft}
		captionHeight := quiet.wrappedHeight(view.Caption, width)
		textHeight := text.wrappedHeight(view.Text, width)
		moreHeight := quiet.wrappedHeight(view.More, width)
		gap := float32(0)
		if moreHeight > 0 {
			gap = size * factMoreGapScale
		}

		f.fits = captionHeight+textHeight+gap+moreHeight <= maxHeight &&
			quiet.fits(view.Caption, width, maxHeight) &&
			text.fits(view.Text, width, maxHeight) &&
			quiet.fits(view.More, width, maxHeight)
		if !f.fits && size > minimum {
			continue
		}

		f.caption.SetIn(view.Caption, quiet)
		f.text.SetIn(view.Text, text)
		f.more.SetIn(view.More, quiet)

		y := (height - captionHeight - textHeight - gap - moreHeight) / 2
		place(f.caption, x, y, width, captionHeight)
		place(f.text, x, y+captionHeight, width, textHeight)
		place(f.more, x, y+captionHeight+textHeight+gap, width, moreHeight)
		return
	}
}
