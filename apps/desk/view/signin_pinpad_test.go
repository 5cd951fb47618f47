package view_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow"
	. "okienko/apps/desk/flow/action"
	. "okienko/apps/desk/flow/viewmodel"
	"okienko/internal/ui/a11y"
	"okienko/internal/ui/signin"
	"okienko/widgets"
)

// tap touches the key of the pad with a digit.
func (l *live) tap(digit rune) {
	for _, o := range parts(l.View) {
		if b, ok := o.(*widgets.Button); ok && b.Visible() && b.AccessibilityLabel() == string(digit) {
			b.Tapped(nil)
		}
	}
	l.deliver()
}

func TestANoticeDoesNotMoveTheButtonOfTheSignIn(t *testing.T) {
	l := start(t, desktest.New())
	button := func() a11y.Rect { return l.find(t, a11y.Button, "Zacznij pracę").Bounds }
	before := button()

	l.d.Send(SoundState{On: false})
	l.show()
	if after := button(); len(l.d.Screen().Notices) == 0 || after != before {
		t.Errorf("got the notices %+v and the button at %v, want a notice and the button at %v", l.d.Screen().Notices, after, before)
	}
}

// Keyboard and touch input can be mixed, and Enter submits whatever was touched last.
func TestAPINIsTypedAndTouched(t *testing.T) {
	d := desktest.NewWithPINs()
	d.Send(DeskChosen{Desk: "d1"})
	l := start(t, d)
	if l.canvas.Focused() == nil {
		t.Fatal("the name cannot be typed at once")
	}
	d.Send(signin.Chose{Person: "anna"})
	l.show()
	for i, r := range desktest.PINs["anna"] {
		if i%2 == 0 {
			l.canvas.OnTypedRune()(r)
			l.deliver()
		} else {
			l.tap(r)
		}
	}
	l.canvas.OnTypedRune()('7')
	l.deliver()
	l.key(fyne.KeyBackspace)
	if n := d.Screen().SignIn.PIN.Typed; n != 6 {
		t.Fatalf("%d digits were typed, want 6", n)
	}
	l.key(fyne.KeyReturn)
	if s := d.Screen(); s.Name != Working {
		t.Errorf("shows %s: %+v, want the desk", s.Name, s.StatusLine)
	}
}

// Whatever has the focus, digits go to the PIN.
func TestAPINIsTypedWhereverTheFocusIs(t *testing.T) {
	d := desktest.NewWithPINs()
	d.Send(signin.Chose{Person: "anna"})
	l := start(t, d)
	all := l.focusables()
	if len(all) < 3 {
		t.Fatalf("only %d things take the focus, want at least 3", len(all))
	}
	for i, o := range all {
		l.canvas.Focus(o)
		o.TypedRune('1')
		l.deliver()
		if n := d.Screen().SignIn.PIN.Typed; n != 1 {
			t.Errorf("%d digits were typed at the focus of %d, a %T, want 1", n, i, o)
		}
		d.Send(ActionPressed{Action: EraseDigit})
	}
}
