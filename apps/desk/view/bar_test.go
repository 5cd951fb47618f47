package view_test

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	. "okienko/apps/desk/flow"
	"okienko/apps/desk/view"
	"okienko/test/kit/golden"
	"okienko/widgets"
)

// The bar and the full window each look the same after switching to the other and back.
func TestSwitchingLayoutsLeavesNoTrace(t *testing.T) {
	whole := fyne.NewSize(1100, 720)
	d := pressed(noted(), Next, Came)
	w := open(t, whole.Width, whole.Height)
	resize := func(size fyne.Size) { w.canvas.(interface{ Resize(fyne.Size) }).Resize(size) }
	for _, size := range []fyne.Size{whole, view.BarSize(), whole, view.BarSize()} {
		w.Show(d.Screen())
		resize(size)
		fresh := open(t, size.Width, size.Height)
		fresh.Show(d.Screen())
		if diff := golden.Difference(fresh.picture(), w.picture()); diff > 0 {
			t.Errorf("thin %v: %f of it is another", d.Screen().Thin, diff)
		}
		if least := w.Content().MinSize(); least.Width > size.Width || least.Height > size.Height {
			t.Errorf("thin %v: it cannot be smaller than %v", d.Screen().Thin, least)
		}
		d.Press(Bar)
	}
}

// In a small window, a permanent low-priority notice must not take space from the current ticket.
func TestSmallWindowsHideMinorNotices(t *testing.T) {
	for _, size := range []fyne.Size{view.BarSize(), {Width: 880, Height: 480}} {
		d := pressed(noted(), Next)
		if size == view.BarSize() {
			d.Press(Bar)
		}
		w := open(t, size.Width, size.Height)
		w.Show(d.Screen())
		before := w.picture()
		d.Send(SoundState{On: false})
		w.Show(d.Screen())
		if diff := golden.Difference(before, w.picture()); diff > 0 {
			t.Errorf("%v: %f of it is another", size, diff)
		}
	}
}

func TestNoticesReturnWhenTheWindowGrows(t *testing.T) {
	d := noted()
	d.Send(SoundState{On: false})
	grown, large := open(t, 880, 480), open(t, 1100, 720)
	grown.Show(d.Screen())
	grown.canvas.(interface{ Resize(fyne.Size) }).Resize(large.canvas.Size())
	large.Show(d.Screen())
	if changes := golden.Changes(golden.Shapes(large.canvas), golden.Shapes(grown.canvas)); changes != "" {
		t.Errorf("it differs from a window that was always large:\n%s", changes)
	}
}

// The bar shows the currently available actions, the primary one first. A click does the same as
// the key.
func TestTheKeysOfTheBar(t *testing.T) {
	l := start(t, pressed(busy(), Bar))
	l.canvas.(interface{ Resize(fyne.Size) }).Resize(view.BarSize())
	for range 10 {
		l.key("F2")
		l.key("F4")
		l.key("F8")
	}
	if n := len(l.d.Office.Queue.Calls); n != 13 { // including three earlier calls
		t.Errorf("%d calls", n)
	}
	if !l.d.Screen().Thin || len(l.d.Refusals) > 0 {
		t.Errorf("thin %v, refused %v", l.d.Screen().Thin, l.d.Refusals)
	}
}

// Each button on the bar has a fixed position in every state, so that no other button moves under
// the pointer or receives a second click.
func TestNoButtonOfTheBarTakesThePlaceOfAnother(t *testing.T) {
	type spot struct {
		at   fyne.Position
		size fyne.Size
	}
	for _, lang := range []string{"pl", "en", "uk"} {
		w, d := open(t, view.BarSize().Width, view.BarSize().Height), pressed(noted(), Bar)
		d.Send(LanguageChosen{Lang: lang})
		spots := make(map[string]spot)
		look := func() {
			w.Show(d.Screen())
			for _, o := range parts(w.View) {
				b, ok := o.(*widgets.DeskButton)
				if !ok || !b.Visible() {
					continue
				}
				name, here := b.AccessibilityLabel(), spot{b.Position(), b.Size()}
				if was, known := spots[name]; known && was != here {
					t.Errorf("%s: %s moves from %v to %v", lang, name, was, here)
				}
				spots[name] = here
			}
		}
		for _, a := range []Action{Next, Came, Undo, Absent, Next, Came, Finish} {
			look()
			d.Press(a)
		}
		look()
		d.Wait(time.Minute) // too late to undo
		look()
		if len(spots) != len(KeyRow())+2 {
			t.Errorf("%s: seen are %v", lang, spots)
		}
		for one, a := range spots {
			for other, b := range spots {
				if one != other && a.at.X < b.at.X+b.size.Width && b.at.X < a.at.X+a.size.Width &&
					a.at.Y < b.at.Y+b.size.Height && b.at.Y < a.at.Y+a.size.Height {
					t.Errorf("%s: %s and %s have one place", lang, one, other)
				}
			}
		}
	}
}
