package widgets

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
)

// Choice selects one of a few options, shown as pills below a label. It is a single tab stop; the
// arrow keys change the selection.
type Choice struct {
	widgetBase

	Keys    func(*fyne.KeyEvent) // receives unhandled keys
	Reached func()               // called on gaining focus; may be nil

	label    *Paragraph
	options  []string
	chosen   int               // an index into options, or -1
	pills    []*pill           // one for each option; spare pills are kept for reuse
	ring     *canvas.Rectangle // the focus ring
	onChange func(int)
}

// The dimensions of a choice, in pixels.
const (
	choiceText     = 18 // the text size of the label and the options
	choiceMinWidth = 220
	choiceLabelGap = 4 // keeps the focus ring clear of the label
	pillHeight     = 46
	pillGap        = 14               // between pills; it leaves space for the focus ring
	pillExtraWidth = choiceText * 3.6 // the check mark and the margins
)

// NewChoice returns a choice that calls changed with the index of each selected option.
func NewChoice(label string, options []string, changed func(int)) *Choice {
	c := &Choice{
		label:    NewParagraph(label, TextStyle{Size: choiceText, Bold: true, Colour: Foreground}),
		ring:     newRectangle(0),
		onChange: changed,
	}
	c.ring.Hide()
	c.ExtendBaseWidget(c)
	c.Set(options, 0)
	return c
}

// Set changes the options and which of them is chosen; -1 is none.
func (c *Choice) Set(options []string, chosen int) {
	c.options, c.chosen = options, chosen
	for len(c.pills) < len(options) {
		c.pills = append(c.pills, newPill(c, len(c.pills)))
	}
	c.Refresh()
}

// SetLabel changes the label.
func (c *Choice) SetLabel(label string) {
	if label != c.label.Text() {
		c.label.Set(label)
		c.Refresh() // it may take another number of lines
	}
}

// SetBare hides the label, except from screen readers. Use it when the options are
// self-explanatory.
func (c *Choice) SetBare(bare bool) { setVisible(c.label, !bare) }

// Chosen returns the index of the selected option, or -1.
func (c *Choice) Chosen() int { return c.chosen }

// HeightFor returns the height needed at a given width.
func (c *Choice) HeightFor(width float32) float32 {
	_, height := c.places(width)
	return height
}

// AccessibilityLabel returns the label and the selected option.
func (c *Choice) AccessibilityLabel() string {
	if c.chosen < 0 || c.chosen >= len(c.options) {
		return c.label.Text()
	}
	return joinForReader(c.label.Text(), c.options[c.chosen])
}

// AccessibilityRole implements fyne.Accessible.
func (c *Choice) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleButton }

// CreateRenderer implements fyne.Widget.
func (c *Choice) CreateRenderer() fyne.WidgetRenderer {
	c.ExtendBaseWidget(c)
	return newRenderer(c)
}

// FocusGained shows the ring.
func (c *Choice) FocusGained() { c.focus(true) }

// FocusLost hides the ring.
func (c *Choice) FocusLost() { c.focus(false) }

func (c *Choice) focus(on bool) {
	setVisible(c.ring, on)
	c.Refresh()
	if on && c.Reached != nil {
		c.Reached()
	}
}

// KeyDown forwards all but the navigation keys to Keys.
func (c *Choice) KeyDown(e *fyne.KeyEvent) {
	// TypedKey handles the navigation keys, because only TypedKey repeats while a key is held.
	isNavigation := navigationKeys[e.Name] || e.Name == fyne.KeyLeft || e.Name == fyne.KeyRight
	if !isNavigation && c.Keys != nil {
		c.Keys(e)
	}
}

// KeyUp does nothing.
func (c *Choice) KeyUp(*fyne.KeyEvent) {}

// TypedRune does nothing.
func (c *Choice) TypedRune(rune) {}

// TypedKey moves the selection. A held arrow key repeats.
func (c *Choice) TypedKey(e *fyne.KeyEvent) {
	switch e.Name {
	case fyne.KeyRight, fyne.KeyDown:
		c.choose(min(c.chosen+1, len(c.options)-1))
	case fyne.KeyLeft, fyne.KeyUp:
		c.choose(max(c.chosen-1, 0))
	}
}

// choose selects option i for the user and reports the change. It ignores an index that is out of
// range or already selected.
func (c *Choice) choose(i int) {
	if i == c.chosen || i < 0 || i >= len(c.options) {
		return
	}

	c.chosen = i
	c.Refresh()
	if c.onChange != nil {
		c.onChange(i)
	}
}

func (c *Choice) parts() []fyne.CanvasObject {
	parts := []fyne.CanvasObject{c.label, c.ring}
	for _, p := range c.pills[:len(c.options)] {
		parts = append(parts, p)
	}
	return parts
}

func (c *Choice) paint(p Palette) {
	c.ring.StrokeColor = p[Focus]
	for i, option := range c.options {
		c.pills[i].set(option, i == c.chosen)
	}
}

// minSize has a fixed width. Its height is for the present width, since the pills wrap.
func (c *Choice) minSize() fyne.Size {
	width := max(choiceMinWidth, c.Size().Width)
	return fyne.NewSize(choiceMinWidth, c.HeightFor(width))
}

func (c *Choice) arrange(size fyne.Size) {
	place(c.label, 0, 0, size.Width, c.labelHeight(size.Width))

	places, _ := c.places(size.Width)
	for i := range c.options {
		at := places[i]
		place(c.pills[i], at.X, at.Y, c.pillWidth(i, size.Width), pillHeight)
	}
	c.arrangeRing(places, size.Width)
}

// labelHeight returns the height of the label: one line, plus any lines that wrapping at width
// adds.
func (c *Choice) labelHeight(width float32) float32 {
	return choiceText*fontLineHeight + extraHeight(c.label, width)
}

// arrangeRing puts the focus ring around the selected pill, or around the first pill if none is
// selected.
func (c *Choice) arrangeRing(places []fyne.Position, width float32) {
	i := max(0, c.chosen)
	if i >= len(places) {
		return
	}

	placeRing(c.ring, fyne.NewSize(c.pillWidth(i, width), pillHeight), pillHeight/2)
	c.ring.Move(places[i].SubtractXY(RingReach, RingReach))
}

// places returns the positions of the pills, wrapped at width, and the total height.
func (c *Choice) places(width float32) ([]fyne.Position, float32) {
	places := make([]fyne.Position, len(c.options))
	x, y := float32(0), c.labelHeight(width)+RingReach+choiceLabelGap
	if !c.label.Visible() {
		y = 0
	}

	for i := range c.options {
		pillWidth := c.pillWidth(i, width)

		// Start a new line if the pill does not fit, unless it is the first on its line.
		if x > 0 && x+pillWidth > width {
			x, y = 0, y+pillHeight+pillGap
		}
		places[i] = fyne.NewPos(x, y)
		x += pillWidth + pillGap
	}
	return places, y + pillHeight + RingReach
}

// pillWidth returns the width of pill i, up to maximum. It always includes the check mark, so that
// selecting does not shift the layout.
func (c *Choice) pillWidth(i int, maximum float32) float32 {
	return min(maximum, measure(c.options[i], choiceText, true)+pillExtraWidth)
}
