package member

import "sync"

// Limits on the log kept in memory for reconnecting windows. A window that is further behind gets
// the whole state instead, so memory stays bounded.
const (
	keptEntries = 8192
	keptBytes   = 16 << 20
)

// stream is the tail of the committed log, kept for clients that follow it.
type stream struct {
	pacer *streamPacer

	mu      sync.Mutex // guards what follows
	entries []entry
	bytes   int
	floor   uint64        // every entry after this one is in entries
	last    uint64        // the newest entry
	bell    chan struct{} // closed at the next change
}

type entry struct {
	index uint64
	data  []byte
}

func newStream() *stream { return &stream{pacer: newStreamPacer(), bell: make(chan struct{})} }

// append adds a committed entry and wakes the followers.
func (s *stream) append(index uint64, data []byte) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.entries = append(s.entries, entry{index, data})
	s.bytes += len(data)
	s.last = index
	for len(s.entries) > keptEntries || s.bytes > keptBytes {
		s.bytes -= len(s.entries[0].data)
		s.floor = s.entries[0].index
		s.entries[0] = entry{}
		s.entries = s.entries[1:]
	}
	s.ring()
}

// reset drops all entries after the state has jumped to index.
func (s *stream) reset(index uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.entries, s.bytes, s.floor, s.last = nil, 0, index, index
	s.ring()
}

func (s *stream) ring() {
	close(s.bell)
	s.bell = make(chan struct{})
	s.pacer.changed()
}

// changed returns a channel that is closed at the next change.
func (s *stream) changed() <-chan struct{} {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.bell
}

// after returns up to most entries after index, and a channel that is closed soon after the next change.
// known is false if index precedes the retained entries; the follower then needs the whole state.
func (s *stream) after(index uint64, most int) (entries []entry, known bool, bell <-chan struct{}) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if index < s.floor {
		return nil, false, s.pacer.next()
	}
	lo, hi := 0, len(s.entries)
	for lo < hi {
		if mid := (lo + hi) / 2; s.entries[mid].index <= index {
			lo = mid + 1
		} else {
			hi = mid
		}
	}
	end := min(lo+most, len(s.entries))
	return s.entries[lo:end:end], true, s.pacer.next()
}

// near reports whether a copy of the state at index can be brought up to date with no more than
// most entries.
func (s *stream) near(index uint64, most int) bool {
	entries, known, _ := s.after(index, most+1)
	return known && len(entries) <= most
}
