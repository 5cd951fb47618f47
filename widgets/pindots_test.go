package widgets_test

import (
	"testing"

	. "okienko/widgets"

	"okienko/test/kit/golden"
)

// Filled dots count the typed digits, and a ring marks the next position.
func TestPINDotsPictures(t *testing.T) {
	for _, palette := range []string{"day", "contrast"} {
		none, some, all := NewPINDots(), NewPINDots(), NewPINDots()
		none.Set("PIN", 0)
		some.Set("Nowy PIN", 6)
		all.Set("Nowy PIN jeszcze raz", 8)
		golden.Picture(t, "pindots-"+palette, picture(t, palette, 960, 130,
			spot{none, 20, 20, 290, 90}, spot{some, 330, 20, 290, 90}, spot{all, 640, 20, 290, 90}))
	}
}

// The label says what to type and reveals nothing about the input.
func TestPINDotsKeepTheirSecret(t *testing.T) {
	d := NewPINDots()
	d.Set("PIN", 4)
	if d.AccessibilityLabel() != "PIN" {
		t.Errorf("it is read as %q", d.AccessibilityLabel())
	}
}
