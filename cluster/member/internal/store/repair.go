package store

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/hashicorp/raft"

	"okienko/cluster/member/internal/fault"
	"okienko/cluster/member/internal/journal"
	"okienko/internal/sys/durable"
)

// A member checks its store before it opens it, and tries to repair any damage from the journal and
// the snapshots. A damaged bbolt file can crash the process that reads it, so each operation runs
// in a child process, which calls [RunOp].

// The operations on a store.
const (
	OpCheck   = "check-store"   // read everything, change nothing
	OpScan    = "scan-store"    // check, but leave decoding the snapshot to the caller
	OpRepair  = "mend-store"    // repair from the journal and snapshots
	OpRebuild = "rebuild-store" // rebuild the log store from the journal, without reading the old one
)

// RunOp runs one of the store operations on dir.
func RunOp(op, dir string) error {
	switch op {
	case OpCheck:
		return checkStore(dir, true)
	case OpScan:
		return checkStore(dir, false)
	case OpRepair:
		return repairStore(dir)
	case OpRebuild:
		return rebuildStore(dir)
	}
	return fmt.Errorf("%q is nothing that can be done to a store", op)
}

// Repair checks the store in dir and, if needed, repairs it. It calls run for each operation, such
// as [OpCheck].
//
// The result damage is the problem that was found, and err is the problem that remains, so a
// successful repair returns only damage. If err is a Fault, the store could not be examined, and
// may well be intact.
func Repair(dir string, run func(op string) error) (damage, err error) {
	if err := FinishSwitch(dir); err != nil {
		return nil, nil // Open retries and reports the error
	}

	// Look for damage.
	marked := errors.Join(checkNotMarkedDamaged(dir), CheckIncarnation(dir))
	damage = marked
	if damage == nil {
		damage = run(OpCheck)
	}
	if damage == nil || !isOurs(dir) {
		return nil, nil // Open refuses a folder that is not ours
	}
	if f := fault.NotDamage(dir, damage); f != nil {
		return nil, f
	}
	if marked != nil {
		return damage, damage // the state is wrong, not the files, so no local repair helps
	}

	// Try each kind of repair until the store passes the check.
	for _, op := range []string{OpRepair, OpRebuild} {
		err = run(op)
		if err == nil {
			err = run(OpCheck)
		}
		if err == nil {
			return damage, nil
		}
		if f := fault.NotDamage(dir, err); f != nil {
			return damage, f
		}
	}
	return damage, damage
}

// isOurs reports whether a folder has this version's format and no foreign journal.
func isOurs(dir string) bool {
	l, err := readLabel(dir)
	if err != nil || l.Format != storeFormat {
		return false
	}
	_, err = journal.Read(dir, l.owner())
	return !errors.Is(err, journal.ErrForeign)
}

// repairStore repairs a store in place: it quarantines unreadable snapshots, replays entries and
// values from the journal, and drops unreadable entries that a snapshot covers.
func repairStore(dir string) error {
	l, err := readLabel(dir)
	if err != nil {
		return err
	}
	covered, err := quarantineBadSnapshots(dir)
	if err != nil {
		return err
	}
	history, err := readJournal(dir, l)
	if err != nil {
		return err
	}

	// Only a rebuild cures damaged pages. Other errors need not stop the repair, which also fills a
	// file that is missing or empty.
	path := filepath.Join(dir, logFile)
	if scan, err := openScan(path); err == nil {
		scan.Close()
	} else if errors.Is(err, errBadPages) {
		return fmt.Errorf("%s: %w", logFile, err)
	}

	logs, err := openBolt(path, false)
	if err != nil {
		return err
	}
	_, err = history.Apply(logs)
	if err == nil {
		err = dropUnreadable(logs, covered)
	}
	return errors.Join(err, logs.Close())
}

// readJournal returns all changes in the journal.
func readJournal(dir string, l label) (journal.Changes, error) {
	if !l.Journal {
		return journal.Changes{}, nil
	}
	h, err := journal.Read(dir, l.owner())
	if err != nil {
		return journal.Changes{}, err
	}
	return h.All()
}

// quarantineBadSnapshots moves unreadable snapshots away, and returns the last index that the
// others cover. The check after the repair decides whether they are enough.
func quarantineBadSnapshots(dir string) (covered uint64, err error) {
	ids, err := snapshotIDs(dir)
	if err != nil {
		return 0, err
	}

	for _, id := range ids {
		index, err := checkSnapshot(dir, id)
		if err != nil {
			if _, err := moveToDatedFolder(dir, damagedPrefix, time.Now(), filepath.Join("snapshots", id)); err != nil {
				return 0, err
			}
		}
		covered = max(covered, index)
	}
	return covered, nil
}

// dropUnreadable deletes entries up to the last unreadable one that a snapshot covers. They were
// kept only for lagging members, which will get a snapshot instead.
func dropUnreadable(logs checksumStore, covered uint64) error {
	first, err := logs.FirstIndex()
	if err != nil {
		return err
	}
	last, err := logs.LastIndex()
	if err != nil {
		return err
	}

	lastBad := uint64(0)
	for i := first; i <= min(last, covered); i++ {
		var l raft.Log
		if err := logs.GetLog(i, &l); err != nil && !errors.Is(err, raft.ErrLogNotFound) {
			lastBad = i
		}
	}

	if lastBad == 0 {
		return nil
	}
	return logs.DeleteRange(first, lastBad)
}

// rebuildStore rebuilds the log store from the journal, if that reaches back to a snapshot or to
// the first entry. The old store is quarantined unread.
func rebuildStore(dir string) error {
	l, err := readLabel(dir)
	if err != nil {
		return err
	}
	covered, err := quarantineBadSnapshots(dir)
	if err != nil {
		return err
	}
	history, err := readJournal(dir, l)
	if err != nil {
		return err
	}
	if err := checkJournalSuffices(history, covered); err != nil {
		return err
	}

	newPath := filepath.Join(dir, logFile+".new")
	if err := os.RemoveAll(newPath); err != nil {
		return err
	}
	logs, err := openBolt(newPath, false)
	if err != nil {
		return err
	}
	_, err = history.Apply(logs)
	if err := errors.Join(err, logs.Close()); err != nil {
		return err
	}

	// The new store is complete, so swap it in.
	if _, err := moveToDatedFolder(dir, damagedPrefix, time.Now(), logFile); err != nil {
		return err
	}
	return durable.Rename(newPath, filepath.Join(dir, logFile))
}

// checkJournalSuffices returns an error unless the journal contains the current term and every
// entry after the snapshot.
func checkJournalSuffices(history journal.Changes, covered uint64) error {
	first, last := history.Ends()
	if first == 0 || first > covered+1 {
		return fmt.Errorf("the journal begins with entry %d, and the snapshot ends with %d", first, covered)
	}
	for i := max(first, covered+1); i <= last; i++ {
		if history.Entries[i] == nil {
			return fmt.Errorf("the journal does not hold entry %d", i)
		}
	}

	if history.Values[termKey] == nil {
		return errors.New("the journal does not hold the present term")
	}
	return nil
}
