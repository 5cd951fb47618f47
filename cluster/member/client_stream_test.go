package member

import (
	"sync"
	"testing"

	"okienko/test/kit/virtual"
)

func TestTheStreamKeepsTheEndOfTheLog(t *testing.T) {
	s := newStream()
	for i := uint64(1); i <= maxStreamEntries+10; i++ {
		s.append(streamEntry{index: 2 * i, data: []byte{1}}) // the gaps are raft's own entries
	}
	if len(s.entries) != maxStreamEntries {
		t.Fatalf("%d entries are kept, want %d", len(s.entries), maxStreamEntries)
	}
	if _, known, _ := s.after(19, 5); known {
		t.Error("the stream knows an index before its oldest entry, want unknown")
	}
	got, known, _ := s.after(20, 5)
	if !known || len(got) != 5 || got[0].index != 22 {
		t.Errorf("after 20: %v %v", got, known)
	}
	got, _, _ = s.after(23, 1)
	if got[0].index != 24 {
		t.Errorf("after 23 comes %d, want 24", got[0].index)
	}
	got, known, bell := s.after(1<<40, 5)
	if !known || len(got) != 0 {
		t.Error("a reader that is ahead is unknown or gets entries, want known and none")
	}
	s.reset(90000, 0)
	<-bell
	if _, known, _ := s.after(89999, 5); known {
		t.Error("the stream knows an index from before the jump, want unknown")
	}
}

func TestTheStreamIsBounded(t *testing.T) {
	s := newStream()
	big := make([]byte, maxStreamBytes/4)
	for i := uint64(1); i <= 100; i++ {
		s.append(streamEntry{index: i, data: big})
		if s.bytes > maxStreamBytes || len(s.entries) > 4 {
			t.Fatalf("%d entries with %d bytes; want at most %d and at most 4", len(s.entries), s.bytes, maxStreamBytes)
		}
	}
	s.append(streamEntry{index: 101, data: make([]byte, maxStreamBytes+1)})
	if s.bytes != 0 || s.floor.index != 101 {
		t.Errorf("one that is too large: %d bytes, from %d; want 0 and 101", s.bytes, s.floor.index)
	}
}

// Windows that start together share one copy of the state.
func TestOneCopyForMany(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		m := newFSM(nil, nil)
		m.index = 5
		m.stream.reset(5, 0)
		var all sync.WaitGroup
		first := make([]*byte, 57)
		for i := range first {
			all.Go(func() {
				_, state, err := m.copyState(0)
				if err != nil {
					t.Error(err)
				}
				first[i] = &state[0]
			})
		}
		all.Wait()
		for _, p := range first {
			if p != first[0] {
				t.Fatal("it was encoded more than once")
			}
		}
		for i := uint64(6); i <= 6+maxCopyLag; i++ {
			m.index = i
			m.stream.append(streamEntry{index: i, data: []byte{1}})
		}
		if at, _, _ := m.copyState(0); at != 6+maxCopyLag {
			t.Errorf("a copy of %d is too old for %d, want %d", at, m.index, 6+maxCopyLag)
		}
		m.stream.reset(100000, 0)
		m.index = 100000
		if at, _, _ := m.copyState(0); at != 100000 {
			t.Error("a copy from before a jump was used")
		}
	})
}
