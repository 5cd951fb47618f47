package journal

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"sync"

	"github.com/hashicorp/raft"
)

// Journal implements Raft's log store and stable store. It behaves like raft-boltdb, and likewise
// allows gaps between entries.
type Journal struct {
	cfg   Config
	store Store
	mem   *memory

	// moveMu is held while the store is written; it is taken before writeMu.
	moveMu sync.Mutex

	writeMu sync.Mutex // guards what follows
	writer  frameWriter

	// These channels wake moveLoop, which starts its timer at somePending and cuts it short at
	// manyPending.
	somePending, manyPending chan struct{}

	// Close closes stop, and moveLoop then closes done.
	stop, done chan struct{}

	lostEnd bool // see LostEnd; set only by Open
}

// valueKeys are the keys that Raft uses in its stable store.
var valueKeys = []string{currentTermKey, voteTermKey, voteCandidateKey}

// Open opens a journal and replays into store whatever it lacks. Close the journal before the
// store.
func Open(cfg Config, store Store) (*Journal, error) {
	cfg = cfg.withDefaults()
	history, done, err := View(cfg.Dir, cfg.Owner)
	defer done()
	if err != nil {
		return nil, err
	}

	pending, err := history.Pending()
	if err != nil {
		return nil, err
	}
	lostEnd, err := history.lacksEnd(store)
	if err != nil {
		return nil, err
	}
	if _, err := pending.Apply(store); err != nil {
		return nil, err
	}

	j := &Journal{
		lostEnd:     lostEnd,
		cfg:         cfg,
		store:       store,
		mem:         newMemory(history.last().number),
		somePending: make(chan struct{}, 1),
		manyPending: make(chan struct{}, 1),
		stop:        make(chan struct{}),
		done:        make(chan struct{}),
	}
	if err := j.writer.open(cfg, history); err != nil {
		return nil, err
	}

	// The writer repeats these values at the start of each file.
	for _, key := range valueKeys {
		if v, err := store.Get([]byte(key)); err == nil && len(v) > 0 {
			j.writer.rememberValue(value{[]byte(key), v})
		}
	}

	go j.moveLoop()
	return j, nil
}

// LostEnd reports whether the journal was behind the store when it was opened. Every write goes
// through the journal, so it has then lost data, possibly more than the store contains.
func (j *Journal) LostEnd() bool { return j.lostEnd }

// Close moves everything into the store, records that it did, and closes the journal's files.
func (j *Journal) Close() error {
	close(j.stop)
	<-j.done
	err := j.move()

	j.writeMu.Lock()
	defer j.writeMu.Unlock()
	if err == nil {
		err = j.writer.writeNote()
	}
	return errors.Join(err, j.writer.close())
}

// FirstIndex returns the first index stored, or 0 if there are no entries.
func (j *Journal) FirstIndex() (uint64, error) {
	pending, _ := j.mem.ends() // read first: entries move from memory to the store
	stored, err := j.store.FirstIndex()
	if pending == 0 || stored != 0 && stored < pending {
		return stored, err
	}
	return pending, err
}

// LastIndex returns the last index stored, or 0 if there are no entries.
func (j *Journal) LastIndex() (uint64, error) {
	_, pending := j.mem.ends()
	stored, err := j.store.LastIndex()
	return max(pending, stored), err
}

// GetLog reads the entry at index into l, or returns raft.ErrLogNotFound.
func (j *Journal) GetLog(index uint64, l *raft.Log) error {
	if found := j.mem.get(index); found != nil {
		*l = *found
		return nil
	}
	return j.store.GetLog(index, l)
}

// StoreLog stores an entry.
func (j *Journal) StoreLog(l *raft.Log) error { return j.StoreLogs([]*raft.Log{l}) }

// StoreLogs stores entries. They are durable when it returns.
func (j *Journal) StoreLogs(logs []*raft.Log) error {
	for len(logs) > 0 {
		batch := j.entriesForOneFrame(logs)
		if err := j.storeFrame(batch); err != nil {
			return fmt.Errorf("store entries: %w", err)
		}
		logs = logs[len(batch):]
	}
	return nil
}

// entriesForOneFrame returns the leading entries that fit into a quarter of a file, and always at least one.
func (j *Journal) entriesForOneFrame(logs []*raft.Log) []*raft.Log {
	const entryOverhead = 64 // an upper bound on the bytes that an entry's other fields take
	room := j.cfg.Size / 4
	for i, l := range logs {
		room -= int64(len(l.Data) + len(l.Extensions) + entryOverhead)
		if room < 0 {
			return logs[:max(i, 1)]
		}
	}
	return logs
}

// storeFrame writes entries as one frame, and wakes the mover.
func (j *Journal) storeFrame(logs []*raft.Log) error {
	pendingCount := 0
	err := j.write(operation{kind: opStore, entries: logs}, j.lockAndMakeRoom, func(frame uint64) {
		pendingCount = j.mem.add(frame, logs)
	})
	if err != nil {
		return err
	}

	notify(j.somePending)
	if pendingCount >= j.cfg.Entries {
		notify(j.manyPending)
	}
	return nil
}

// write writes the frame of an operation, and then calls remember with the frame's number before
// any other frame is written.
//
// If the active file is full, the content of the other file must be in the store before that file
// is overwritten. The function makeRoom sees to that. It is called without writeMu, because moveMu
// has to be taken first.
func (j *Journal) write(o operation, makeRoom func() error, remember func(frame uint64)) error {
	j.writeMu.Lock()
	for !j.writer.mayWrite(o) {
		j.writeMu.Unlock()
		if err := makeRoom(); err != nil {
			return err
		}
		j.writeMu.Lock()
	}
	defer j.writeMu.Unlock()

	if err := j.writer.write(o); err != nil {
		return err
	}
	remember(j.writer.number)
	return nil
}

// DeleteRange deletes an inclusive range of entries from the journal and, immediately, from the
// store. Moving is blocked meanwhile, so that it cannot overtake the deletion.
func (j *Journal) DeleteRange(lowest, highest uint64) error {
	j.moveMu.Lock()
	defer j.moveMu.Unlock()

	o := operation{kind: opDelete, min: lowest, max: highest}
	err := j.write(o, j.makeRoom, func(frame uint64) { j.mem.remove(frame, lowest, highest) })
	if err == nil {
		err = j.store.DeleteRange(lowest, highest)
		if err != nil {
			j.failWrites(err) // the store must not skip a journalled deletion
		}
	}
	if err != nil {
		return fmt.Errorf("delete entries %d to %d: %w", lowest, highest, err)
	}

	j.markMovedIfIdle()
	return nil
}

// failWrites makes all further writes fail with err.
func (j *Journal) failWrites(err error) {
	j.writeMu.Lock()
	defer j.writeMu.Unlock()
	j.writer.writeErr = err
}

// Set stores a value. It is durable when Set returns.
func (j *Journal) Set(key, v []byte) error {
	key = slices.Clone(key)
	v = slices.Clone(v)

	op := operation{kind: opSet, values: []value{{key, v}}}
	err := j.write(op, j.lockAndMakeRoom, func(frame uint64) { j.mem.set(frame, key, v) })
	if err != nil {
		return fmt.Errorf("store %s: %w", key, err)
	}

	notify(j.somePending)
	return nil
}

// Get returns a value.
func (j *Journal) Get(key []byte) ([]byte, error) {
	if v, isPending := j.mem.value(key); isPending {
		return v, nil
	}
	return j.store.Get(key)
}

// SetUint64 stores a number.
func (j *Journal) SetUint64(key []byte, n uint64) error {
	return j.Set(key, binary.BigEndian.AppendUint64(nil, n))
}

// GetUint64 returns a number.
func (j *Journal) GetUint64(key []byte) (uint64, error) {
	if v, isPending := j.mem.value(key); isPending {
		return decodeTerm(v), nil
	}
	return j.store.GetUint64(key)
}
