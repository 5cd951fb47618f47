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
	newest  *raft.Log   // newest entry stored, even if deleted later
}

func newChanges() Changes {
	return Changes{Entries: make(map[uint64]*raft.Log), Values: make(map[string][]byte)}
}

// add adds a later operation.
func (c *Changes) add(o operation) {
	for _, l := range o.entries {
		c.Entries[l.Index] = l
		if c.newest == nil || isLater(l, c.newest) {
			c.newest = l
		}
	}
	for _, v := range o.values {
		c.Values[string(v.key)] = v.value
	}
	if o.kind == opDelete {
		maps.DeleteFunc(c.Entries, func(i uint64, _ *raft.Log) bool { return o.min <= i && i <= o.max })
		c.deleted = append(c.deleted, o)
	}
}

// Ends returns the lowest and highest index of the entries, or zeros.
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

// Deletes reports whether an entry was deleted, even if it was stored again.
func (c Changes) Deletes(index uint64) bool {
	return slices.ContainsFunc(c.deleted, func(o operation) bool { return o.min <= index && index <= o.max })
}

// Behind reports whether the store's last entry is newer than everything in the journal. The
// journal's last frame is then unreadable, but the store has it and all earlier ones. Replaying
// would undo the lost frame.
func (c Changes) Behind(s Store) bool {
	var l raft.Log
	last, err := s.LastIndex()
	if err != nil || last == 0 || c.newest == nil {
		return false
	}
	if err := s.GetLog(last, &l); err != nil {
		return false
	}
	return isLater(&l, c.newest)
}

// isLater reports whether a follows b, by term and then index.
func isLater(a, b *raft.Log) bool { return a.Term > b.Term || a.Term == b.Term && a.Index > b.Index }

// voteKey holds the term of the last vote, which also dates the stored candidate.
const voteKey = "LastVoteTerm"

// lacks reports whether the store's value for key is missing or outdated. Terms must never
// decrease: a member that forgot its vote could vote twice.
func (c Changes) lacks(s Store, key string) bool {
	has, err := s.Get([]byte(key))
	if err != nil || bytes.Equal(has, c.Values[key]) {
		return err != nil
	}
	if key == "LastVoteCand" && c.Values[voteKey] != nil {
		key = voteKey
		has, _ = s.Get([]byte(key))
	}
	return key == "LastVoteCand" || decodeTerm(has) <= decodeTerm(c.Values[key])
}

// decodeTerm reads a term as raft stores it.
func decodeTerm(b []byte) uint64 {
	if len(b) != 8 {
		return 0
	}
	return binary.BigEndian.Uint64(b)
}

// delete deletes a range if the store holds an entry in it that should not be there.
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
		var l raft.Log
		err := s.GetLog(i, &l)
		if errors.Is(err, raft.ErrLogNotFound) || err == nil && c.Entries[i] != nil && sameEntry(&l, c.Entries[i]) {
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
