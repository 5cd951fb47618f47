package e2e

import (
	"context"
	"image"
	"image/color"
	"testing"

	"okienko/test/kit/lab"
	"okienko/widgets"
)

// kioskNumber reads the number of a new ticket, which is not lit. It returns "" if there is none.
func kioskNumber(t *testing.T, ctx context.Context, d *lab.Display, name string) string {
	t.Helper()
	picture, err := d.Screenshot(ctx, name)
	must(t, err)
	pane := framedPane(picture)
	if pane.Empty() {
		return ""
	}
	number, err := lab.ReadRow(picture, pane.Inset(pane.Dy()/10), 4, "ABCDEFGHJK0123456789")
	must(t, err)
	return number
}

// framedPane returns the area between the top of a number's frame and its sill, the only long bars of ink.
func framedPane(picture *image.RGBA) image.Rectangle {
	ink, b := color.RGBA(widgets.Day[widgets.Foreground]), picture.Bounds()
	var top image.Rectangle
	for y := b.Min.Y; y < b.Max.Y; y++ {
		var bar image.Rectangle
		for x, run := b.Min.X, 0; x < b.Max.X; x++ {
			run++
			if picture.RGBAAt(x, y) != ink {
				run = 0
			} else if run > b.Dx()/3 {
				bar = image.Rect(x-run+1, y, x+1, y+1)
			}
		}

		switch {
		case bar.Empty():
		case top.Empty() || y == top.Max.Y:
			top = bar
		default:
			return image.Rect(top.Min.X, top.Max.Y, top.Max.X, y)
		}
	}
	return image.Rectangle{}
}

// readsTicket returns the number on a kiosk, or "" if none comes before ctx is done. It looks at nothing
// else meanwhile, since a printed ticket stays only for seconds.
func (n *newcomer) readsTicket(ctx context.Context) (number string) {
	n.t.Helper()
	if lab.Until(ctx, "a number on "+n.name, func() bool {
		number = kioskNumber(n.t, n.ctx, n.Display, n.name)
		return len(number) == 4
	}) != nil {
		return ""
	}
	return number
}
