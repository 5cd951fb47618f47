package store

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/hashicorp/raft"
	bolterrors "go.etcd.io/bbolt/errors"

	"okienko/cluster"
	"okienko/cluster/member/internal/journal"
)

// This file checks a data folder without changing it. The log is checked as it will be after the
// journal has been replayed. Throughout, "covered" is the last index that the newest snapshot
// covers.

// checkStore verifies a whole data folder. If restore is false, it verifies the snapshots'
// checksums but decodes none.
func checkStore(dir string, restore bool) error {
	l, err := readLabel(dir)
	if _, statErr := os.Stat(filepath.Join(dir, logFile)); statErr != nil && !l.Journal {
		return nil // a new folder, or one that Open refuses
	}
	if err != nil || l.Format != storeFormat {
		return err // leave a newer format to the newer version
	}

	logs, err := openScan(filepath.Join(dir, logFile))
	switch {
	case errors.Is(err, bolterrors.ErrTimeout):
		return nil // in use: the next Open reports it
	case errors.Is(err, errNeverWritten) && isNew(dir, l):
		return nil
	case err != nil:
		return fmt.Errorf("%s: %w", logFile, err)
	}
	defer logs.Close()

	if !l.Journal {
		return checkContent(dir, logs, journal.History{}, restore)
	}
	h, done, err := journal.View(dir, l.owner())
	defer done()
	if err != nil {
		return err
	}
	return checkContent(dir, logs, h, restore)
}

// checkContent verifies the snapshots and entries of a folder whose bbolt pages are sound.
func checkContent(dir string, logs journal.Store, h journal.History, restore bool) error {
	history, err := h.All()
	if err != nil {
		return err
	}
	pending, err := h.Pending()
	if err != nil {
		return err
	}

	covered, err := checkSnapshots(dir, restore)
	if err != nil {
		return err
	}

	view := &overlay{Store: logs, pending: pending}
	if err := checkHistory(view, history); err != nil {
		return err
	}

	// A missing end is not damage. Open detects it, and the member catches up.
	err = checkCommit(dir, view, covered)
	if errors.Is(err, errEndMissing) {
		err = nil
	}
	return errors.Join(checkEntries(view, covered), err)
}

// errNeverWritten means that the log file was created but never written. A process that exits right
// after starting leaves only such a file.
var errNeverWritten = errors.New("nothing was ever written into it")

// isNew reports whether a folder has never contained a journal entry, a snapshot or a commit.
func isNew(dir string, l label) bool {
	h, err := journal.Read(dir, l.owner())
	if l.Journal && (err != nil || !h.Empty()) {
		return false
	}
	ids, err := snapshotIDs(dir)
	committed, _ := readCommit(dir)
	return err == nil && len(ids) == 0 && committed == commit{}
}

// overlay presents the log as it will be once the journal has been replayed.
type overlay struct {
	journal.Store
	pending  journal.Changes
	verified map[uint64]*raft.Log // entries that have already been read and match the journal
}

// GetLog reads an entry. Its data is valid until the next call.
func (o *overlay) GetLog(index uint64, l *raft.Log) error {
	if found := cmp.Or(o.pending.Entries[index], o.verified[index]); found != nil {
		*l = *found
		return nil
	}
	if o.pending.Deletes(index) {
		return raft.ErrLogNotFound
	}
	return o.Store.GetLog(index, l)
}

// Get reads a value.
func (o *overlay) Get(key []byte) ([]byte, error) {
	if v := o.pending.Values[string(key)]; v != nil {
		return v, nil
	}
	return o.Store.Get(key)
}

// ends returns the first and last index of the combined log.
func (o *overlay) ends() (first, last uint64, err error) {
	first, err = o.FirstIndex()
	if err == nil {
		last, err = o.LastIndex()
	}

	for i := range o.pending.Entries {
		last = max(last, i)
		if first == 0 || i < first {
			first = i
		}
	}

	// Skip the entries at both ends that the journal will delete.
	isDeleted := func(i uint64) bool { return o.pending.Deletes(i) && o.pending.Entries[i] == nil }
	for first <= last && isDeleted(first) {
		first++
	}
	for last >= first && isDeleted(last) {
		last--
	}
	return first, last, err
}

// checkHistory compares the log's tail with the journal's copy of it. If the journal is behind the
// store, it removes the pending changes from o instead.
func checkHistory(o *overlay, history journal.Changes) error {
	if history.Behind(o.Store) {
		o.pending = journal.Changes{} // as Open does
		return nil
	}

	if n := history.Lacking(o); n > 0 {
		return fmt.Errorf("%d entries or values are not as the journal has them", n)
	}
	o.verified = history.Entries
	return nil
}

// checkEntries verifies every entry. Gaps are allowed in the range that a snapshot covers: they
// arise when a member that was away receives a snapshot.
func checkEntries(o *overlay, covered uint64) error {
	first, last, err := o.ends()
	if err != nil || last == 0 || first > last {
		return err
	}
	if first > covered+1 {
		return fmt.Errorf("the entries before %d are missing", first)
	}

	term := uint64(0)
	for i := first; i <= last; i++ {
		var entry raft.Log
		err := o.GetLog(i, &entry)
		if errors.Is(err, raft.ErrLogNotFound) && i <= covered {
			continue
		}
		if err == nil {
			err = checkEntry(&entry, i, term, covered)
		}
		if err != nil {
			return fmt.Errorf("entry %d: %w", i, err)
		}
		term = entry.Term
	}
	return nil
}

// checkEntry checks an entry whose checksum is right. The argument term is the term of the previous
// entry. The commands are decoded only if this member will apply them, that is, if no snapshot
// covers them.
func checkEntry(entry *raft.Log, index, term, covered uint64) error {
	if entry.Index != index {
		return fmt.Errorf("it calls itself %d", entry.Index)
	}
	if entry.Term < term {
		return fmt.Errorf("it is of term %d, after term %d", entry.Term, term)
	}

	if entry.Type != raft.LogCommand || index <= covered {
		return nil
	}
	_, err := cluster.DecodeBatch(entry.Data)
	return err
}

// checkCommit verifies that the log contains the entry that the commit file names.
func checkCommit(dir string, logs raft.LogStore, covered uint64) error {
	c, err := readCommit(dir)
	if err != nil {
		return err
	}
	return c.check(logs, covered)
}
