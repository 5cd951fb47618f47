package view_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"okienko/widgets"
)

// R5: on every screen shape, at least four earlier calls are fully visible beside the newest, for
// residents who look up late.
func TestFourEarlierCallsStay(t *testing.T) {
	for _, size := range []fyne.Size{fyne.NewSize(1920, 1080), fyne.NewSize(1280, 720), fyne.NewSize(1080, 1920)} {
		for _, legible := range []float32{0, 177} {
			b := distant(busy("pl"), legible*min(size.Width, size.Height)/1080)
			_, c := onCanvas(t, b, size.Width, size.Height)
			seen := 0
			eachNumberFrame(c.Content(), func(w *widgets.NumberFrame) {
				at, has := w.Position(), w.Size()
				if at.X >= 0 && at.Y >= 0 && at.X+has.Width <= size.Width && at.Y+has.Height <= size.Height && has.Width > 40 {
					seen++
				}
			})
			if seen < 1+4 {
				t.Errorf("%v at %v: %d calls are seen", size, legible, seen)
			}
		}
	}
}

func eachNumberFrame(o fyne.CanvasObject, f func(*widgets.NumberFrame)) {
	if !o.Visible() {
		return
	}
	switch o := o.(type) {
	case *widgets.NumberFrame:
		f(o)
	case *fyne.Container:
		for _, child := range o.Objects {
			eachNumberFrame(child, f)
		}
	case *widgets.ThemedArea:
		eachNumberFrame(o.Content(), f)
	}
}
