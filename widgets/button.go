package widgets

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
)

// Kind is the style of a button.
type Kind int

// The kinds.
const (
	Secondary Kind = iota // an ordinary action
	Primary               // the most common action; one per screen
	Quiet                 // unobtrusive
	Danger                // irreversible
	Tab                   // selects a section; On marks the current one
)

// ButtonView is what a button shows. By default the icon, the label and the shortcut are in one
// row; Small, Stacked and Compact select other layouts.
type ButtonView struct {
	Kind     Kind
	Icon     Icon
	Label    string
	Shortcut string  // keyboard shortcut, drawn as a key cap
	Size     float32 // label size in pixels; 0 means 18
	Off      bool    // disabled; this is not the opposite of On
	On       bool    // the selected Tab
	Focused  bool    // draw the focus ring; the owner, such as the kiosk, keeps track of the focus
	Small    bool    // icon above the shortcut; label for screen readers only
	Stacked  bool    // label above the shortcut; no icon
	Compact  bool    // for a mouse: lower, with thin lines and the shortcut as plain text
}

// Button is a push button for a finger or a mouse. It does not take the keyboard focus: its owner
// tracks the focus and sets [ButtonView.Focused]. [DeskButton] uses the toolkit's focus instead.
type Button struct {
	widgetBase
	touch

	view       ButtonView
	ring, body *canvas.Rectangle // ring is the focus ring
	bar        *canvas.Rectangle // marks the selected tab
	glyph      *IconImage
	label      *Paragraph
	keyCap     *canvas.Rectangle // the key cap behind the shortcut
	keyLabel   *canvas.Text      // the shortcut's text
}

// The dimensions of a button, in pixels.
const (
	buttonRadius    = 12
	minButtonSide   = 44 // the smallest target for a finger
	buttonBarHeight = 6  // the bar under a selected tab
	keyCapRadius    = 5
	keyCapBorder    = 1.5
)

// The dimensions of a button, as multiples of the label's text size.
const (
	buttonHeightScale   = 2.5
	buttonPadScale      = 0.8 // the margin at each side
	buttonIconScale     = 1.3
	buttonIconRoomScale = 1.75 // the icon with the gap after it
	keyTextScale        = 0.72 // the shortcut's text size
	keyCapPadScale      = 0.8  // the cap's two inner margins together
	keyCapGapScale      = 0.7  // between the label and the cap
)

// The heights of a shortcut, as multiples of its own text size.
const (
	keyCapHeightScale  = 1.75 // on a key cap
	keyLineHeightScale = 1.5  // as a line below the icon or the label
)

// NewButton makes a button that calls act.
func NewButton(view ButtonView, act func()) *Button {
	b := &Button{}
	b.build(view, act)
	b.ExtendBaseWidget(b)
	return b
}

// build creates the button's parts. NewDeskButton shares it.
func (b *Button) build(view ButtonView, act func()) {
	b.view = view
	b.ring = newRectangle(0)
	b.body = newRectangle(buttonRadius)
	b.bar = newRectangle(buttonBarHeight / 2)
	b.keyCap = newRectangle(keyCapRadius)
	b.glyph = NewIconImage(view.Icon, Foreground)
	b.label = NewParagraph(view.Label, TextStyle{})
	b.keyLabel = newTextLine()
	b.touch = touch{onTap: act, off: view.Off, onChange: b.Refresh}
}

// Set changes what is shown.
func (b *Button) Set(view ButtonView) {
	if b.view != view {
		b.view = view
		b.off = view.Off
		b.Refresh()
	}
}

// AccessibilityLabel returns the label.
func (b *Button) AccessibilityLabel() string { return b.view.Label }

// AccessibilityRole implements fyne.Accessible.
func (b *Button) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleButton }

// CreateRenderer implements fyne.Widget.
func (b *Button) CreateRenderer() fyne.WidgetRenderer {
	b.ExtendBaseWidget(b)
	return newRenderer(b)
}

func (b *Button) parts() []fyne.CanvasObject {
	return []fyne.CanvasObject{b.ring, b.body, b.bar, b.glyph, b.label, b.keyCap, b.keyLabel}
}

// colourScheme holds the colour roles of a button or a notice.
type colourScheme struct{ fill, border, foreground Colour }

// scheme returns the colours of the button, which depend on its kind and state.
func (v ButtonView) scheme(pressed bool) colourScheme {
	switch {
	case v.Off:
		return colourScheme{Background, Line, Soft}
	case v.Kind == Primary && pressed:
		return colourScheme{Pressed, Pressed, OnAction}
	case v.Kind == Primary:
		return colourScheme{Action, Action, OnAction}
	case v.Kind == Danger && !pressed:
		return colourScheme{Alert, Alert, OnAlert}
	case pressed:
		return colourScheme{Highlight, Line, Foreground}
	case v.Kind == Quiet:
		return colourScheme{Background, Background, Action}
	case v.Kind == Tab && !v.On:
		return colourScheme{Background, Background, Foreground}
	}
	return colourScheme{Surface, Line, Foreground}
}

func (b *Button) paint(p Palette) {
	if b.view.Compact {
		b.paintCompact(p)
		return
	}

	scheme := b.view.scheme(b.pressed)
	b.body.FillColor = p[scheme.fill]
	b.body.StrokeColor, b.body.StrokeWidth = p[scheme.border], borderWidth(p)
	b.ring.StrokeColor = p[Focus]
	b.keyCap.FillColor = p[scheme.fill]
	b.keyCap.StrokeColor, b.keyCap.StrokeWidth = p[scheme.foreground], keyCapBorder
	b.keyLabel.Color = p[scheme.foreground]
	b.bar.FillColor = p[Action]
	b.glyph.Set(b.view.icon(), scheme.foreground)

	setVisible(b.bar, b.view.Kind == Tab && b.view.On)
	setVisible(b.ring, b.view.Focused)
	setVisible(b.keyCap, b.view.Shortcut != "" && !b.view.Small && !b.view.Stacked)
	setVisible(b.glyph, !b.view.Stacked)
	setVisible(b.label, !b.view.Small)
	setVisible(b.keyLabel, b.view.Shortcut != "")
}

// icon returns the icon to draw. Disabled and dangerous buttons always have an icon, so that colour
// is not the only cue.
func (v ButtonView) icon() Icon {
	switch {
	case v.Off:
		return IconDash
	case v.Kind == Danger && v.Icon == NoIcon:
		return IconWarning
	}
	return v.Icon
}

// size returns the label's text size.
func (v ButtonView) size() float32 {
	if v.Size > 0 {
		return v.Size
	}
	return defaultTextSize
}

// iconRoom returns the width of the icon and the gap after it, or 0 without an icon.
func (v ButtonView) iconRoom() float32 {
	if v.icon() == NoIcon {
		return 0
	}
	return v.size() * buttonIconRoomScale
}

// keyWidth returns the width of the key cap, or 0 without a shortcut.
func (v ButtonView) keyWidth() float32 {
	if v.Shortcut == "" {
		return 0
	}
	return measure(v.Shortcut, v.size()*keyTextScale, true /* bold */) + v.size()*keyCapPadScale
}

// keyRoom returns the width of the key cap and the gap before it, or 0 without a shortcut.
func (v ButtonView) keyRoom() float32 {
	if v.Shortcut == "" {
		return 0
	}
	return v.keyWidth() + v.size()*keyCapGapScale
}

func (b *Button) minSize() fyne.Size { return b.view.MinSize() }

// MinSize returns the size that a button needs to show v.
func (v ButtonView) MinSize() fyne.Size {
	if v.Compact {
		return v.compactSize()
	}

	textSize := v.size()
	height := max(minButtonSide, textSize*buttonHeightScale)

	// The small and stacked layouts have a margin of half the text size at each side, and the row
	// layout has a whole text size.
	if v.Small {
		width := measure(v.Shortcut, textSize*keyTextScale, true /* bold */) + textSize
		return fyne.NewSize(max(minButtonSide, width), height)
	}
	if v.Stacked {
		width := measure(v.Label, textSize, true /* bold */) + textSize
		return fyne.NewSize(max(minButtonSide, width), height)
	}

	margins := textSize * 2
	width := measure(v.Label, textSize, true /* bold */) + v.iconRoom() + v.keyRoom() + margins
	return fyne.NewSize(width+roundingSlack, height)
}

func (b *Button) arrange(size fyne.Size) {
	if b.view.Compact {
		b.arrangeCompact(size)
		return
	}

	const barMargin, barLength = 0.12, 0.76 // shares of the width
	placeRing(b.ring, size, buttonRadius)
	place(b.body, 0, 0, size.Width, size.Height)
	place(b.bar, size.Width*barMargin, size.Height-buttonBarHeight, size.Width*barLength, buttonBarHeight)

	switch {
	case b.view.Small:
		b.arrangeSmall(size)
	case b.view.Stacked:
		b.arrangeStacked(size)
	default:
		b.arrangeRow(size)
	}
}

// arrangeRow centres the icon and the label as a group. If there is a shortcut, they go to the
// left and its key cap to the right, so that the caps line up in a column of buttons.
func (b *Button) arrangeRow(size fyne.Size) {
	textSize := b.view.size()
	pad := textSize * buttonPadScale
	iconRoom, keyRoom := b.view.iconRoom(), b.view.keyRoom()

	b.label.SetIn(b.view.Label, TextStyle{
		Size:   textSize,
		Bold:   true,
		Colour: b.view.scheme(b.pressed).foreground,
		Lines:  2,
		Middle: true,
		Align:  b.align(),
	})
	room := size.Width - 2*pad - iconRoom - keyRoom
	labelWidth := min(room, b.label.widest(room)+roundingSlack)

	// Without a shortcut, centre the group but keep it within both margins. If it is too wide for
	// that, the left margin wins.
	x := pad
	if b.view.Shortcut == "" {
		centred := (size.Width - labelWidth - iconRoom) / 2
		rightmost := size.Width - pad - labelWidth - iconRoom
		x = max(pad, min(centred, rightmost))
	}

	iconSize := textSize * buttonIconScale
	place(b.glyph, x, (size.Height-iconSize)/2, iconSize, iconSize)
	place(b.label, x+iconRoom, 0, labelWidth, size.Height)
	b.arrangeKey(size, pad)
}

// align returns the alignment of the label's lines: centred if the label is alone on the button.
func (b *Button) align() fyne.TextAlign {
	if b.view.icon() == NoIcon && b.view.Shortcut == "" {
		return fyne.TextAlignCenter
	}
	return fyne.TextAlignLeading
}

// keyStyle returns the text style of the shortcut.
func (v ButtonView) keyStyle() TextStyle {
	return TextStyle{Size: v.size() * keyTextScale, Bold: true, Align: fyne.TextAlignCenter}
}

// arrangeSmall places the icon above the shortcut.
func (b *Button) arrangeSmall(size fyne.Size) {
	const iconScale = 1.25 // of the text size
	iconSize := b.view.size() * iconScale
	keyHeight := b.view.keyStyle().Size * keyLineHeightScale
	if b.view.Shortcut == "" {
		keyHeight = 0
	}

	top := (size.Height - iconSize - keyHeight) / 2
	place(b.glyph, (size.Width-iconSize)/2, top, iconSize, iconSize)
	setText(b.keyLabel, b.view.Shortcut, b.view.keyStyle())
	centreCaps(b.keyLabel, 0, top+iconSize, size.Width, keyHeight)
}

// arrangeStacked places the label above the shortcut.
func (b *Button) arrangeStacked(size fyne.Size) {
	labelHeight := b.view.size() * fontLineHeight
	keyHeight := b.view.keyStyle().Size * keyLineHeightScale
	top := (size.Height - labelHeight - keyHeight) / 2

	b.label.SetIn(b.view.Label, TextStyle{
		Size:   b.view.size(),
		Bold:   true,
		Colour: b.view.scheme(b.pressed).foreground,
		Lines:  1,
		Align:  fyne.TextAlignCenter,
	})
	place(b.label, 0, top, size.Width, labelHeight)

	setText(b.keyLabel, b.view.Shortcut, b.view.keyStyle())
	centreCaps(b.keyLabel, 0, top+labelHeight, size.Width, keyHeight)
}

// arrangeKey places the key cap and its text at the distance pad from the right edge.
func (b *Button) arrangeKey(size fyne.Size, pad float32) {
	style := b.view.keyStyle()
	width, height := b.view.keyWidth(), style.Size*keyCapHeightScale
	x, y := size.Width-pad-width, (size.Height-height)/2

	place(b.keyCap, x, y, width, height)
	setText(b.keyLabel, b.view.Shortcut, style)
	centreCaps(b.keyLabel, x, y, width, height)
}
