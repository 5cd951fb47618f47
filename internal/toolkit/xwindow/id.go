// Package xwindow asks X11 and its window manager for what the toolkit cannot.
package xwindow

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver"
)

// ID returns X11's number of a window, or zero if it has none. Call it on the toolkit's thread.
func ID(w fyne.Window) (id uint32) {
	if native, ok := w.(driver.NativeWindow); ok {
		native.RunNative(func(context any) {
			if x, ok := context.(driver.X11WindowContext); ok {
				id = uint32(x.WindowHandle)
			}
		})
	}
	return id
}
