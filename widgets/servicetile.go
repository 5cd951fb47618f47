package widgets

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
)

// ServiceTileView is what a service tile on the kiosk shows.
type ServiceTileView struct {
	Letter  string // of the series, or a pictogram's glyph; without one the icon is shown
	Icon    Icon
	Label   string
	Detail  string  // secondary line: queue length, or why unavailable
	Leads   bool    // opens a submenu; shows an arrow
	Size    float32 // the base text size in pixels, from which the other dimensions derive
	Least   float32 // minimum text size
	Off     bool    // unavailable, but taps are still reported
	Focused bool    // draw the focus ring
}

// ServiceTile is the large button with which a visitor picks a service at the kiosk. The kiosk is
// read from a known distance, so the text shrinks to fit but never below the minimum size. The tile
// reports taps even while it is unavailable, so that the kiosk can explain why.
type ServiceTile struct {
	widgetBase
	touch

	view          ServiceTileView
	ring          *canvas.Rectangle
	base, body    *canvas.Rectangle // the base shows below the body, so that the tile looks raised
	plate         *LetterPlate
	glyph, sign   *IconImage // the icon in place of a letter, and the one before the detail
	arrow         *IconImage
	label, detail *Paragraph
	fits          bool // the result of the last layout; see Fits
}

// The dimensions of a tile, in pixels.
const (
	tileRadius = 16
	tileBase   = 5 // how far the body is raised; it sinks when pressed
)

// NewServiceTile makes a tile that calls act when it is touched.
func NewServiceTile(act func()) *ServiceTile {
	t := &ServiceTile{
		ring:   newRectangle(0),
		base:   newRectangle(tileRadius),
		body:   newRectangle(tileRadius),
		plate:  NewLetterPlate(""),
		glyph:  NewIconImage(NoIcon, Action),
		sign:   NewIconImage(NoIcon, Soft),
		arrow:  NewIconImage(IconArrowRight, Action),
		label:  NewParagraph("", TextStyle{}),
		detail: NewParagraph("", TextStyle{}),
	}
	t.touch = touch{onTap: act, onChange: t.Refresh}
	t.ExtendBaseWidget(t)
	return t
}

// Set changes what is shown.
func (t *ServiceTile) Set(view ServiceTileView) {
	if t.view != view {
		t.view = view
		t.Refresh()
	}
}

// Fits reports whether all text fits at the minimum size or above.
func (t *ServiceTile) Fits() bool { return t.fits }

// AccessibilityLabel returns the label and detail.
func (t *ServiceTile) AccessibilityLabel() string { return joinForReader(t.view.Label, t.view.Detail) }

// AccessibilityRole implements fyne.Accessible.
func (t *ServiceTile) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleButton }

// CreateRenderer implements fyne.Widget.
func (t *ServiceTile) CreateRenderer() fyne.WidgetRenderer {
	t.ExtendBaseWidget(t)
	return newRenderer(t)
}

func (t *ServiceTile) parts() []fyne.CanvasObject {
	return []fyne.CanvasObject{t.ring, t.base, t.body, t.plate, t.glyph, t.label, t.sign, t.detail, t.arrow}
}

func (t *ServiceTile) paint(p Palette) {
	t.ring.StrokeColor = p[Focus]
	t.base.FillColor = p[Line]
	t.body.StrokeColor, t.body.StrokeWidth = p[Line], borderWidth(p)
	t.body.FillColor = p[Surface]
	switch {
	case t.pressed:
		t.body.FillColor = p[Highlight]
	case t.view.Off:
		t.body.FillColor = p[Background]
	}

	setVisible(t.ring, t.view.Focused)
	setVisible(t.base, !t.view.Off)
	setVisible(t.plate, t.view.Letter != "")
	setVisible(t.glyph, t.view.Letter == "")
	setVisible(t.arrow, t.view.Leads)

	t.plate.Set(t.view.Letter)
	t.glyph.Set(t.view.Icon, Action)
	t.sign.Set(t.view.signIcon(), Soft)
}

// signIcon returns the icon shown before the detail.
func (v ServiceTileView) signIcon() Icon {
	switch {
	case v.Detail == "":
		return NoIcon
	case v.Off:
		return IconInfo
	case v.Leads:
		return NoIcon
	}
	return IconPeople
}

func (t *ServiceTile) minSize() fyne.Size { return fyne.NewSquareSize(80) }

func (t *ServiceTile) arrange(size fyne.Size) {
	placeRing(t.ring, size, tileRadius)

	sunk := float32(0)
	if t.pressed && !t.view.Off {
		sunk = tileBase
	}
	height := size.Height - tileBase
	place(t.base, 0, tileBase, size.Width, height)
	place(t.body, 0, sunk, size.Width, height)

	const iconShare = 0.72 // of the plate's side
	pad, side := t.view.plateSize(height)
	place(t.plate, pad, sunk+(height-side)/2, side, side)
	iconSize := side * iconShare
	place(t.glyph, pad+(side-iconSize)/2, sunk+(height-iconSize)/2, iconSize, iconSize)

	arrowSize := t.view.Size * tileArrowScale
	place(t.arrow, size.Width-pad-arrowSize, sunk+(height-arrowSize)/2, arrowSize, arrowSize)

	left, right, textHeight := t.view.textArea(size)
	t.arrangeText(left, sunk, size.Width-left-right, textHeight)
}

// The dimensions of a tile, as multiples of ServiceTileView.Size.
const (
	tileLabelScale = 1.12 // the label's largest text size
	tileArrowScale = 1.2
	tilePadScale   = 0.7 // the margin at each side, and the gap after the plate
	tilePlateScale = 2.7 // the plate's largest side
)

// The shares of a tile's height that its text may take.
const (
	tileTextShare    = 0.87 // while the text can still shrink
	tileMaxTextShare = 0.97 // at the minimum text size
)

// plateSize returns the left margin and the side of the letter plate, in a body of the given height.
func (v ServiceTileView) plateSize(height float32) (pad, side float32) {
	const maxMarginShare = 0.14 // of the height

	pad = v.Size * tilePadScale
	verticalMargin := min(pad, height*maxMarginShare)
	return pad, min(height-2*verticalMargin, v.Size*tilePlateScale)
}

// textArea returns the left and right margins of the text area, and its height.
func (v ServiceTileView) textArea(size fyne.Size) (left, right, height float32) {
	const arrowGapShare = 0.6 // of the margin

	height = size.Height - tileBase
	pad, side := v.plateSize(height)
	left, right = pad+side+pad, pad
	if v.Leads {
		right += v.Size*tileArrowScale + pad*arrowGapShare
	}
	return left, right, height
}

// serviceTileText holds a tile's text styles and the resulting heights.
type serviceTileText struct {
	label, detail             TextStyle
	indent                    float32 // of the detail, for its icon
	labelHeight, detailHeight float32
	fits                      bool
}

// textAt measures the tile's texts in an area of width by height, with the label at labelSize. The
// size of the detail does not go below minimum.
func (v ServiceTileView) textAt(labelSize, minimum, width, height float32) serviceTileText {
	const detailScale = 0.76 // of the label's text size
	const indentScale = 1.5  // of the detail's text size

	text := serviceTileText{
		label:  TextStyle{Size: labelSize, Bold: true, Colour: Foreground, Lines: 3},
		detail: TextStyle{Size: max(minimum, labelSize*detailScale), Colour: Soft, Lines: 2},
	}
	if v.Off {
		text.label.Colour = Soft
	}
	if v.signIcon() != NoIcon {
		text.indent = text.detail.Size * indentScale
	}

	text.labelHeight = text.label.wrappedHeight(v.Label, width)
	text.detailHeight = text.detail.wrappedHeight(v.Detail, width-text.indent)
	text.fits = text.label.fits(v.Label, width, height) &&
		text.detail.fits(v.Detail, width-text.indent, height) &&
		text.labelHeight+text.detailHeight <= height*tileMaxTextShare
	return text
}

// fitted returns the largest styles that fit comfortably, or else the smallest allowed.
func (v ServiceTileView) fitted(width, height float32) serviceTileText {
	isComfortable := func(text serviceTileText) bool {
		return text.fits && text.labelHeight+text.detailHeight <= height*tileTextShare
	}

	size := v.Size * tileLabelScale
	minimum := minTextSize(v.Least, size)
	text := v.textAt(size, minimum, width, height)
	for size > minimum && !isComfortable(text) {
		size = max(minimum, size*shrinkStep)
		text = v.textAt(size, minimum, width, height)
	}
	return text
}

// Largest returns the largest text size, up to v.Size, that fits a tile of the given size. Give a
// group of tiles the smallest result, since different sizes suggest different importance.
func (v ServiceTileView) Largest(size fyne.Size) float32 {
	const unchanged = 0.999 // a ratio of sizes; a smaller change is a rounding error

	// Fit the label, convert its size back into a base size, and repeat with the layout of that
	// base size. The size only falls, and the loop ends when it stops falling.
	for {
		left, right, height := v.textArea(size)
		next := v.fitted(size.Width-left-right, height).label.Size / tileLabelScale
		if next >= v.Size*unchanged {
			return v.Size
		}
		v.Size = next // plate and arrow shrink too, leaving more space
	}
}

// arrangeText centres the label and detail vertically at the largest size that fits.
func (t *ServiceTile) arrangeText(x, y, width, height float32) {
	text := t.view.fitted(width, height)
	t.fits = text.fits
	t.label.SetIn(t.view.Label, text.label)
	t.detail.SetIn(t.view.Detail, text.detail)

	labelTop := y + (height-text.labelHeight-text.detailHeight)/2
	place(t.label, x, labelTop, width, text.labelHeight)

	const iconScale = 1.12 // of the detail's text size
	iconSize := text.detail.Size * iconScale
	detailTop := labelTop + text.labelHeight
	place(t.sign, x, detailTop+(text.detail.Size*fontLineHeight-iconSize)/2, iconSize, iconSize)
	place(t.detail, x+text.indent, detailTop, width-text.indent, text.detailHeight)
}
