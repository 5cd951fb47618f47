//go:build cgo

package repaint_test

import (
	"fmt"
	"image"
	"image/color"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"github.com/go-gl/gl/v2.1/gl"

	"okienko/internal/toolkit/application"
	"okienko/internal/toolkit/opengl"
	"okienko/internal/toolkit/repaint"
	"okienko/test/kit/lab"
	"okienko/widgets"
)

// TestMain runs the toolkit on the main thread and on a virtual screen, and the tests beside it.
func TestMain(m *testing.M) {
	if missing := lab.Missing(); len(missing) > 0 {
		fmt.Printf("skipped: these programs are not installed: %v\n", missing)
		return
	}
	dir, err := os.MkdirTemp("", "repaint")
	exitOn(err)
	l, err := lab.New(dir)
	exitOn(err)
	d, err := l.Display("repaint", 1600, 1200)
	exitOn(err)
	for _, set := range append(d.Env(), "HOME="+filepath.Join(dir, "home"), "LIBGL_ALWAYS_SOFTWARE=1", "DBUS_SESSION_BUS_ADDRESS=disabled:", "FYNE_DISABLE_DPI_DETECTION=true") {
		name, value, _ := strings.Cut(set, "=")
		exitOn(os.Setenv(name, value))
	}
	opengl.Require()
	a := application.New("pl.okienko.repaint")
	a.NewWindow("") // the toolkit ends with its last window
	code := make(chan int, 1)
	a.Lifecycle().SetOnStarted(func() {
		go func() {
			code <- m.Run()
			fyne.Do(a.Quit)
		}()
	})
	a.Run()
	l.Close()
	_ = os.RemoveAll(dir) // the toolkit may still be writing its settings
	os.Exit(<-code)
}

func exitOn(err error) {
	if err != nil {
		fmt.Println(err)
		os.Exit(1)
	}
}

// window is a real window whose content changes at random. The seed is fixed, so two windows go
// through the same changes.
type window struct {
	fyne.Window
	chance  *rand.Rand
	things  *fyne.Container
	list    *container.Scroll
	witness *canvas.Raster // asked for pixels in each frame
	painted chan struct{}
}

func newWindow(setContent func(fyne.Window, fyne.CanvasObject)) *window {
	w := &window{chance: rand.New(rand.NewPCG(18, 18)), painted: make(chan struct{}, 1)}
	w.do(func() {
		w.Window = fyne.CurrentApp().NewWindow("")
		w.witness = canvas.NewRaster(func(int, int) image.Image {
			select {
			case w.painted <- struct{}{}:
			default:
			}
			return image.NewRGBA(image.Rect(0, 0, 1, 1))
		})

		rows := container.NewVBox()
		for i := range 12 {
			rows.Add(widgets.NewButton(widgets.ButtonView{Label: fmt.Sprint("A ", i), Icon: widgets.IconClock}, nil))
		}
		w.list = container.NewVScroll(rows)
		w.things = container.NewWithoutLayout(w.list)
		for range 20 {
			w.things.Add(w.thing())
		}
		for _, o := range w.things.Objects {
			w.place(o)
		}

		w.SetPadded(false)
		setContent(w.Window, container.NewWithoutLayout(w.things, w.witness))
		w.Resize(fyne.NewSize(640, 480))
		w.Show()
	})
	return w
}

// do makes a change and waits until it has been painted.
func (w *window) do(change func()) {
	fyne.DoAndWait(func() {
		change()
		select {
		case <-w.painted:
		default:
		}
		w.Canvas().Refresh(w.witness)
	})
	<-w.painted
}

func (w *window) upTo(n float32) float32 { return w.chance.Float32() * n }

func (w *window) colour() color.Color {
	alpha := []uint8{255, 255, 255, 120, 0}[w.chance.IntN(5)]
	return color.NRGBA{uint8(w.upTo(256)), uint8(w.upTo(256)), uint8(w.upTo(256)), alpha}
}

// thing returns a random object to paint.
func (w *window) thing() fyne.CanvasObject {
	switch w.chance.IntN(8) {
	case 0:
		return &canvas.Text{Text: "Żółć ї 123", Color: w.colour(), TextSize: 10 + w.upTo(70), Alignment: fyne.TextAlign(w.chance.IntN(3))}
	case 1:
		return &canvas.Line{StrokeColor: w.colour(), StrokeWidth: w.upTo(9)}
	case 2:
		return widgets.NewNumberFrame(widgets.NumberFrameView{Number: "A 001", Above: "Teraz"})
	case 3:
		return &canvas.Image{Image: image.NewRGBA(image.Rect(0, 0, 2, 2)), ScaleMode: canvas.ImageScalePixels}
	case 4:
		return widgets.NewIconImage(widgets.IconStar, widgets.Action)
	}
	return &canvas.Rectangle{FillColor: w.colour(), StrokeColor: w.colour(), StrokeWidth: w.upTo(8), CornerRadius: max(0, w.upTo(60)-15)}
}

func (w *window) place(o fyne.CanvasObject) {
	o.Move(fyne.NewPos(w.upTo(560)-40, w.upTo(400)-40))
	o.Resize(fyne.NewSize(80+w.upTo(300), 40+w.upTo(200)))
}

// change changes one thing.
func (w *window) change() {
	all := w.things.Objects
	i := w.chance.IntN(len(all))
	switch o := all[i]; w.chance.IntN(8) {
	case 0:
		w.place(o)
	case 1:
		o.Hide()
	case 2:
		w.things.Objects = append(slices.Delete(all, i, i+1), o)
		o.Show()
	case 3:
		w.things.Objects = slices.Insert(slices.Delete(all, i, i+1), 0, o)
	case 4:
		w.list.ScrollToOffset(fyne.NewPos(0, w.upTo(300)))
	default:
		w.alter(o)
	}
}

func (w *window) alter(o fyne.CanvasObject) {
	switch o := o.(type) {
	case *canvas.Text:
		o.Text = fmt.Sprint("Ję ", w.chance.IntN(1000))
	case *canvas.Line:
		o.StrokeColor = w.colour()
	case *canvas.Rectangle:
		o.FillColor = w.colour()
	case *canvas.Image:
		o.Image.(*image.RGBA).Set(0, 0, w.colour())
	case *widgets.IconImage:
		o.Set(widgets.Icons()[w.chance.IntN(9)], widgets.Foreground)
	case *widgets.NumberFrame:
		o.Set(widgets.NumberFrameView{Number: fmt.Sprint("B ", w.chance.IntN(1000)), Lit: w.chance.IntN(2) == 0})
	}
	o.Show()
	o.Refresh()
}

func (w *window) withContext(f func()) {
	fyne.DoAndWait(func() { w.Window.(interface{ RunWithContext(func()) }).RunWithContext(f) })
}

// pixels returns the last frame, upside down.
func (w *window) pixels() (frame *image.RGBA) {
	w.withContext(func() {
		var view [4]int32
		gl.GetIntegerv(gl.VIEWPORT, &view[0])
		frame = image.NewRGBA(image.Rect(0, 0, int(view[2]), int(view[3])))
		gl.ReadPixels(0, 0, view[2], view[3], gl.RGBA, gl.UNSIGNED_BYTE, gl.Ptr(frame.Pix))
	})
	return frame
}

// differ returns where two frames differ by more than rounding.
func differ(a, b *image.RGBA) (where image.Rectangle) {
	if a.Rect != b.Rect {
		return a.Rect.Union(b.Rect)
	}
	for i, v := range a.Pix {
		if max(v, b.Pix[i])-min(v, b.Pix[i]) > 1 && i%4 != 3 {
			where = where.Union(image.Rect(0, 0, 1, 1).Add(image.Pt(i%a.Stride/4, i/a.Stride)))
		}
	}
	return where
}

func TestPixelsAreTheToolkits(t *testing.T) {
	white := widgets.Day // the toolkit clears to other grounds slightly too light
	white[widgets.Background] = white[widgets.Surface]
	for _, scale := range []string{"1", "1.3"} {
		t.Setenv("FYNE_SCALE", scale)
		fyne.DoAndWait(func() { fyne.CurrentApp().Settings().SetTheme(widgets.NewTheme(white)) })
		ours, plain := newWindow(repaint.SetContent), newWindow(fyne.Window.SetContent)
		both := func(what string, change func(*window)) {
			ours.do(func() { change(ours) })
			plain.do(func() { change(plain) })
			if where := differ(ours.pixels(), plain.pixels()); !where.Empty() {
				t.Fatalf("at scale %s, after %s, the windows differ within %v from below", scale, what, where)
			}
		}
		for i := range 40 {
			both(fmt.Sprint("change ", i), (*window).change)
		}
		both("other content", func(w *window) {
			content := w.Content()
			w.SetContent(container.NewWithoutLayout(w.witness))
			w.Hide()
			w.Show() // paints at once
			w.SetContent(content)
		})
		both("another theme", func(*window) { fyne.CurrentApp().Settings().SetTheme(widgets.NewTheme(widgets.Contrast)) })
		for _, w := range []*window{ours, plain} { // the first frames may go to the old buffer
			w.do(func() { w.Resize(fyne.NewSize(700, 400)) })
			w.do(func() {})
		}
		for range 4 {
			both("a change at that size", (*window).change)
		}
		fyne.DoAndWait(func() { ours.Close(); plain.Close() })
	}
}

func TestOneNumberRedrawsOnlyItself(t *testing.T) {
	w := newWindow(repaint.SetContent)
	defer fyne.DoAndWait(w.Close)
	number := &canvas.Text{Text: "7", Color: color.Black, TextSize: 40}
	w.do(func() { w.things.Objects = []fyne.CanvasObject{w.list, number} })
	w.do(func() {})        // icons are rendered again once they know their canvas
	w.withContext(func() { // what is not redrawn keeps this colour
		gl.ClearColor(1, 0, 1, 1)
		gl.Clear(gl.COLOR_BUFFER_BIT)
	})
	before := w.pixels()
	w.do(func() { number.Text = "8" })
	if r := differ(before, w.pixels()); r.Dx() < 20 || r.Dx() > 40 || r.Dy() > 70 {
		t.Errorf("%v was redrawn for one digit, want the digit's size", r)
	}
}
