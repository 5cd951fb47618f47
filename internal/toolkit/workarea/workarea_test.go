package workarea

import (
	"image"
	"testing"

	"fyne.io/fyne/v2"
)

func TestAWindowIsKeptWithinItsWorkArea(t *testing.T) {
	usual, border := fyne.NewSize(1100, 720), frame{10, 45, 10, 10}
	laptop, beside := image.Rect(0, 0, 1920, 1008), image.Rect(-1366, 0, 0, 720)
	for name, c := range map[string]struct {
		areas    []image.Rectangle
		scale    float32
		from, to image.Point
		size     fyne.Size
	}{
		"room enough":           {[]image.Rectangle{laptop}, 1.3, image.Pt(90, 50), image.Pt(90, 50), usual},
		"150 %":                 {[]image.Rectangle{laptop}, 1.5, image.Pt(90, 90), image.Pt(90, 45), fyne.NewSize(1100, 635)},
		"175 %":                 {[]image.Rectangle{laptop}, 1.8, image.Pt(90, 90), image.Pt(10, 45), fyne.NewSize(1055, 529)},
		"under the task bar":    {[]image.Rectangle{laptop}, 1, image.Pt(400, 400), image.Pt(400, 278), usual},
		"a small second screen": {[]image.Rectangle{laptop, beside}, 1, image.Pt(-1000, 90), image.Pt(-1110, 45), fyne.NewSize(1100, 665)},
		"its screen has gone":   {[]image.Rectangle{laptop, beside}, 1, image.Pt(2500, 90), image.Pt(810, 90), usual},
		"an empty screen":       {[]image.Rectangle{{}}, 1, image.Pt(90, 90), image.Pt(90, 90), usual},
		"no screen":             {nil, 1, image.Pt(90, 90), image.Pt(90, 90), usual},
	} {
		if to, size := fitScaled(c.from, usual, c.scale, border, c.areas); to != c.to || size != c.size {
			t.Errorf("%s: got %v at %v, want %v at %v", name, size, to, c.size, c.to)
		}
	}
}
