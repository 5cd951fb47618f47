//go:build !cgo

// With cgo, this package's tests share the real toolkit, which knows no virtual time.

package repaint

import (
	"image/color"
	"testing"
	"testing/synctest"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/test"
)

type countingCanvas struct {
	fyne.Canvas
	frames int
}

func (c *countingCanvas) Refresh(fyne.CanvasObject) { c.frames++ }

func TestOnlyANewSizeGetsASecondFrame(t *testing.T) {
	test.NewTempApp(t)
	synctest.Test(t, func(t *testing.T) {
		content := canvas.NewRectangle(color.Black)
		for i, step := range []struct {
			width  float32
			frames int
		}{{800, 1}, {800, 0}, {1920, 1}} {
			c := new(countingCanvas)
			size := fyne.NewSize(step.width, 600)
			secondFrameLayout{c}.Layout([]fyne.CanvasObject{content}, size)
			synctest.Wait()
			if content.Size() != size || c.frames != 0 {
				t.Errorf("step %d: got %v and %d frames at once, want %v and none", i, content.Size(), c.frames, size)
			}
			synctest.Sleep(secondFrameDelay)
			if c.frames != step.frames {
				t.Errorf("step %d: got %d later frames, want %d", i, c.frames, step.frames)
			}
		}
	})
}
