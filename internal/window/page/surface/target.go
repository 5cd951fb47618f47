package surface

import (
	"cmp"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/widget"

	"okienko/internal/ui/a11y"
)

// Target is an area that responds to the mouse and, if TabStop is set, to the keyboard. It is
// invisible: the caller draws its appearance. A target that Tab reaches is called a stop. Any
// function may be nil.
type Target struct {
	Key      string // identifies the target from one drawing to the next
	Tooltip  string
	TabStop  bool   // Tab stops here
	Owner    string // the key of another stop that a click focuses, as a row focuses its list
	KeysOnly bool   // a click does not focus this stop

	// For a screen reader, which also gets the texts that are drawn on the target.
	Label     string    // without one, the reader gets the target only if it is a stop
	Role      a11y.Role // a button if empty
	Value     string
	Hint      string // Tooltip if empty
	States    a11y.State
	Parent    string // the stop of which it is a part; Owner if empty
	HasCursor bool   // the keyboard's cursor is on this part, so it is read when that stop has the focus

	Press       func()                       // a click; also Enter or Space, unless Keys uses them
	DoubleClick func()                       // in place of Press for the second click of two
	Point       func(at fyne.Position)       // a click or a drag
	Drop        func()                       // the button is released after Point
	Menu        func(at fyne.Position)       // a right click
	Keys        func(key string) (used bool) // a key, as KeyName names it
	Rune        func(rune)                   // a typed character
}

// State tells the caller how to draw a target.
type State struct {
	Hovered      bool
	HasFocusRing bool // draw the focus ring: it has the focus, and the last input came from the keyboard
}

// Target adds a target in r, above all earlier targets, and returns its state.
func (s *Surface) Target(r Rect, t Target) State {
	for s.currentState["target "+t.Key] != nil { // one action may be offered twice, and each target needs its own key
		t.Key += "'"
	}

	c := s.Retain("target "+t.Key, func() *control {
		c := &control{s: s}
		c.ExtendBaseWidget(c)
		return c
	})
	c.Target = t

	s.describeControl(r, c)
	s.AddObject(r, c)
	s.register(r, t, c)
	return State{Hovered: s.IsHovered(t.Key), HasFocusRing: s.focus.isKeyboardMode && s.focus.key == t.Key}
}

// register makes a target known to Elements, the pointer and Tab, and scrolls to it if it has just
// got the focus.
func (s *Surface) register(r Rect, t Target, o fyne.Focusable) {
	element := s.addElement(Element{Rect: r, Key: t.Key, TabStop: t.TabStop})
	s.pointer.zones = append(s.pointer.zones, zone{area: element.VisibleRect(), key: t.Key, tip: t.Tooltip})
	if t.TabStop {
		s.focus.stops[t.Key] = o
	}

	if s.focus.needsScroll && s.focus.key == t.Key {
		s.focus.needsScroll = false
		s.Reveal(r)
	}
}

// blank is a widget that draws nothing.
type blank struct{ widget.BaseWidget }

func (*blank) CreateRenderer() fyne.WidgetRenderer { return emptyRenderer{} }

type emptyRenderer struct{}

func (emptyRenderer) Destroy()                     {}
func (emptyRenderer) Layout(fyne.Size)             {}
func (emptyRenderer) MinSize() fyne.Size           { return fyne.Size{} }
func (emptyRenderer) Objects() []fyne.CanvasObject { return nil }
func (emptyRenderer) Refresh()                     {}

// control is the invisible widget that implements a Target. Fyne sends it clicks and keys, and
// includes it in the Tab order.
type control struct {
	blank
	Target
	s          *Surface
	pendingKey string // Enter or Space, until it has acted: holding it does not repeat
	clickedAt  time.Time
}

// Cursor returns the arrow, so that a field below does not show its text cursor.
func (c *control) Cursor() desktop.Cursor { return desktop.DefaultCursor }

// Disabled makes Tab skip a target that is not a stop.
func (c *control) Disabled() bool { return !c.TabStop }
func (c *control) Disable()       {}
func (c *control) Enable()        {}

func (c *control) FocusGained() { c.s.onFocusGained(c.Key, true) }
func (c *control) FocusLost() {
	c.pendingKey = ""
	c.s.onFocusLost()
}

func (c *control) MouseDown(e *desktop.MouseEvent) {
	c.s.focus.isKeyboardMode = false
	c.s.pointer.hideTip()

	if key := cmp.Or(c.Owner, c.Key); c.s.focus.stops[key] != nil && !c.KeysOnly {
		c.s.focusOn(key)
		c.s.focus.needsScroll = false // nothing may move between press and release
	}

	if c.Point != nil && e.Button == desktop.MouseButtonPrimary {
		c.s.pointer.dragged = c
		c.Point(c.s.unscaled(e.AbsolutePosition.Subtract(c.s.origin)))
	}
	c.s.Draw()
}

func (c *control) MouseUp(*desktop.MouseEvent) { c.s.pointer.release() }

const doubleClickTimeout = 400 * time.Millisecond

// Tapped detects double clicks by itself, because Fyne's detection would delay every single click.
func (c *control) Tapped(*fyne.PointEvent) {
	if c.DoubleClick != nil && time.Since(c.clickedAt) < doubleClickTimeout {
		c.clickedAt = time.Time{}
		c.DoubleClick()
	} else if c.Press != nil {
		c.clickedAt = time.Now()
		c.Press()
	}
	c.s.Draw()
}

func (c *control) TappedSecondary(e *fyne.PointEvent) {
	if c.Menu != nil {
		c.Menu(c.s.unscaled(e.AbsolutePosition.Subtract(c.s.origin)))
		c.s.Draw()
	}
}

// KeyDown only notes Enter and Space. They act in TypedKey and TypedRune, the last events of a keystroke: had they
// moved the focus to a field earlier, those events would be typed into it.
func (c *control) KeyDown(e *fyne.KeyEvent) {
	if key := KeyName(e); key == Enter || key == Space {
		c.pendingKey = key
	} else if !repeatingKeys[key] { // those act in TypedKey, which comes again while the key is held
		c.s.onKey(c.Target, key)
	}
}

func (c *control) KeyUp(*fyne.KeyEvent) {}

func (c *control) TypedKey(e *fyne.KeyEvent) {
	key := KeyName(e)
	isFreshEnter := key == Enter && c.pendingKey == Enter
	if repeatingKeys[key] || isFreshEnter {
		c.pendingKey = ""
		c.s.onKey(c.Target, key)
	}
}

func (c *control) TypedRune(r rune) {
	if r == ' ' {
		if c.pendingKey == Space {
			c.pendingKey = ""
			c.s.onKey(c.Target, Space)
		}
		return
	}

	if c.s.host != nil {
		if used := c.s.host.Rune(r); used {
			return
		}
	}

	if c.Rune != nil {
		c.Rune(r)
		c.s.Draw()
	}
}
