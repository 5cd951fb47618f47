package store

import (
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
	"go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"

	"okienko/cluster/member/internal/fault"
	"okienko/cluster/member/internal/journal"
	"okienko/internal/status/feed"
	"okienko/internal/sys/lock"
)

// minSpace is the free disk space required to start: enough for the store to grow while somebody
// cleans up.
const minSpace = 16 << 20

// logFile is the bbolt file that contains the log.
const logFile = "log.db"

// HasLog reports whether dir contains a log store.
func HasLog(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, logFile))
	return err == nil
}

// Config configures a Store.
type Config struct {
	ID          string // the member that owns the folder
	Dir         string
	JournalSize int64      // the size of each of the journal's two files; zero means the default
	Preloaded   *Preloaded // the result of RepairAndLoad; may be nil
	FreeSpace   func(dir string) (bytes uint64, err error)
	Log         *slog.Logger
	BeforeStore func([]*raft.Log) // lets tests stall the disk
}

// Store is a member's open data folder.
type Store struct {
	dir          string
	logs         *guardedStore
	snapshots    *snapshots
	preloaded    *Preloaded  // may be nil
	awaitsRefill bool        // see AwaitsRefill
	closers      []io.Closer // in the order of closing
	folder       io.Closer   // the folder lock
}

// Logs returns the store of the log entries and of raft's term and vote.
func (s *Store) Logs() journal.Store { return s.logs }

// Snapshots returns the snapshots.
func (s *Store) Snapshots() raft.SnapshotStore { return s.snapshots }

// AwaitsRefill reports whether the store replaces a lost one, so that its member must not bootstrap
// a new office.
func (s *Store) AwaitsRefill() bool { return s.awaitsRefill }

// Close closes the files and unlocks the folder.
func (s *Store) Close() {
	s.CloseFiles()
	s.folder.Close()
}

// CloseFiles closes everything but the folder lock.
func (s *Store) CloseFiles() {
	for _, c := range s.closers {
		c.Close() // error ignored: the next start reads what is on disk
	}
	s.closers = nil
}

// Open opens a data folder, initialising it if it is empty or missing. It returns a distinct
// Fault for a folder that is from a newer version, another member's, in use, damaged, or on a full
// disk. Later store errors are passed to failed.
func Open(cfg Config, failed func(error)) (*Store, error) {
	if err := os.MkdirAll(cfg.Dir, 0o700); err != nil {
		return nil, fault.Storage(cfg.Dir, err)
	}
	if free, err := cfg.FreeSpace(cfg.Dir); err == nil && free < minSpace {
		return nil, fault.Storage(cfg.Dir, fmt.Errorf("%w: %d MB", fault.ErrNoSpace, free>>20))
	}

	// Check that this member may use the folder.
	if err := FinishSwitch(cfg.Dir); err != nil {
		return nil, err
	}
	if err := checkNotQuarantined(cfg); err != nil {
		return nil, err
	}
	l, err := readOrCreateLabel(cfg)
	if err != nil {
		return nil, err
	}
	if err := checkNotMarkedDamaged(cfg.Dir); err != nil {
		return nil, fault.Storage(cfg.Dir, err)
	}
	if err := CheckIncarnation(cfg.Dir); err != nil {
		return nil, fault.Superseded(cfg.Dir, err)
	}

	// Lock the folder and open its files.
	folder, err := Lock(cfg.Dir)
	if err != nil {
		return nil, err
	}
	bolt, err := openBolt(filepath.Join(cfg.Dir, logFile), false)
	if err != nil {
		folder.Close()
	}
	if errors.Is(err, bolterrors.ErrTimeout) {
		return nil, inUseFault(cfg.Dir, err)
	}
	if err != nil {
		return nil, fault.Storage(cfg.Dir, err)
	}

	s := &Store{
		dir:          cfg.Dir,
		logs:         &guardedStore{Store: bolt, onError: failed, beforeStore: cfg.BeforeStore},
		awaitsRefill: l.Waits,
		closers:      []io.Closer{bolt},
		folder:       folder,
		preloaded:    cfg.Preloaded,
	}
	journalLostEnd, err := s.openJournalAndSnapshots(cfg, l)
	if err == nil {
		err = s.findLosses(cfg, l, journalLostEnd)
	}
	if err != nil {
		s.Close()
		return nil, err
	}
	return s, nil
}

func inUseFault(dir string, err error) *fault.Fault {
	return fault.New(feed.InUse, dir, err,
		"Another program uses this data folder, most likely another member. Stop it, or use another folder.")
}

// folderLock is the lock file of a data folder. folderLockTimeout is how long to wait for it, in case a
// member is about to exit.
const (
	folderLock        = "folder.lock"
	folderLockTimeout = time.Second
)

// Lock locks a data folder against other programs.
func Lock(dir string) (io.Closer, error) {
	for began := time.Now(); ; time.Sleep(folderLockTimeout / 20) {
		held, err := lock.File(filepath.Join(dir, folderLock))
		switch {
		case err == nil:
			return held, nil
		case !errors.Is(err, lock.ErrTaken):
			return nil, fault.Storage(dir, err)
		case time.Since(began) > folderLockTimeout:
			return nil, inUseFault(dir, err)
		}
	}
}

// openBolt opens the store of the log, in which each entry has a checksum.
func openBolt(path string, readOnly bool) (checksumStore, error) {
	bolt, err := raftboltdb.New(raftboltdb.Options{
		Path:        path,
		BoltOptions: &bbolt.Options{Timeout: time.Second, ReadOnly: readOnly},
	})
	return checksumStore{bolt}, err
}

// openJournalAndSnapshots opens the journal and snapshots once the log store is open and locked. It reports
// whether the journal has lost its tail.
func (s *Store) openJournalAndSnapshots(cfg Config, l label) (lost bool, err error) {
	j, err := openJournal(cfg, l, s.logs.Store, s.logs.onError)
	if err != nil {
		return false, err
	}

	s.logs.Store = j
	s.closers = append([]io.Closer{j}, s.closers...) // closed first, to flush into the store
	lost = j.LostEnd() && l.Journal                  // a journal that was just created is empty

	s.snapshots, err = openSnapshots(cfg.Dir)
	if err != nil {
		return false, fault.Storage(cfg.Dir, err)
	}
	s.snapshots.removeLeftovers()
	return lost, nil
}
