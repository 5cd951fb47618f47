//go:build !cgo

package workarea

import "fyne.io/fyne/v2"

// Resize grants any size: without cgo the toolkit has only windows in memory.
func Resize(w fyne.Window, size fyne.Size) { w.Resize(size) }

// MoveInside has no screen to move a window on.
func MoveInside(fyne.Window) {}
