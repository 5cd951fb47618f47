// Package surface is an immediate-mode drawing layer over Fyne, for windows that are used with a
// mouse and a keyboard.
//
// One function, the scene, draws the whole window, and is called again after every change. It adds
// shapes and texts, and targets: areas that take clicks and keys (see [Target]). Lengths are in
// units that the zoom scales. Fyne objects whose shape is unchanged are left alone, so that only
// the difference is painted. State that must outlive a drawing is stored by key with [Retain].
//
// Pop-ups are ordinary shapes too, rather than Fyne overlays: while an overlay is open, package
// repaint must paint the whole window for every frame.
package surface

import (
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
)

// Surface is the content of a window. Use it only on Fyne's thread. It draws nothing until it has a
// size and SetTheme or SetPalette has been called.
type Surface struct {
	Colours

	// After runs a function on Fyne's thread after a pause. Tests replace it.
	After func(time.Duration, func())

	scene    func(window Rect) // draws the whole window
	shortcut func(key string)  // gets the keys that no target uses
	onDrawn  func()
	root     *fyne.Container
	canvas   fyne.Canvas // nil until Attach
	size     fyne.Size
	zoom     float32
	host     *Host         // nil unless it is embedded
	origin   fyne.Position // in the host

	// The state of the current drawing, and what is kept for the next.
	drawing, needsRedraw        bool
	items                       []item       // what Fyne is to show
	elements                    []Element    // the texts and targets
	description                 *description // nil outside Describe
	layer                       int          // see Element.Layer
	pane                        *pane        // the scrolling area being drawn; nil outside one
	pool                        objectPool
	previousState, currentState map[string]any       // the values of Retain in the last drawing, and in this one
	wrapped                     map[wrapKey][]string // caches wrapped paragraphs

	focus   focus
	pointer *pointer
}

// New returns a surface that scene draws. shortcut gets the keys that no target uses.
func New(scene func(window Rect), shortcut func(key string)) *Surface {
	s := &Surface{
		scene:    scene,
		shortcut: shortcut,
		wrapped:  map[wrapKey][]string{},
		After:    func(pause time.Duration, f func()) { time.AfterFunc(pause, func() { fyne.Do(f) }) },
	}
	s.pointer = newPointer(s)
	s.root = container.New(fillLayout{s})
	return s
}

// Content returns the root object.
func (s *Surface) Content() fyne.CanvasObject { return s.root }

// Attach sets the canvas that shows the surface, and draws.
func (s *Surface) Attach(c fyne.Canvas) {
	s.canvas = c
	s.Draw()
}

// fillLayout is the root's layout. It redraws the surface when the window's size changes.
type fillLayout struct{ s *Surface }

func (fillLayout) MinSize([]fyne.CanvasObject) fyne.Size { return fyne.Size{} }

func (f fillLayout) Layout(_ []fyne.CanvasObject, size fyne.Size) {
	if size != f.s.size {
		f.s.size = size
		f.s.Draw()
	}
}

// maxPasses limits how often one Draw repeats. A pass can ask for another, as when it moves the focus and must
// then scroll to it.
const maxPasses = 5

// Draw brings the window up to date.
func (s *Surface) Draw() {
	s.needsRedraw = true // if a drawing is under way, this asks it for another pass
	isReady := s.zoom != 0 && s.size.Width > 0 && s.size.Height > 0
	if s.drawing || !isReady {
		return
	}

	s.drawing = true
	for pass := 0; s.needsRedraw && pass < maxPasses; pass++ {
		s.needsRedraw = false
		s.layer = 0
		s.items = s.items[:0]
		s.elements = s.elements[:0]
		s.currentState = map[string]any{}
		s.focus.stops = map[string]fyne.Focusable{}
		s.pointer.zones = s.pointer.zones[:0]
		s.description.reset()

		s.scene(s.Window())
		s.pointer.draw()

		s.previousState = s.currentState
		hasChanged := s.commit()
		if hasChanged && s.canvas != nil {
			s.canvas.Refresh(s.pointer) // any object will do to ask for a frame
		}
		s.settleFocus()
	}

	s.drawing = false
	if s.onDrawn != nil && !s.IsDescribing() {
		s.onDrawn()
	}
}

// OnDrawn sets a function to call after each drawing, except the drawing that Describe makes.
func (s *Surface) OnDrawn(f func()) { s.onDrawn = f }

// Window returns the whole area.
func (s *Surface) Window() Rect { return Rect{W: s.size.Width / s.zoom, H: s.size.Height / s.zoom} }

// Retain returns the value stored under key, calling create if there is none. The value is dropped
// after the first drawing that does not ask for it.
func (s *Surface) Retain[T any](key string, create func() T) T {
	value, found := s.currentState[key].(T)
	if !found {
		value, found = s.previousState[key].(T)
		if !found {
			value = create()
		}
		s.currentState[key] = value
	}
	return value
}

// Element is a line of text or a target of the last drawing. Tests and layout code use elements to
// find out what was drawn where.
type Element struct {
	Rect
	Key         string // of a target
	Text        string // in full
	TabStop     bool   // Tab stops here
	IsTruncated bool   // it ends in an ellipsis
	MayTruncate bool   // see TextStyle.MayTruncate
	Layer       int    // 0 is the page; each floating box has its own
	Pane        Rect   // the scrolling area that contains it; empty if there is none
}

// Elements returns the elements drawn so far, in order. They are valid until the next drawing.
func (s *Surface) Elements() []Element { return s.elements }

// VisibleRect returns the part of the element that is not scrolled away.
func (e Element) VisibleRect() Rect {
	if e.Pane.Empty() {
		return e.Rect
	}
	return e.Intersect(e.Pane)
}

func (s *Surface) addElement(e Element) Element {
	e.Layer = s.layer
	if s.pane != nil {
		e.Pane = s.pane.area
	}
	s.elements = append(s.elements, e)
	return e
}
