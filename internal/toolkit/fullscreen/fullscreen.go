//go:build cgo

package fullscreen

import (
	"cmp"
	"context"
	"flag"
	"image"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver"
	"github.com/go-gl/glfw/v3.4/glfw"

	"okienko/internal/devices/touch"
	"okienko/internal/toolkit/native"
)

// checkInterval is how often the window is checked.
const checkInterval = time.Second

// Manager keeps a program's window full screen on the chosen monitor.
type Manager struct {
	// HidesPointer reports whether the mouse pointer is to be hidden now. It may be nil. Set it
	// before Run, which calls it on the toolkit's thread.
	HidesPointer func() bool

	windowed      *bool
	size          fyne.Size    // if windowed
	chosenMonitor atomic.Int32 // see SelectMonitor
	monitorCount  atomic.Int32 // the number of connected monitors
	release       func()       // undoes takeScreen
}

// New returns a manager, and registers the flag -windowed. With that flag, the window gets the
// given size instead of the whole screen.
func New(width, height float32) *Manager {
	return &Manager{
		windowed: flag.Bool("windowed", false, "run in a window instead of full screen"),
		size:     fyne.NewSize(width, height),
	}
}

// IsWindowed reports whether the window shares the screen with others.
func (p *Manager) IsWindowed() bool { return *p.windowed }

// Monitors returns how many monitors the window can be put on.
func (p *Manager) Monitors() int { return int(p.monitorCount.Load()) }

// SelectMonitor selects a monitor, counted from the left and from 1. While that monitor is not
// connected, the window fills the one that it is mostly on.
func (p *Manager) SelectMonitor(monitor int) { p.chosenMonitor.Store(int32(monitor)) }

// Run keeps a window full screen until ctx is done. Close requests, such as Alt+F4, are ignored:
// the program exits only on a termination signal or when the office removes the machine.
func (p *Manager) Run(ctx context.Context, w fyne.Window) {
	if *p.windowed {
		w.Resize(p.size)
		return
	}

	p.release = takeScreen(w)
	w.Resize(primarySize())
	w.SetCloseIntercept(func() {})
	p.monitorCount.Store(int32(len(monitors())))

	k := watcher{Window: w, manager: p, filled: w.FullScreen()}
	go func() {
		ticker := time.NewTicker(checkInterval)
		defer ticker.Stop()
		for {
			fyne.Do(func() {
				if ctx.Err() == nil { // during shutdown the toolkit runs this on the caller's thread
					k.restore()
					k.disableGestures()
					k.hidePointer()
				}
			})
			select {
			case <-ctx.Done():
				return
			case <-ticker.C:
			}
		}
	}()
}

// Release turns the screen saver back on. Call it once the window has closed.
func (p *Manager) Release() {
	if p.release != nil {
		p.release()
	}
}

// primarySize returns the primary screen's size, so that the window does not appear small before
// going full screen.
func primarySize() fyne.Size {
	if glfw.Init() == nil { // before the toolkit's own Init; repeating it is safe
		if s := glfw.GetPrimaryMonitor(); s != nil && s.GetVideoMode() != nil {
			return fyne.NewSize(float32(s.GetVideoMode().Width), float32(s.GetVideoMode().Height))
		}
	}
	const fallback = 960
	return fyne.NewSize(fallback, fallback)
}

// monitor is a connected screen and its place on the desktop.
type monitor struct {
	*glfw.Monitor
	area image.Rectangle
}

// monitors returns the screens from left to right. Screens that mirror each other count once.
func monitors() (all []monitor) {
	for _, s := range glfw.GetMonitors() {
		x, y := s.GetPos()
		if mode := s.GetVideoMode(); mode != nil {
			all = append(all, monitor{s, image.Rect(x, y, x+mode.Width, y+mode.Height)})
		}
	}
	slices.SortStableFunc(all, func(a, b monitor) int {
		return cmp.Or(cmp.Compare(a.area.Min.X, b.area.Min.X), cmp.Compare(a.area.Min.Y, b.area.Min.Y))
	})
	return slices.CompactFunc(all, func(a, b monitor) bool { return a.area == b.area })
}

// watcher keeps one window full screen. Its methods run on the toolkit's thread, once every checkInterval.
type watcher struct {
	fyne.Window
	manager         *Manager
	filled          bool               // the window has been made full screen
	lastMove        [2]image.Rectangle // from where to where the window was last moved
	hwnd            uintptr            // on Windows, the handle for which gestures have been turned off
	isPointerHidden bool
}

// disableGestures turns the system's gestures off, once the window exists.
func (k *watcher) disableGestures() {
	k.Window.(driver.NativeWindow).RunNative(func(context any) {
		if c, ok := context.(driver.WindowsWindowContext); ok && c.HWND != k.hwnd {
			k.hwnd = c.HWND
			if err := touch.DisableGestures(c.HWND); err != nil {
				slog.Warn("a resting finger may not be noticed", "why", err)
			}
		}
	})
}

// hidePointer hides or shows the pointer. The toolkit would do so only once the mouse moves.
func (k *watcher) hidePointer() {
	hide := k.manager.HidesPointer != nil && k.manager.HidesPointer()
	if !hide && !k.isPointerHidden {
		return
	}

	k.Window.(interface{ RunWithContext(func()) }).RunWithContext(func() {
		mode := glfw.CursorNormal
		k.isPointerHidden = hide
		if hide {
			mode = glfw.CursorHidden
		}
		glfw.GetCurrentContext().SetInputMode(glfw.CursorMode, mode) // each time, since the toolkit may have reset it
	})
}

// restore makes the window fill its monitor: at first, and after it was minimised, a window manager
// moved it, or a screen was off or changed its size.
func (k *watcher) restore() {
	all := monitors()
	k.manager.monitorCount.Store(int32(len(all)))

	// A window that was minimised has just been asked to reappear. It is placed at the next check.
	if native.Restore(k.Window) {
		return
	}

	native.With(k.Window, func(g *glfw.Window) {
		x, y := g.GetPos()
		width, height := g.GetSize()
		current := image.Rect(x, y, x+width, y+height)
		to, found := target(all, int(k.manager.chosenMonitor.Load()), current)
		move := [2]image.Rectangle{current, to.area}
		switch {
		// There is nothing to do without a monitor or a window, or if the window is in place.
		// Forget the last move, so that the same move can be made again later.
		case !found || current.Empty() || current == to.area && k.filled:
			k.lastMove = [2]image.Rectangle{}
		// If the same move was just tried, a window manager has undone it. Do not fight it.
		case move != k.lastMove:
			k.lastMove = move
			k.filled = true
			fill(g, to)
		}
	})
}

// target returns the chosen monitor, or else the one that the window fills or is mostly on.
func target(all []monitor, chosenMonitor int, window image.Rectangle) (monitor, bool) {
	if len(all) == 0 {
		return monitor{}, false
	}
	if chosenMonitor >= 1 && chosenMonitor <= len(all) {
		return all[chosenMonitor-1], true
	}
	overlap := func(m monitor) int {
		size := m.area.Intersect(window).Size()
		return size.X * size.Y
	}
	return slices.MaxFunc(all, func(a, b monitor) int { return cmp.Compare(overlap(a), overlap(b)) }), true
}
