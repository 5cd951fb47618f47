package widgets

import (
	"math"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
)

// Field is a text input with a label above and an optional error message below.
type Field struct {
	widgetBase
	label, errorText *Paragraph
	errorIcon        *IconImage        // the warning icon before the error message
	ring             *canvas.Rectangle // the focus ring
	entry            *entry
	wheel            *wheelCatcher
}

// wheelCatcher is an invisible cover over an entry that intercepts only scroll events. The entry
// would consume them, although one line has nothing to scroll.
type wheelCatcher struct {
	canvas.Rectangle
	onScroll func(*fyne.ScrollEvent)
}

// Scrolled forwards a scroll event.
func (w *wheelCatcher) Scrolled(e *fyne.ScrollEvent) {
	if w.onScroll != nil {
		w.onScroll(e)
	}
}

// noScrollBar makes an entry scroll with the cursor but without a scroll bar, which would overlap the
// frame. The toolkit has no constant for this, but draws no bar for an unknown direction.
const noScrollBar = fyne.ScrollNone + 1

// The dimensions of a field, from top to bottom, in pixels.
const (
	fieldText  = 18                         // the label's text size
	fieldLabel = 24                         // the label's height; whole pixels, so that the frame below is sharp
	fieldGap   = RingReach + 5              // keeps the ring clear of the label
	fieldEntry = 52                         // the height of an entry of one line
	fieldArea  = 104                        // the height of an entry of several lines
	fieldFault = fieldText * fontLineHeight // the height of the error message
)

// The other dimensions of a field, in pixels.
const (
	fieldMinWidth    = 220
	fieldRadius      = 8 // the corner radius that [Theme] gives the toolkit's entry
	fieldErrorText   = fieldText * 0.9
	fieldErrorIcon   = 20
	fieldErrorIndent = 26 // the icon and the gap after it
)

// fieldLabelStyle is the text style of a field's label.
var fieldLabelStyle = TextStyle{Size: fieldText, Bold: true, Colour: Foreground}

// extraHeight returns the height that a label gains by wrapping at width, in whole pixels.
func extraHeight(label *Paragraph, width float32) float32 {
	if width <= 0 {
		return 0
	}
	growth := max(0, label.HeightFor(width)-label.style.height(1))
	return float32(math.Ceil(float64(growth)))
}

// NewField makes a field. onEnter is called when Enter is pressed in it and may
// be nil.
func NewField(label string, onEnter func()) *Field {
	f := &Field{
		label:     NewParagraph(label, fieldLabelStyle),
		errorText: NewParagraph("", TextStyle{Size: fieldErrorText, Bold: true, Colour: Alert, Lines: 1, Ellipsis: true}),
		errorIcon: NewIconImage(NoIcon, Alert),
		ring:      newRectangle(0),
		entry:     &entry{},
		wheel:     &wheelCatcher{},
	}

	f.entry.onFocusChange = f.focus
	f.entry.Scroll = noScrollBar
	f.entry.ExtendBaseWidget(f.entry)
	f.entry.OnSubmitted = func(string) {
		if onEnter != nil {
			onEnter()
		}
	}

	f.ring.Hide()
	f.ExtendBaseWidget(f)
	return f
}

// NewTextArea makes a field of several lines, in which Enter begins a new line.
func NewTextArea(label string) *Field {
	f := NewField(label, nil)
	f.entry.MultiLine = true
	f.entry.Wrapping = fyne.TextWrapWord
	f.entry.Scroll = fyne.ScrollVerticalOnly
	f.entry.OnSubmitted = nil
	return f
}

// IgnoreHeldEnter makes Enter act once for each press, and only if it was pressed in this field. A
// key that is still held from an earlier step then submits nothing.
func (f *Field) IgnoreHeldEnter() {
	submit := f.entry.OnSubmitted
	if submit == nil { // a text area
		return
	}

	f.entry.OnSubmitted = func(text string) {
		if f.entry.isEnterFresh {
			f.entry.isEnterFresh = false
			submit(text)
		}
	}
}

// Text returns the field's text.
func (f *Field) Text() string { return f.entry.Text }

// SetText replaces the text and moves the cursor to its end.
func (f *Field) SetText(text string) {
	f.entry.SetText(text)
	// PageDown also ends a selection left from the old text, which would swallow a character of the new one.
	f.entry.press(fyne.KeyPageDown)
}

// ShowStart scrolls a long text to its start. It is for fields that are not being edited.
func (f *Field) ShowStart() { f.entry.press(fyne.KeyPageUp) }

// ShowEnd puts the cursor after the text.
func (f *Field) ShowEnd() { f.entry.press(fyne.KeyPageDown) }

// SetSecret hides what is typed.
func (f *Field) SetSecret(secret bool) {
	if f.entry.Password != secret {
		f.entry.Password = secret
		f.entry.Refresh()
	}
}

// SetLabel changes the label.
func (f *Field) SetLabel(label string) {
	if label != f.label.Text() {
		f.label.Set(label)
		f.Refresh() // it may take another number of lines
	}
}

// LabelGrowth returns how much taller than MinSize the field is at a width, because its label wraps.
func (f *Field) LabelGrowth(width float32) float32 { return extraHeight(f.label, width) }

// SetFault sets the error message. An empty string clears it.
func (f *Field) SetFault(fault string) {
	f.errorText.Set(fault)
	f.errorIcon.Set(IconWarning, Alert)
	f.Refresh()
}

// OnKey sets the handler for function keys, Escape and Ctrl shortcuts that are not for editing.
func (f *Field) OnKey(handler func(*fyne.KeyEvent)) { f.entry.onKey = handler }

// OnMove sets the handler for Up, Down, PageUp and PageDown, which then no longer move the cursor.
func (f *Field) OnMove(handler func(fyne.KeyName)) { f.entry.onMove = handler }

// SelectAll selects the text, so that typing replaces it. To edit only a part, the user clicks
// again or uses the arrow keys.
func (f *Field) SelectAll() { f.entry.selectAll() }

// OnWheel sets the handler for scroll events over the field.
func (f *Field) OnWheel(handler func(*fyne.ScrollEvent)) { f.wheel.onScroll = handler }

// OnLines sets the handler for a multi-line paste. If it returns false, the text is pasted into
// the field.
func (f *Field) OnLines(handler func() bool) { f.entry.onPasteLines = handler }

// OnPaste is like OnLines, but for every paste. The text is empty if something else was copied,
// such as a picture.
func (f *Field) OnPaste(handler func(text string) bool) { f.entry.onPaste = handler }

// OnReached sets the function called when the field gains focus.
func (f *Field) OnReached(handler func()) { f.entry.onFocusGained = handler }

// Pressed reports whether a mouse button is being pressed in the field. A handler set with OnReached can call it
// to tell whether the focus came by a click or by the keyboard.
func (f *Field) Pressed() bool { return f.entry.inMouseDown }

// OnLeft sets the function called when the field loses focus.
func (f *Field) OnLeft(handler func()) { f.entry.onFocusLost = handler }

// OnTyped sets the function called with the text whenever it changes.
func (f *Field) OnTyped(handler func(string)) { f.entry.OnChanged = handler }

// Focus returns the object to focus for typing.
func (f *Field) Focus() fyne.Focusable { return f.entry }

// CreateRenderer implements fyne.Widget.
func (f *Field) CreateRenderer() fyne.WidgetRenderer {
	f.ExtendBaseWidget(f)
	return newRenderer(f)
}

func (f *Field) focus(on bool) {
	setVisible(f.ring, on)
	f.ring.Refresh()
}

func (f *Field) parts() []fyne.CanvasObject {
	return []fyne.CanvasObject{f.label, f.ring, f.entry, f.wheel, f.errorIcon, f.errorText}
}

func (f *Field) paint(p Palette) {
	f.ring.StrokeColor = p[Focus]
	setVisible(f.errorIcon, f.errorText.Text() != "")
}

func (f *Field) entryHeight() float32 {
	if f.entry.MultiLine {
		return fieldArea
	}
	return fieldEntry
}

func (f *Field) minSize() fyne.Size {
	return fyne.NewSize(fieldMinWidth, fieldLabel+fieldGap+f.entryHeight()+RingReach+fieldFault)
}

func (f *Field) arrange(size fyne.Size) {
	labelHeight := fieldLabel + f.LabelGrowth(size.Width)
	place(f.label, 0, 0, size.Width, labelHeight)

	y, height := labelHeight+fieldGap, f.entryHeight()
	place(f.entry, 0, y, size.Width, height)
	place(f.wheel, 0, y, size.Width, height)
	f.ring.CornerRadius = fieldRadius + ringGap
	f.ring.StrokeWidth = ringWidth
	place(f.ring, -RingReach, y-RingReach, size.Width+2*RingReach, height+2*RingReach)

	y += height + RingReach
	place(f.errorIcon, 0, y+1, fieldErrorIcon, fieldErrorIcon)
	place(f.errorText, fieldErrorIndent, y, size.Width-fieldErrorIndent, fieldFault)
}
