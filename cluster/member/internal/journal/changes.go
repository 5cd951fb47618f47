package journal

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/hashicorp/raft"
)

// This file replays the journal into the store. The store may already have any part of the
// journal's content, so each step first compares and writes only what is missing.

// Store is the store behind a journal.
type Store interface {
	raft.LogStore
	raft.StableStore
}

// Changes is the net effect of a sequence of operations. Applying it is idempotent, even to a
// store that already has part of it.
type Changes struct {
	Entries map[uint64]*raft.Log
	Values  map[string][]byte
	deleted []operation // the deletions, in order
	newest  *raft.Log   // the newest entry that was stored, even if it was deleted later
}

func newChanges() Changes {
	return Changes{Entries: make(map[uint64]*raft.Log), Values: make(map[string][]byte)}
}

// add merges an operation that follows all those added before.
func (c *Changes) add(op operation) {
	for _, entry := range op.entries {
		c.Entries[entry.Index] = entry
		if c.newest == nil || isLater(entry, c.newest) {
			c.newest = entry
		}
	}

	for _, v := range op.values {
		c.Values[string(v.key)] = v.value
	}

	if op.kind == opDelete {
		maps.DeleteFunc(c.Entries, func(i uint64, _ *raft.Log) bool { return op.min <= i && i <= op.max })
		c.deleted = append(c.deleted, op)
	}
}

// Ends returns the lowest and highest index of the entries, or zeros if there are none.
func (c Changes) Ends() (first, last uint64) {
	for i := range c.Entries {
		last = max(last, i)
		if first == 0 || i < first {
			first = i
		}
	}
	return first, last
}

// maxMoveEntries limits the entries in one store transaction.
const maxMoveEntries = 2000

// Apply brings a store up to date and returns how many entries and values it lacked. Deletions are
// applied first; entries stored after them are then rewritten.
func (c Changes) Apply(s Store) (lacked int, err error) {
	lacked, err = c.applyEntries(s)
	if err != nil {
		return lacked, err
	}

	for _, key := range slices.Sorted(maps.Keys(c.Values)) {
		if !c.lacks(s, key) {
			continue
		}
		if err := s.Set([]byte(key), c.Values[key]); err != nil {
			return lacked, fmt.Errorf("bring a value into the store: %w", err)
		}
		lacked++
	}
	return lacked, nil
}

// applyEntries applies the deletions and stores the missing entries. It does nothing if the store
// is ahead of the journal.
func (c Changes) applyEntries(s Store) (lacked int, err error) {
	if c.Behind(s) {
		return 0, nil
	}

	for _, o := range c.deleted {
		if err := c.delete(s, o); err != nil {
			return 0, fmt.Errorf("bring a deletion into the store: %w", err)
		}
	}

	lacking := c.lacking(s)
	for batch := range slices.Chunk(lacking, maxMoveEntries) {
		if err := s.StoreLogs(batch); err != nil {
			return 0, fmt.Errorf("bring entries into the store: %w", err)
		}
	}
	return len(lacking), nil
}

// Lacking returns how many entries and values are missing or different in a store. It writes
// nothing.
func (c Changes) Lacking(s Store) int {
	n := len(c.lacking(s))
	for key := range c.Values {
		if c.lacks(s, key) {
			n++
		}
	}
	return n
}

// Deletes reports whether the changes delete the entry at index, even if they store it again later.
func (c Changes) Deletes(index uint64) bool {
	return slices.ContainsFunc(c.deleted, func(o operation) bool { return o.min <= index && index <= o.max })
}

// Behind reports whether the store's last entry is newer than everything in the journal. That
// happens if the journal's last frame is unreadable, but the store has its content and that of all
// earlier frames. Replaying the journal would then undo the lost frame.
func (c Changes) Behind(s Store) bool {
	lastIndex, err := s.LastIndex()
	if err != nil || lastIndex == 0 || c.newest == nil {
		return false
	}

	var last raft.Log
	if err := s.GetLog(lastIndex, &last); err != nil {
		return false
	}
	return isLater(&last, c.newest)
}

// isLater reports whether a follows b, by term and then index.
func isLater(a, b *raft.Log) bool { return a.Term > b.Term || a.Term == b.Term && a.Index > b.Index }

// The keys that raft uses in its stable store.
const (
	currentTermKey   = "CurrentTerm"
	voteTermKey      = "LastVoteTerm"
	voteCandidateKey = "LastVoteCand"
)

// lacks reports whether the store's value for key is missing or outdated. A value from a later term
// is not outdated. Terms must never decrease, since a member that forgot its vote could vote twice.
func (c Changes) lacks(s Store, key string) bool {
	stored, err := s.Get([]byte(key))
	if err != nil {
		return true
	}
	if bytes.Equal(stored, c.Values[key]) {
		return false
	}
	if key != voteCandidateKey {
		return decodeTerm(stored) <= decodeTerm(c.Values[key])
	}

	// A candidate is as old as the term of the vote.
	if c.Values[voteTermKey] == nil {
		return true
	}
	storedTerm, _ := s.Get([]byte(voteTermKey))
	return decodeTerm(storedTerm) <= decodeTerm(c.Values[voteTermKey])
}

// decodeTerm decodes a term as raft stores it. It returns zero for a value of the wrong length.
func decodeTerm(b []byte) uint64 {
	if len(b) != 8 {
		return 0
	}
	return binary.BigEndian.Uint64(b)
}

// delete applies a deletion to the store, unless every entry that the store has in that range is
// one that the changes store again afterwards.
func (c Changes) delete(s Store, o operation) error {
	first, err := s.FirstIndex()
	if err != nil {
		return err
	}
	last, err := s.LastIndex()
	if err != nil {
		return err
	}

	for i := max(o.min, first); i <= min(o.max, last) && i > 0; i++ {
		var stored raft.Log
		err := s.GetLog(i, &stored)
		isWanted := err == nil && c.Entries[i] != nil && sameEntry(&stored, c.Entries[i])
		if isWanted || errors.Is(err, raft.ErrLogNotFound) {
			continue
		}
		return s.DeleteRange(o.min, o.max)
	}
	return nil
}

// lacking returns the entries that are missing or different in a store, in index order.
func (c Changes) lacking(s Store) []*raft.Log {
	var lacking []*raft.Log
	for _, i := range slices.Sorted(maps.Keys(c.Entries)) {
		var l raft.Log
		if err := s.GetLog(i, &l); err != nil || !sameEntry(&l, c.Entries[i]) {
			lacking = append(lacking, c.Entries[i])
		}
	}
	return lacking
}

// sameEntry reports whether two entries are equal, ignoring their informational timestamps.
func sameEntry(a, b *raft.Log) bool {
	return a.Index == b.Index && a.Term == b.Term && a.Type == b.Type &&
		bytes.Equal(a.Data, b.Data) && bytes.Equal(a.Extensions, b.Extensions)
}
