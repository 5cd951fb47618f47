package repaint

import (
	"time"

	"fyne.io/fyne/v2"
)

// secondFrameDelay lets the first frame at a new size be shown.
const secondFrameDelay = 300 * time.Millisecond

// secondFrameLayout paints a window once more after a resize, since a driver may cut the first frame to the old size.
// On Windows the toolkit paints twice by itself, but not after systemscale.Ignore.
type secondFrameLayout struct{ canvas fyne.Canvas }

func (secondFrameLayout) MinSize(all []fyne.CanvasObject) fyne.Size { return all[0].MinSize() }

func (l secondFrameLayout) Layout(all []fyne.CanvasObject, size fyne.Size) {
	if content := all[0]; content.Size() != size {
		content.Resize(size)
		time.AfterFunc(secondFrameDelay, func() { fyne.Do(func() { l.canvas.Refresh(content) }) })
	}
}
