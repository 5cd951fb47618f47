package journal

import (
	"maps"
	"slices"
	"time"
)

// The mover is the goroutine that copies pending entries and values from memory to the store, many
// in one transaction. Once a file's content has been moved, the file can be overwritten.

// notify wakes the mover without blocking.
func notify(c chan struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

// moveLoop moves entries into the store until the journal is closed, sleeping while none are
// pending. If the store fails, it calls Config.Failed and returns; entries stay safe in the
// journal as long as it has space.
func (j *Journal) moveLoop() {
	defer close(j.done)
	for {
		select {
		case <-j.stop:
			return
		case <-j.somePending:
		}

		// Wait for more entries to share the transaction.
		pause := time.NewTimer(j.cfg.Wait)
		select {
		case <-j.stop:
		case <-j.manyPending:
		case <-pause.C:
		}
		pause.Stop()

		if err := j.move(); err != nil {
			j.cfg.Failed(err)
			return
		}
	}
}

// move writes everything pending to the store.
func (j *Journal) move() error {
	j.moveMu.Lock()
	defer j.moveMu.Unlock()
	return j.moveAll()
}

// makeRoom ensures that the other file can be overwritten. The caller holds moveMu.
func (j *Journal) makeRoom() error {
	if err := j.moveAll(); err != nil {
		return err
	}

	// The other file is free once a frame on disk says that the store safely has all its content.
	// The note at the end of this function is that frame.
	j.writeMu.Lock()
	defer j.writeMu.Unlock()
	if j.writer.otherIsFree() {
		return nil
	}

	// If the other file was moved by the store's last transaction, which a power cut could still
	// undo, one more transaction makes it safe. This happens only if very much is being written.
	otherFile := 1 - j.writer.active
	if j.writer.last[otherFile] > j.writer.movedBefore {
		if err := j.store.Set([]byte(touchKey), []byte{1}); err != nil {
			j.writer.writeErr = err
			return err
		}
		j.writer.movedBefore = j.writer.moved
	}

	return j.writer.writeNote()
}

// lockAndMakeRoom is makeRoom for callers that do not hold moveMu.
func (j *Journal) lockAndMakeRoom() error {
	j.moveMu.Lock()
	defer j.moveMu.Unlock()
	return j.makeRoom()
}

// touchKey is a dummy key, written to force a store transaction.
const touchKey = "Journal"

// moveAll is move for callers that hold moveMu.
func (j *Journal) moveAll() error {
	batch := j.mem.pendingBatch()
	if len(batch.logs) > 0 {
		if err := j.store.StoreLogs(batch.logs); err != nil {
			return err
		}
	}
	for _, key := range slices.Sorted(maps.Keys(batch.values)) {
		if err := j.store.Set([]byte(key), batch.values[key]); err != nil {
			return err
		}
	}

	j.mem.dropMoved(batch)
	j.writeMu.Lock()
	defer j.writeMu.Unlock()
	j.writer.markMoved(batch.through)
	return nil
}

// markMovedIfIdle records that the store is up to date, if nothing is pending. The caller holds
// moveMu.
func (j *Journal) markMovedIfIdle() {
	batch := j.mem.pendingBatch()
	if !batch.empty() {
		return
	}

	j.writeMu.Lock()
	defer j.writeMu.Unlock()
	j.writer.markMoved(batch.through)
}
