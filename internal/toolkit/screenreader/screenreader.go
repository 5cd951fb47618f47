package screenreader

import (
	"slices"
	"sync/atomic"
	"time"

	"fyne.io/fyne/v2"

	"okienko/internal/toolkit/native"
	"okienko/internal/ui/a11y"
)

// keyResultTime is how long after a key press a change counts as its result.
const keyResultTime = 3 * time.Second

var (
	readerRuns atomic.Bool

	// These belong to the toolkit's thread.
	running   backend
	observers []func(present bool)
	attached  = map[fyne.Window]*Window{}
)

// Start begins to look out for a screen reader. It calls onChange, unless that is nil, whenever one comes or goes.
// A further call only adds its onChange.
func Start(program string, onChange func(present bool)) {
	if onChange != nil {
		observers = append(observers, onChange)
		if IsRunning() {
			onChange(true)
		}
	}

	if running != nil {
		return
	}
	running = newBackend(program, func(present bool) { fyne.Do(func() { onPresence(present) }) })
	life := fyne.CurrentApp().Lifecycle()
	life.SetOnEnteredForeground(allChanged)
	life.SetOnExitedForeground(allChanged)
}

// IsRunning reports whether a screen reader runs. Any goroutine may call it.
func IsRunning() bool { return readerRuns.Load() }

func onPresence(present bool) {
	if readerRuns.Swap(present) == present {
		return
	}

	// A reader speaks a window's title only once. It may be found while the program is still starting,
	// so the first description waits for the calls that are queued already, which set the title.
	for _, w := range attached {
		if present {
			w.Changed()
		} else {
			w.refresh()
		}
	}

	for _, observe := range observers {
		observe(present)
	}
}

func allChanged() {
	for _, w := range attached {
		w.Changed()
	}
}

// Window is a window that screen readers can read. A nil Window does nothing.
type Window struct {
	window    fyne.Window
	tree      func() a11y.Node // nil while it is detached
	covers    []*cover         // the lowest first
	published *snapshot        // what the backend has; nil if nothing
	lastKey   time.Time
	isDue     bool // a refresh is queued
	isWatched bool // its keys pass through onKey
}

// Attach makes a window readable, which need not be shown yet. tree is called whenever the window
// is to be described. A root without a name gets the window's title. Attaching a window again
// replaces its tree.
func Attach(window fyne.Window, tree func() a11y.Node) *Window {
	w := windowOf(window)
	w.tree = tree
	w.Changed()
	return w
}

// cover makes a window's tree from the one beneath it.
type cover = func(beneath func() a11y.Node) a11y.Node

// Cover lays something over a window's tree, such as a dialog. The newest cover is on top, and
// covers may be removed in any order.
func Cover(window fyne.Window, tree cover) (uncover func()) {
	w := windowOf(window)
	w.covers = append(w.covers, &tree)
	w.Changed()
	return func() {
		w.covers = slices.DeleteFunc(w.covers, func(c *cover) bool { return c == &tree })
		w.Changed()
	}
}

// Changed is like [Window.Changed], for callers that have only the toolkit's window.
func Changed(window fyne.Window) {
	if IsRunning() {
		attached[window].Changed()
	}
}

func windowOf(window fyne.Window) *Window {
	w := attached[window]
	if w == nil {
		w = &Window{window: window, tree: func() a11y.Node { return a11y.Node{} }}
		attached[window] = w
	}
	return w
}

// Changed says that the tree may have changed, or that the window was shown or hidden. The tree is built once the
// toolkit has finished the present event.
func (w *Window) Changed() {
	if w == nil || w.isDue || !IsRunning() {
		return
	}
	w.isDue = true
	fyne.Do(w.refresh)
}

// Detach withdraws a window with its covers, until it is attached again.
func (w *Window) Detach() {
	if w != nil {
		w.tree = nil
		w.refresh()
	}
}

// onKey reports whether the reader takes a key for itself.
func (w *Window) onKey(k native.Key) (taken bool) {
	if taker, ok := running.(keyTaker); ok && w.published != nil {
		taken = taker.takesKey(w.published, k)
	}
	if !taken && !k.IsRelease {
		w.lastKey = time.Now()
		w.Changed() // the toolkit moves the caret and the focus without telling the view
	}
	return taken
}

// refresh takes a new snapshot and passes it to the backend.
func (w *Window) refresh() {
	w.isDue = false
	old := w.published
	w.published = w.snapshot()
	if old != w.published {
		running.publish(old, w.published)
	}
}

// snapshot describes the window as it is now. It returns nil if there is nothing to read, or no
// reader.
func (w *Window) snapshot() *snapshot {
	if !IsRunning() || w.tree == nil {
		return nil
	}

	where, isShown := locate(w.window)
	if !isShown {
		return nil
	}

	if !w.isWatched {
		w.isWatched = true
		watchKeys(w.window, w.onKey)
	}

	tree := w.tree
	for _, c := range w.covers {
		beneath := tree
		tree = func() a11y.Node { return (*c)(beneath) }
	}
	root := tree()
	if root.Name == "" {
		root.Name = w.window.Title()
	}

	size := w.window.Canvas().Size()
	root.Key = "window"
	root.Role = a11y.Window
	root.Bounds = a11y.Rect{W: size.Width, H: size.Height}
	s := newSnapshot(w.published, a11y.NewTree(root), where, w)
	s.followsKey = time.Since(w.lastKey) < keyResultTime
	return s
}
