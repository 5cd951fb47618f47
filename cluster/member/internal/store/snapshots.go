package store

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"okienko/internal/sys/filemap"
	"okienko/office"
)

// snapshots is Raft's file snapshot store with checksums of our own.
type snapshots struct {
	*raft.FileSnapshotStore
	dir string // parent of all snapshots
}

// maxSnapshots is how many snapshots are kept.
const maxSnapshots = 2

// unfinishedSuffix ends the name of a snapshot's folder while raft writes it.
const unfinishedSuffix = ".tmp"

func openSnapshots(dir string) (*snapshots, error) {
	folder := filepath.Join(dir, "snapshots")
	s, err := raft.NewFileSnapshotStoreWithLogger(dir, maxSnapshots, hclog.NewNullLogger())
	if err != nil {
		err = cmp.Or(tryWriting(folder), err) // raft's error does not wrap its cause
	}
	return &snapshots{s, folder}, err
}

// tryWriting returns an error if no file can be created in folder.
func tryWriting(folder string) error {
	f, err := os.CreateTemp(folder, ".try-*")
	if err != nil {
		return err
	}
	return errors.Join(f.Close(), os.Remove(f.Name()))
}

// Create begins a snapshot.
func (s *snapshots) Create(version raft.SnapshotVersion, index, term uint64, configuration raft.Configuration,
	configurationIndex uint64, transport raft.Transport) (raft.SnapshotSink, error) {
	sink, err := s.FileSnapshotStore.Create(version, index, term, configuration, configurationIndex, transport)
	if err != nil {
		return nil, err
	}
	return &checksumSink{SnapshotSink: sink, folder: filepath.Join(s.dir, sink.ID())}, nil
}

// Open opens a snapshot and checks its checksums.
func (s *snapshots) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	if err := verifySnapshotMeta(filepath.Join(s.dir, id)); err != nil {
		return nil, nil, err
	}
	return s.FileSnapshotStore.Open(id)
}

// checkSnapshots verifies the checksums of the snapshots that are kept, and returns the last index
// that the newest one covers. If restore is true, it also decodes the newest one. Only a repair
// would load an older snapshot, and a repair decodes them all.
func checkSnapshots(dir string, restore bool) (covered uint64, err error) {
	ids, err := snapshotIDs(dir)
	if err != nil || len(ids) == 0 {
		return 0, err
	}
	store, err := openSnapshots(dir)
	if err != nil {
		return 0, err
	}
	newest, err := store.newest()
	if err != nil {
		return 0, err
	}

	_, kept := splitOutdated(ids)
	for _, id := range kept {
		if restore && id == newest.ID {
			_, err = store.load(id)
		} else {
			err = store.verify(id)
		}
		if err != nil {
			return 0, fmt.Errorf("snapshot %s: %w", id, err)
		}
	}
	return newest.Index, nil
}

// newest describes the newest snapshot whose metadata is readable. Its ID is empty if there is none.
func (s *snapshots) newest() (raft.SnapshotMeta, error) {
	list, err := s.List()
	if err != nil || len(list) == 0 {
		return raft.SnapshotMeta{}, err
	}
	return *list[0], nil
}

// read returns a snapshot's metadata and state, having verified the checksums. The state is valid until
// done is called. The caller must call it even after an error.
func (s *snapshots) read(id string) (meta *raft.SnapshotMeta, state []byte, done func(), err error) {
	folder := filepath.Join(s.dir, id)
	state, done, err = filemap.Read(filepath.Join(folder, stateFile))
	if err != nil {
		return nil, nil, done, err
	}

	if meta, sound := checkQuickly(folder, state); sound {
		return meta, state, done, nil
	}

	// Fall back on raft's slower checksum, which Open verifies.
	meta, body, err := s.Open(id)
	if err != nil {
		return nil, nil, done, err
	}
	return meta, state, done, body.Close()
}

// verify verifies a snapshot's checksums.
func (s *snapshots) verify(id string) error {
	_, _, done, err := s.read(id)
	done()
	return err
}

// loadedSnapshot is a decoded snapshot.
type loadedSnapshot struct {
	id      string
	covered uint64 // the index of the last entry of any kind that it covers
	applied uint64 // the index of the last entry with commands
	state   *office.State
}

// load decodes a snapshot.
func (s *snapshots) load(id string) (loadedSnapshot, error) {
	meta, body, done, err := s.read(id)
	defer done()
	if err != nil {
		return loadedSnapshot{}, err
	}

	applied, state, err := DecodeSnapshot(bytes.NewBuffer(body))
	if err != nil {
		return loadedSnapshot{}, err
	}
	if applied > meta.Index {
		return loadedSnapshot{}, fmt.Errorf("it says that it covers entry %d, and its state covers %d", meta.Index, applied)
	}
	return loadedSnapshot{id: id, covered: meta.Index, applied: applied, state: state}, nil
}

// checkSnapshot decodes one snapshot as a test, and returns the last index that it covers.
func checkSnapshot(dir, id string) (uint64, error) {
	store, err := openSnapshots(dir)
	if err != nil {
		return 0, err
	}
	loaded, err := store.load(id)
	return loaded.covered, err
}

// snapshotIDs returns the IDs of a folder's completed snapshots.
func snapshotIDs(dir string) (ids []string, err error) {
	entries, err := os.ReadDir(filepath.Join(dir, "snapshots"))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}

	for _, entry := range entries {
		if isComplete, _ := filepath.Match("*[0-9]", entry.Name()); isComplete {
			ids = append(ids, entry.Name())
		}
	}
	return ids, nil
}

// splitOutdated sorts snapshot IDs as raft does, oldest first, and separates the ones that raft
// would delete. If the process was killed during such a deletion, parts of them remain, which is
// not damage.
func splitOutdated(ids []string) (outdated, kept []string) {
	sorted := slices.SortedFunc(slices.Values(ids), func(a, b string) int {
		return slices.Compare(snapshotPosition(a), snapshotPosition(b))
	})
	n := max(0, len(sorted)-maxSnapshots)
	return sorted[:n], sorted[n:]
}

// snapshotPosition returns the term, index and time in a snapshot's ID, or nil if the ID does not
// have raft's format.
func snapshotPosition(id string) []uint64 {
	const format = "%d-%d-%d"
	var term, index, at uint64
	_, err := fmt.Sscanf(id, format, &term, &index, &at)
	if err != nil || fmt.Sprintf(format, term, index, at) != id {
		return nil
	}
	return []uint64{term, index, at}
}

// removeLeftovers deletes what a power cut has left of snapshots that were being written or deleted.
// Raft overlooks both kinds, so their data would stay for ever. No snapshot may be in progress.
func (s *snapshots) removeLeftovers() {
	ids, _ := snapshotIDs(filepath.Dir(s.dir))
	outdated, _ := splitOutdated(ids)

	entries, _ := os.ReadDir(s.dir)
	for _, entry := range entries {
		id, isUnfinished := strings.CutSuffix(entry.Name(), unfinishedSuffix)
		isRafts := snapshotPosition(id) != nil
		if isRafts && (isUnfinished || slices.Contains(outdated, id)) {
			_ = os.RemoveAll(filepath.Join(s.dir, entry.Name())) // tried again at the next start
		}
	}
}
