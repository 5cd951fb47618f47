package golden

import (
	"image"
	"image/color"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/driver/software"
	"fyne.io/fyne/v2/test"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"
)

func TestPaintIsCapture(t *testing.T) {
	UseApp(test.Theme())
	c := software.NewCanvas()
	c.SetContent(container.NewGridWithColumns(2,
		widget.NewButtonWithIcon("Dalej", theme.ConfirmIcon(), nil), canvas.NewCircle(color.NRGBA{R: 200, A: 128}),
		container.NewScroll(widget.NewLabel("a line that is too long for its place")), widget.NewCheck("Tak", nil),
	))
	c.Resize(fyne.NewSize(240, 120))
	want := Pixels(c.Capture())
	if share := Difference(Paint(c), want); share > 0 {
		t.Errorf("%.2f %% of the pixels differ", share*100)
	}
	for _, area := range []image.Rectangle{want.Rect, image.Rect(50, 20, 170, 90), image.Rect(150, 80, 240, 120)} {
		if share := Difference(PaintPart(c, area), want.SubImage(area)); share > 0 {
			t.Errorf("%v: %.2f %% of the pixels differ", area, share*100)
		}
	}
}
