package e2e

import (
	"context"
	"image"
	"image/color"
	"testing"

	"okienko/test/kit/lab"
	"okienko/widgets"
)

// numberInHall reads the highlighted number on the hall display: the largest text, dark on amber.
func (o *town) numberInHall() string { return o.numberOn(o.hall, "hall") }

// numberOn reads the highlighted number on a screen.
func (o *town) numberOn(d *lab.Display, name string) string {
	o.t.Helper()
	return litNumber(o.t, o.ctx, d, name)
}

// litNumber reads the highlighted number on a screen. It returns "" if there is none.
func litNumber(t *testing.T, ctx context.Context, d *lab.Display, name string) string {
	t.Helper()
	picture, err := d.Picture(ctx, name)
	must(t, err)
	lit := litWindow(picture)
	if lit.Empty() {
		return ""
	}
	within := lit.Inset(lit.Dy() / 8) // its corners are round
	number, err := lab.ReadRow(picture, within, 4, "ABCDEFGHJK0123456789")
	must(t, err)
	return number
}

// litWindow returns the bounding box of the area in the call colour.
func litWindow(picture *image.RGBA) image.Rectangle {
	want := color.RGBA(widgets.Board[widgets.Call])
	var found image.Rectangle
	b := picture.Bounds()
	for y := b.Min.Y; y < b.Max.Y; y += 4 {
		run := 0 // an arrow is amber too, but narrow
		for x := b.Min.X; x < b.Max.X; x++ {
			if picture.RGBAAt(x, y) != want {
				run = 0
				continue
			}
			if run++; run > 60 {
				found = found.Union(image.Rect(x-run+1, y, x+1, y+4))
			}
		}
	}
	return found
}
