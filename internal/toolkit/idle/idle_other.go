//go:build !linux || !cgo

package idle

import "fyne.io/fyne/v2"

// letSleep does nothing. On Windows the toolkit draws a window that is being resized only if the app's
// driver is its own.
func letSleep(fyne.App) {}

func returnCMemory()              {}
func releaseCompiler(fyne.Driver) {}
