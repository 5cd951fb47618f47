package store

import (
	"errors"

	"github.com/hashicorp/raft"

	"okienko/cluster/member/internal/journal"
	"okienko/cluster/member/internal/logpos"
)

// guardedStore is the top layer of the log store. It reports errors to onError, so that a person
// learns of them: Raft itself retries a full disk endlessly, and crashes on an unreadable entry. It
// also records in acks how far the log and the term have got.
type guardedStore struct {
	journal.Store
	onError     func(error)
	beforeStore func([]*raft.Log) // lets tests stall the disk
	acks        *ackRecorder
}

// GetLog reads one entry.
func (g *guardedStore) GetLog(index uint64, l *raft.Log) error {
	err := g.Store.GetLog(index, l)
	if errors.Is(err, raft.ErrLogNotFound) {
		return err // not damage: raft asks beyond both ends
	}
	return g.reportError(err)
}

// StoreLog stores one entry.
func (g *guardedStore) StoreLog(l *raft.Log) error { return g.StoreLogs([]*raft.Log{l}) }

// StoreLogs stores entries. They are durable when it returns.
func (g *guardedStore) StoreLogs(logs []*raft.Log) error {
	if g.beforeStore != nil {
		g.beforeStore(logs)
	}

	err := g.reportError(g.Store.StoreLogs(logs))
	if err == nil && len(logs) > 0 {
		g.acks.noteStored(logs[len(logs)-1])
	}
	return err
}

// DeleteRange deletes entries, both ends included.
func (g *guardedStore) DeleteRange(lowest, highest uint64) error {
	// Deleting the last entry means that the leader is having the log truncated.
	if last, err := g.LastIndex(); err == nil && lowest > 0 && highest >= last {
		var before raft.Log // zero if only a snapshot, or nothing, precedes it
		_ = g.Store.GetLog(lowest-1, &before)
		g.acks.beforeTruncate(logpos.At(before.Term, before.Index))
	}

	return g.reportError(g.Store.DeleteRange(lowest, highest))
}

// Set stores a value such as the present vote.
func (g *guardedStore) Set(key, value []byte) error { return g.reportError(g.Store.Set(key, value)) }

// SetUint64 stores a number such as the present term.
func (g *guardedStore) SetUint64(key []byte, value uint64) error {
	err := g.reportError(g.Store.SetUint64(key, value))
	if err == nil && string(key) == termKey {
		g.acks.noteStoredTerm(value)
	}
	return err
}

func (g *guardedStore) reportError(err error) error {
	if err != nil {
		g.onError(err)
	}
	return err
}
