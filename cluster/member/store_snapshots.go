package member

import (
	"cmp"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"okienko/internal/durable"
	"okienko/office"
)

// snapshots is Raft's file snapshot store with an extra checksum. Raft checksums the state but not
// the metadata, which holds the members and the log position.
type snapshots struct {
	*raft.FileSnapshotStore
	dir string // parent of all snapshots
}

const (
	metaFile = "meta.json"
	metaSeal = "meta.crc"
)

func openSnapshots(dir string) (*snapshots, error) {
	folder := filepath.Join(dir, "snapshots")
	s, err := raft.NewFileSnapshotStoreWithLogger(dir, 2, hclog.NewNullLogger())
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
	return &checksumSink{sink, filepath.Join(s.dir, sink.ID())}, nil
}

// Open opens a snapshot and checks its checksums.
func (s *snapshots) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	if err := verifySnapshotMeta(filepath.Join(s.dir, id)); err != nil {
		return nil, nil, err
	}
	return s.FileSnapshotStore.Open(id)
}

// checksumSink writes the metadata checksum once a snapshot is complete.
type checksumSink struct {
	raft.SnapshotSink
	folder string
}

// Close completes the snapshot.
func (s *checksumSink) Close() error {
	if err := s.SnapshotSink.Close(); err != nil {
		return err
	}
	sum, err := metaSum(s.folder)
	if errors.Is(err, fs.ErrNotExist) {
		return nil // a newer one has replaced it already
	}
	if err != nil {
		return err
	}
	return durable.WriteFile(filepath.Join(s.folder, metaSeal), []byte(sum), 0o600)
}

func metaSum(folder string) (string, error) {
	b, err := durable.ReadFile(filepath.Join(folder, metaFile))
	return strconv.FormatUint(uint64(crc32.Checksum(b, castagnoli)), 16), err
}

// verifySnapshotMeta verifies a snapshot's metadata. A missing checksum is accepted, since the process may
// have stopped before writing it.
func verifySnapshotMeta(folder string) error {
	want, err := durable.ReadFile(filepath.Join(folder, metaSeal))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	if got, err := metaSum(folder); err != nil || got != string(want) {
		return errors.Join(err, fmt.Errorf("%s: its checksum is wrong", metaFile))
	}
	return nil
}

// checkSnapshots verifies the checksums of all snapshots, and returns the last index that the newest covers.
// With restore, it also test-restores that one. Only a repair would load an older one, and it test-restores them all.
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
	for _, id := range ids {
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

// verify verifies a snapshot's checksums.
func (s *snapshots) verify(id string) error {
	_, body, err := s.Open(id)
	if err != nil {
		return err
	}
	return body.Close()
}

// loadedSnapshot is a decoded snapshot.
type loadedSnapshot struct {
	id      string
	covered uint64 // the last entry of any kind that it covers
	applied uint64 // the last one with commands
	state   *office.State
}

// load decodes a snapshot.
func (s *snapshots) load(id string) (loadedSnapshot, error) {
	about, body, err := s.Open(id)
	if err != nil {
		return loadedSnapshot{}, err
	}
	defer body.Close()
	applied, state, err := decodeSnapshot(body)
	if err != nil {
		return loadedSnapshot{}, err
	}
	if applied > about.Index {
		return loadedSnapshot{}, fmt.Errorf("it says that it covers entry %d, and its state covers %d", about.Index, applied)
	}
	return loadedSnapshot{id, about.Index, applied, state}, nil
}

// checkSnapshot test-restores one snapshot and returns the last index that it covers.
func checkSnapshot(dir, id string) (uint64, error) {
	store, err := openSnapshots(dir)
	if err != nil {
		return 0, err
	}
	loaded, err := store.load(id)
	return loaded.covered, err
}

// snapshotIDs returns the IDs of a folder's completed snapshots.
func snapshotIDs(dir string) ([]string, error) {
	folders, err := filepath.Glob(filepath.Join(dir, "snapshots", "*[0-9]"))
	for i := range folders {
		folders[i] = filepath.Base(folders[i])
	}
	return folders, err
}
