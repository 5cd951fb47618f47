package view_test

import (
	"testing"

	"fyne.io/fyne/v2/test"

	. "okienko/apps/desk/flow"
	"okienko/widgets"
)

// A small button with an accessibility label also switches to the bar.
func TestTheMouseMakesABar(t *testing.T) {
	w := open(t, 1100, 720)
	w.Show(scenes()["waiting"]().Screen())
	for _, o := range parts(w.View) {
		if b, ok := o.(*widgets.DeskButton); ok && b.Visible() && b.AccessibilityLabel() == "Wąski pasek" {
			if b.Size().Width < 44 || b.Size().Height < 44 || b.AccessibilityRole() == "" {
				t.Errorf("it is %v", b.Size())
			}
			test.Tap(b)
		}
	}
	if len(w.sent) != 1 || w.sent[0] != (Acted{Action: Bar, Clicked: true}) {
		t.Errorf("it sends %+v", w.sent)
	}
}

// deskCanBeRead checks that the header's buttons leave room for the desk's name.
func deskCanBeRead(t *testing.T, w *window, where string) {
	for _, o := range parts(w.View) {
		m, ok := o.(*widgets.Logo)
		if ok && m.Visible() && m.Size().Width+1 < min(m.Wants(m.Size().Height), 260) {
			t.Errorf("%s: %q has %.0f, wants %.0f", where, m.AccessibilityLabel(), m.Size().Width, m.Wants(m.Size().Height))
		}
	}
}
