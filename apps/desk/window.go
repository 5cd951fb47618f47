package main

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver"
	"fyne.io/fyne/v2/driver/desktop"
	"github.com/go-gl/glfw/v3.4/glfw"

	"okienko/apps/desk/view"
	"okienko/internal/sys/statefile"
)

// window switches the desk's window between its full form and the always-on-top bar, and remembers
// the geometry of each. Its methods must be called on the toolkit's thread.
type window struct {
	fyne.Window
	last *statefile.File[remembered]
	warn func(error)

	shaped bool // a form has been applied
	thin   bool
	places places
	looked place
	asked  resize
}

// wholeSize is the default size of the full window.
var wholeSize = fyne.NewSize(1100, 720)

func newWindow(w fyne.Window, last *statefile.File[remembered], warn func(error)) *window {
	return &window{Window: w, last: last, warn: warn, places: last.Read().Places}
}

// shape switches the window's form if needed and records any move. It is called on every draw.
func (w *window) shape(thin bool) {
	defer w.recoverShutdown()
	if !w.open() {
		return
	}
	if w.shaped && w.thin == thin {
		w.pollGeometry()
		return
	}
	if now, ok := w.geometry(); ok && w.shaped {
		if w.asked.pending() {
			now.Width, now.Height = w.asked.Width, w.asked.Height
		}
		w.keep(now)
	}
	w.thin = thin
	if !w.shaped && !thin && w.places.Whole == (place{}) {
		w.shaped = true // keep the system's placement
		return
	}
	w.shaped = true
	w.put(w.wanted())
}

// comeForward puts the window in front of the others, also if it is minimised.
func (w *window) comeForward() {
	defer w.recoverShutdown()
	if !w.open() {
		return
	}
	w.native(func(g *glfw.Window) {
		if g.GetAttrib(glfw.Iconified) == glfw.True {
			g.Restore()
		}
	})
	w.RequestFocus()
}

// recoverShutdown recovers from the panic of calling GLFW after it has terminated. The toolkit can shut down
// before this code is notified.
func (w *window) recoverShutdown() {
	fault := recover()
	if e, ok := fault.(*glfw.Error); ok && e.Code.String() == "NotInitialized" {
		return
	}
	if fault != nil {
		panic(fault)
	}
}

// open reports whether the native window exists yet.
func (w *window) open() bool {
	is := false
	w.Window.(driver.NativeWindow).RunNative(func(context any) {
		switch c := context.(type) {
		case driver.X11WindowContext:
			is = c.WindowHandle != 0
		case driver.WindowsWindowContext:
			is = c.HWND != 0
		}
	})
	return is
}

// native calls f with the GLFW window. The toolkit itself can neither undo always-on-top nor
// report a window's position.
func (w *window) native(f func(*glfw.Window)) {
	if c, ok := w.Window.(interface{ RunWithContext(func()) }); ok {
		c.RunWithContext(func() {
			if g := glfw.GetCurrentContext(); g != nil {
				f(g)
			}
		})
	}
}

// wanted returns the geometry for the current form: its last one, if that is still on a screen.
func (w *window) wanted() place {
	scale, screens := w.Canvas().Scale(), screens()
	if !w.thin {
		p := w.places.Whole
		if p.Width == 0 {
			p.Width, p.Height = wholeSize.Width, wholeSize.Height
		}
		if !p.seen(screens, scale) {
			p.X, p.Y = w.places.Bar.X, w.places.Bar.Y
		}
		return p
	}
	size := view.BarSize()
	p := w.places.Bar
	if p.Width == 0 || !p.seen(screens, scale) {
		return barAt(screens, size.Width, size.Height, scale)
	}
	p.Height = size.Height
	return p
}

func (w *window) put(p place) {
	w.native(func(g *glfw.Window) {
		if g.GetAttrib(glfw.Maximized) == glfw.True {
			g.Restore()
		}
		g.SetAttrib(glfw.Floating, attribute(w.thin))
		g.SetSizeLimits(glfw.DontCare, glfw.DontCare, glfw.DontCare, glfw.DontCare) // clear the other form's limits
	})
	w.Resize(fyne.NewSize(p.Width, p.Height))
	if p.X != 0 || p.Y != 0 {
		w.Window.(desktop.Window).RequestPosition(p.X, p.Y)
	}
	if p.Maximized {
		w.native(func(g *glfw.Window) { g.Maximize() })
	}
	w.looked, w.asked = place{}, resizeTo(p)
}

// settle repeats a resize until it holds. The toolkit undoes one when a late report of the old size
// reaches it. It also draws only before the system has resized the window, which clips the content.
func (w *window) settle() {
	var width, height int
	w.native(func(g *glfw.Window) { width, height = g.GetSize() })
	scale := w.Canvas().Scale()
	if w.asked.missed(float32(width)/scale, float32(height)/scale) {
		w.Resize(fyne.NewSize(w.asked.Width, w.asked.Height))
	}
	w.Content().Refresh()
}

func attribute(on bool) int {
	if on {
		return glfw.True
	}
	return glfw.False
}

// pollGeometry stores the geometry once it is the same in two successive checks, to skip positions during
// a drag.
func (w *window) pollGeometry() {
	if w.asked.pending() {
		w.settle()
		return
	}
	now, ok := w.geometry()
	if !ok {
		return
	}
	if now == w.looked {
		w.keep(now)
	}
	w.looked = now
}

// keep stores the current form's geometry.
func (w *window) keep(now place) {
	kept := &w.places.Whole
	if w.thin {
		kept = &w.places.Bar
	}
	if now == *kept {
		return
	}
	*kept = now
	if err := w.last.Change(func(m *remembered) { m.Places = w.places }); err != nil {
		w.warn(err)
	}
}

// geometry returns the window's geometry; ok is false if it is minimised.
func (w *window) geometry() (p place, ok bool) {
	w.native(func(g *glfw.Window) {
		if g.GetAttrib(glfw.Iconified) == glfw.True {
			return
		}
		p.X, p.Y = g.GetPos()
		p.Maximized = g.GetAttrib(glfw.Maximized) == glfw.True
		ok = true
	})
	size := w.Canvas().Size()
	p.Width, p.Height = size.Width, size.Height
	if p.Maximized { // keep the size to restore to
		p.Width, p.Height = w.places.Whole.Width, w.places.Whole.Height
	}
	return p, ok
}

func screens() []area {
	var all []area
	for _, m := range glfw.GetMonitors() {
		x, y, width, height := m.GetWorkarea()
		all = append(all, area{x, y, width, height})
	}
	return all
}
