// Package fynecache expires Fyne's caches in tests. Fyne drops the renderer, theme and canvas of
// an object that has been hidden for a minute, which a fast test would otherwise never exercise.
package fynecache

import (
	"image"
	"time"
	_ "unsafe" // for the toolkit's clock

	"fyne.io/fyne/v2"
)

// now is the clock of Fyne's caches. Fyne's own tests replace it too.
//
//go:linkname now fyne.io/fyne/v2/internal/cache.timeNow
var now func() time.Time

// The canvas is redrawn more often than the caches expire, as in Fyne's own loop, so that only
// hidden objects expire.
const (
	look  = 30 * time.Second
	looks = 3
)

var clock = time.Now()

// The clock stands still between calls of Expire. Otherwise a test that is starved for half a
// minute loses visible objects too, which a window never does.
func init() { now = func() time.Time { return clock } }

// Expire advances the cache clock until everything not visible on c has expired, and returns a
// capture of c.
func Expire(c fyne.Canvas) image.Image {
	var seen image.Image
	for range looks {
		clock = clock.Add(look)
		seen = c.Capture()
	}
	return seen
}
