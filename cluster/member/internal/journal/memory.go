package journal

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
	"sync"

	"github.com/hashicorp/raft"
)

// Limits on the recent entries, which are cached for followers that lag slightly. They do not apply
// to pending entries.
const (
	maxRecentEntries = 1024
	maxRecentBytes   = 4 << 20
)

// memory contains the tail of the log. Pending entries and values are in the journal's files but
// not yet in the store, so reads must find them here. Recent entries are only a cache.
type memory struct {
	mu      sync.RWMutex         // guards what follows
	pending map[uint64]*raft.Log // by index
	values  map[string][]byte    // the pending values, by key
	recent  map[uint64]*raft.Log // by index
	order   []*raft.Log          // the recent entries in order of arrival, including replaced and deleted ones
	bytes   int                  // the total size of the data in order
	through uint64               // the number of the last frame that was recorded here
}

func newMemory(through uint64) *memory {
	return &memory{
		pending: make(map[uint64]*raft.Log),
		values:  make(map[string][]byte),
		recent:  make(map[uint64]*raft.Log),
		through: through,
	}
}

// get returns the entry at index, or nil if it is not in memory.
func (m *memory) get(index uint64) *raft.Log {
	m.mu.RLock()
	defer m.mu.RUnlock()
	if l := m.pending[index]; l != nil {
		return l
	}
	return m.recent[index]
}

// add records a frame's entries, and returns the number of pending entries.
func (m *memory) add(frame uint64, logs []*raft.Log) int {
	m.mu.Lock()
	defer m.mu.Unlock()

	m.through = frame
	for _, l := range logs {
		m.pending[l.Index] = l
		m.recent[l.Index] = l
		m.order = append(m.order, l)
		m.bytes += len(l.Data)
	}

	// Evict the oldest recent entries.
	for len(m.order) > maxRecentEntries || m.bytes > maxRecentBytes {
		oldest := m.order[0]
		m.order[0] = nil
		m.order = m.order[1:]
		m.bytes = m.bytes - len(oldest.Data)
		if m.recent[oldest.Index] == oldest {
			delete(m.recent, oldest.Index)
		}
	}
	return len(m.pending)
}

// remove records a frame that deletes the entries from lowest to highest.
func (m *memory) remove(frame, lowest, highest uint64) {
	m.mu.Lock()
	defer m.mu.Unlock()

	m.through = frame
	gone := func(i uint64, _ *raft.Log) bool { return lowest <= i && i <= highest }
	maps.DeleteFunc(m.pending, gone)
	maps.DeleteFunc(m.recent, gone)
}

// set records a frame that sets a value.
func (m *memory) set(frame uint64, key, v []byte) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.through = frame
	m.values[string(key)] = v
}

// value returns a copy of the pending value for key, or false if there is none.
func (m *memory) value(key []byte) ([]byte, bool) {
	m.mu.RLock()
	defer m.mu.RUnlock()
	v, isPending := m.values[string(key)]
	return slices.Clone(v), isPending
}

// moveBatch is a set of pending entries and values that are moved to the store together.
type moveBatch struct {
	logs    []*raft.Log // in the order of their indices
	values  map[string][]byte
	through uint64 // the last frame that the batch covers
}

func (b moveBatch) empty() bool { return len(b.logs) == 0 && len(b.values) == 0 }

// pendingBatch returns everything that is waiting to be moved.
func (m *memory) pendingBatch() moveBatch {
	m.mu.RLock()
	defer m.mu.RUnlock()
	logs := slices.SortedFunc(maps.Values(m.pending), func(a, b *raft.Log) int { return cmp.Compare(a.Index, b.Index) })
	return moveBatch{logs, maps.Clone(m.values), m.through}
}

// dropMoved drops the moved entries and values, unless they have been replaced meanwhile.
func (m *memory) dropMoved(batch moveBatch) {
	m.mu.Lock()
	defer m.mu.Unlock()

	for _, log := range batch.logs {
		if m.pending[log.Index] == log {
			delete(m.pending, log.Index)
		}
	}
	for k, v := range batch.values {
		if bytes.Equal(m.values[k], v) {
			delete(m.values, k)
		}
	}
}

// ends returns the lowest and highest pending index, or zeros if no entry is pending.
func (m *memory) ends() (first, last uint64) {
	m.mu.RLock()
	defer m.mu.RUnlock()

	for i := range m.pending {
		if first == 0 || i < first {
			first = i
		}
		last = max(last, i)
	}
	return first, last
}
