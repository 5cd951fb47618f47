package widgets

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
)

// PosterView is a full-screen message.
type PosterView struct {
	Icon  Icon
	Text  string
	More  string  // further sentences, one per line
	Size  float32 // the screen's ordinary text size; Text is up to twice as large, where that fits
	Least float32 // minimum text size; 0 means Size
}

// Poster fills a screen with one message: an icon on a pale square, a sentence and instructions.
// The square is above the text in a tall area and beside it in a wide one.
type Poster struct {
	widgetBase
	view       PosterView
	square     *canvas.Rectangle
	glyph      *IconImage
	text, more *Paragraph
	fits       bool // the result of the last layout; see Fits
}

// The dimensions of a poster, as multiples of the size at which Text is drawn.
const (
	posterSquareBesideScale = 2.4  // the side of a square beside the text
	posterSquareAboveScale  = 3.6  // the side of a square above the text
	posterSquareGapScale    = 0.9  // below a square that is above the text
	posterMoreScale         = 0.72 // the text size of More
	posterMoreGapScale      = 0.5  // between Text and More
)

// The largest sizes of Text and More, as multiples of PosterView.Size.
const (
	posterMaxTextScale = 2
	posterMaxMoreScale = 1.3
)

// NewPoster makes an empty poster.
func NewPoster() *Poster {
	p := &Poster{
		square: newRectangle(0),
		glyph:  NewIconImage(NoIcon, Foreground),
		text:   NewParagraph("", TextStyle{}),
		more:   NewParagraph("", TextStyle{}),
	}
	p.ExtendBaseWidget(p)
	return p
}

// Set changes what is shown.
func (p *Poster) Set(view PosterView) {
	if p.view != view {
		p.view = view
		p.Refresh()
	}
}

// Fits reports whether all text fits at the minimum size or above.
func (p *Poster) Fits() bool { return p.fits }

// AccessibilityLabel returns all of the text.
func (p *Poster) AccessibilityLabel() string { return joinForReader(p.view.Text, p.view.More) }

// AccessibilityRole implements fyne.Accessible.
func (p *Poster) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleText }

// CreateRenderer implements fyne.Widget.
func (p *Poster) CreateRenderer() fyne.WidgetRenderer {
	p.ExtendBaseWidget(p)
	return newRenderer(p)
}

func (p *Poster) parts() []fyne.CanvasObject {
	return []fyne.CanvasObject{p.square, p.glyph, p.text, p.more}
}

func (p *Poster) paint(palette Palette) {
	p.square.FillColor = palette[Highlight]
	p.glyph.Set(p.view.Icon, Foreground)
}

func (p *Poster) minSize() fyne.Size { return fyne.NewSquareSize(120) }

// posterLayout holds the styles and dimensions of a poster at one text size.
type posterLayout struct {
	isIconAbove            bool
	text, more             TextStyle
	side                   float32 // of the square
	textWidth              float32
	textHeight, moreHeight float32
	totalHeight            float32 // of the square and both texts
	fits                   bool
}

// arrange lays the poster out at the largest text size that fits, or else at the minimum.
func (p *Poster) arrange(size fyne.Size) {
	view := p.view
	if view.Size == 0 {
		return
	}

	textSize := view.Size * posterMaxTextScale
	minimum := minTextSize(view.Least, textSize)
	layout := view.layoutAt(textSize, minimum, size)
	for !layout.fits && textSize > minimum {
		textSize = max(minimum, textSize*shrinkStep)
		layout = view.layoutAt(textSize, minimum, size)
	}

	p.fits = layout.fits
	p.text.SetIn(view.Text, layout.text)
	p.more.SetIn(view.More, layout.more)
	p.placeCentred(size, layout)
}

// layoutAt measures a poster of the given size with its Text at textSize. The size of More does
// not go below minimum.
func (v PosterView) layoutAt(textSize, minimum float32, size fyne.Size) posterLayout {
	const tallRatio = 0.8 // of height to width; a taller area has the square above the text

	moreSize := max(minimum, min(textSize*posterMoreScale, v.Size*posterMaxMoreScale))
	l := posterLayout{
		isIconAbove: size.Height > size.Width*tallRatio,
		text:        TextStyle{Size: textSize, Bold: true, Colour: Foreground},
		more:        TextStyle{Size: moreSize, Colour: Soft},
		side:        textSize * posterSquareAboveScale,
		textWidth:   size.Width,
	}

	// A square beside the text takes its side, and a gap of one text size, from the text's width.
	if !l.isIconAbove {
		l.side = textSize * posterSquareBesideScale
		l.textWidth -= l.side + textSize
	}

	l.textHeight = l.text.wrappedHeight(v.Text, l.textWidth)
	l.moreHeight = l.more.wrappedHeight(v.More, l.textWidth)
	height := l.textHeight + l.moreHeight
	if l.moreHeight > 0 {
		height += textSize * posterMoreGapScale
	}

	l.totalHeight = max(height, l.side)
	if l.isIconAbove {
		l.totalHeight = height + l.side + textSize*posterSquareGapScale
	}
	l.fits = l.totalHeight <= size.Height+roundingSlack &&
		l.text.fits(v.Text, l.textWidth, size.Height) &&
		l.more.fits(v.More, l.textWidth, size.Height)
	return l
}

// placeCentred places the square and the text slightly above the middle, at the optical centre.
func (p *Poster) placeCentred(size fyne.Size, l posterLayout) {
	const topShare = 0.4                    // of the spare height
	const iconShare, radiusShare = 0.6, 0.2 // of the square's side

	top := (size.Height - l.totalHeight) * topShare
	iconSize := l.side * iconShare
	p.square.CornerRadius = l.side * radiusShare
	place(p.square, 0, top, l.side, l.side)
	place(p.glyph, (l.side-iconSize)/2, top+(l.side-iconSize)/2, iconSize, iconSize)

	// By default the text starts beside the square, after a gap of one text size. If it is shorter
	// than the square, it is centred on the square.
	x, y := l.side+l.text.Size, top
	if l.isIconAbove {
		x, y = 0, top+l.side+l.text.Size*posterSquareGapScale
	} else if height := l.textHeight + l.moreHeight; height < l.totalHeight {
		y = top + (l.totalHeight-height)/2
	}
	place(p.text, x, y, l.textWidth, l.textHeight)
	place(p.more, x, y+l.textHeight+l.text.Size*posterMoreGapScale, l.textWidth, l.moreHeight)
}
