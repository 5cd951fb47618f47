package widgets_test

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"

	. "okienko/widgets"
)

// pointed is what the toolkit calls when a finger or mouse acts on a widget.
type pointed interface {
	fyne.CanvasObject
	fyne.Tappable
	desktop.Mouseable
	desktop.Hoverable
}

var primary = &desktop.MouseEvent{Button: desktop.MouseButtonPrimary}

// The sequences are those of the desktop driver: MouseUp goes to what is under
// the pointer, then Tapped if the press was on the same widget.
func TestOneActivationPerTouch(t *testing.T) {
	down := func(p pointed) { p.MouseDown(primary) }
	up := func(p pointed) { p.MouseUp(primary) }
	tap := func(p pointed) { p.Tapped(&fyne.PointEvent{}) }
	in := func(p pointed) { p.MouseIn(primary) }
	out := func(p pointed) { p.MouseOut() }
	for _, c := range []struct {
		name  string
		steps []func(pointed)
		want  int
	}{
		{"a touch", []func(pointed){in, down, up, tap}, 1},
		{"two touches", []func(pointed){down, up, tap, down, up, tap}, 2},
		{"nothing on the press", []func(pointed){down}, 0},
		{"sliding off", []func(pointed){down, out}, 0},
		{"sliding off and back", []func(pointed){down, out, in, up, tap}, 0},
		{"a touch after sliding off", []func(pointed){down, out, in, up, tap, down, up, tap}, 1},
		{"a release that began elsewhere", []func(pointed){in, up}, 0},
		{"leaving after a touch", []func(pointed){in, down, up, tap, out, in, down, up, tap}, 2},
		{"a driver without a mouse", []func(pointed){tap}, 1},
	} {
		test.NewTempApp(t)
		got := 0
		act := func() { got++ }
		for _, p := range []pointed{
			serviceTile(ServiceTileView{Label: "A", Size: 24}, act),
			setting(SettingView{Label: "A", Size: 24}, act),
			NewButton(ButtonView{Label: "A"}, act),
			NewDeskButton(ButtonView{Label: "A"}, act),
		} {
			got = 0
			for _, step := range c.steps {
				step(p)
			}
			if got != c.want {
				t.Errorf("%s: %T was activated %d times, want %d", c.name, p, got, c.want)
			}
		}
	}
}
