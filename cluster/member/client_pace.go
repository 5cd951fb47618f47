package member

import (
	"sync"
	"time"
)

// In a flood of entries, each window is woken for several at once: waking them all for each would
// cost more than committing it. The pause grows with their number, and the first entries after a
// calm are never delayed.
const (
	pausePerWindow = time.Millisecond
	longestPause   = 25 * time.Millisecond
	unpacedEntries = 10
)

// streamPacer passes on the stream's changes to the connections that follow it.
type streamPacer struct {
	mu      sync.Mutex // guards what follows
	windows int
	bell    chan struct{} // closed at the next change, or a pause after it
	used    time.Time     // up to which earlier rings have used their pauses
	waiting bool          // for a pause to end
}

func newStreamPacer() *streamPacer { return &streamPacer{bell: make(chan struct{})} }

// join counts a window until it calls leave.
func (p *streamPacer) join() (leave func()) {
	count := func(n int) {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.windows += n
	}
	count(1)
	return func() { count(-1) }
}

// next returns a channel that is closed when the windows are to look at the stream again.
func (p *streamPacer) next() <-chan struct{} {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.bell
}

// changed rings now, or when the present pause ends.
func (p *streamPacer) changed() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.waiting {
		return
	}
	pause := min(time.Duration(p.windows)*pausePerWindow, longestPause)
	if calm := time.Now().Add(-unpacedEntries * pause); p.used.Before(calm) {
		p.used = calm
	}
	p.used = p.used.Add(pause)
	if wait := time.Until(p.used); wait > 0 {
		p.waiting = true
		time.AfterFunc(wait, p.endPause)
		return
	}
	p.ring()
}

func (p *streamPacer) endPause() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.waiting = false
	p.ring()
}

func (p *streamPacer) ring() {
	close(p.bell)
	p.bell = make(chan struct{})
}
