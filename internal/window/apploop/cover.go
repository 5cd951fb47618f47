package apploop

import "sync"

// front is the loop whose screen covers the window, if any. A view that drew beneath it would take the
// focus back.
var front struct {
	mu      sync.Mutex // guards what follows
	stale   chan struct{}
	beneath map[chan struct{}]bool // the loops that have a drawing due
}

// Cover suspends the drawing of the program's other loops until uncover is called. Their models go on.
func (p *Loop[M, Msg, Intent]) Cover() (uncover func()) {
	front.mu.Lock()
	defer front.mu.Unlock()
	front.stale, front.beneath = p.stale, make(map[chan struct{}]bool)
	return func() {
		front.mu.Lock()
		defer front.mu.Unlock()
		for stale := range front.beneath {
			signal(stale)
		}
		front.stale, front.beneath = nil, nil
	}
}

// covered reports whether another loop covers the window, and if so leaves the drawing for later.
func covered(stale chan struct{}) bool {
	front.mu.Lock()
	defer front.mu.Unlock()
	if front.stale == nil || front.stale == stale {
		return false
	}
	front.beneath[stale] = true
	return true
}
