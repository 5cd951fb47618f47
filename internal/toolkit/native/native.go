//go:build cgo

package native

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver"
	"github.com/go-gl/glfw/v3.4/glfw"
)

// Exists reports whether the system's window exists yet.
func Exists(w fyne.Window) (exists bool) {
	w.(driver.NativeWindow).RunNative(func(context any) {
		switch c := context.(type) {
		case driver.X11WindowContext:
			exists = c.WindowHandle != 0
		case driver.WindowsWindowContext:
			exists = c.HWND != 0
		}
	})
	return exists
}

// With calls f with the GLFW window. The toolkit itself can neither maximise a window nor report its position.
func With(w fyne.Window, f func(*glfw.Window)) {
	if c, ok := w.(interface{ RunWithContext(func()) }); ok {
		c.RunWithContext(func() {
			if g := glfw.GetCurrentContext(); g != nil {
				f(g)
			}
		})
	}
}

// RecoverShutdown, if deferred, recovers from the panic of calling GLFW after it has terminated. The toolkit can shut
// down before its users are notified.
func RecoverShutdown() {
	fault := recover()
	if e, ok := fault.(*glfw.Error); ok && e.Code.String() == "NotInitialized" {
		return
	}
	if fault != nil {
		panic(fault)
	}
}

// ComeForward puts a window in front of the others, also if it is minimised, and asks for the keyboard. A desktop
// refuses the keyboard to a program while its user types in another, but lets any window be topmost for a moment.
func ComeForward(w fyne.Window) {
	defer RecoverShutdown()
	if !Exists(w) {
		return
	}
	With(w, func(g *glfw.Window) {
		if g.GetAttrib(glfw.Iconified) == glfw.True {
			g.Restore()
		}
		if g.GetAttrib(glfw.Floating) == glfw.False { // or its user has pinned it
			g.SetAttrib(glfw.Floating, glfw.True)
			g.SetAttrib(glfw.Floating, glfw.False)
		}
	})
	w.RequestFocus()
}
