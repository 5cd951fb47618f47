package media

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"okienko/cluster/internal/blob"
	"okienko/internal/sys/durable"
	"okienko/office/manifest"
	"okienko/office/signage"
)

// An upload arrives before the item that uses it is saved, so for a while the state does not refer
// to the file. During this grace period the file is "fresh", and is not dropped. A mark on disk
// records that.

// Folder is the subfolder of the data folder that contains the pictures and films.
const Folder = "files"

const (
	freshFolder = "fresh" // in Folder; contains an empty file as the mark of each fresh upload

	// uploadGracePeriod is how long an editor may take from dropping a file on the window to saving its item.
	uploadGracePeriod = 24 * time.Hour
)

// store contains the pictures and films. It is separate from the store of sealed days, which
// screens may not fetch.
type store struct {
	*blob.Store
	marksDir string // the path of freshFolder
	sent     pacer  // limits the rate at which files are served

	mu sync.Mutex // keeps a file from being dropped just as it is uploaded again
}

func openStore(cfg Config) (*store, error) {
	dir := filepath.Join(cfg.Dir, Folder)
	blobs, err := blob.Open(dir, cfg.FreeSpace)
	if err != nil {
		return nil, err
	}

	blobs.Spare = cfg.ReservedBytes // so that films alone never fill the disk
	blobs.Largest = signage.MaxFile
	files := &store{Store: blobs, marksDir: filepath.Join(dir, freshFolder)}
	return files, os.MkdirAll(files.marksDir, 0o700)
}

func (s *store) markPath(a manifest.Sum) string { return filepath.Join(s.marksDir, a.String()) }

// expect begins the grace period of an upload. The mark is on disk, so that a restart does not end
// the period.
func (s *store) expect(a manifest.Sum) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := durable.WriteFile(s.markPath(a), nil, 0o600); err != nil {
		return err
	}
	return os.Chtimes(s.markPath(a), time.Time{}, time.Now()) // by the clock that isFresh reads, not the file system's
}

func (s *store) isFresh(a manifest.Sum) bool {
	info, err := os.Stat(s.markPath(a))
	return err == nil && time.Since(info.ModTime()).Abs() < uploadGracePeriod
}

// endGrace ends the grace period of the named files, so that they are dropped as soon as the state
// stops naming them. It also removes expired marks.
func (s *store) endGrace(named []manifest.Sum) error {
	s.mu.Lock()
	defer s.mu.Unlock()

	marks, err := os.ReadDir(s.marksDir)
	for _, mark := range marks {
		address, parseErr := manifest.ParseSum(mark.Name())
		if parseErr == nil && (slices.Contains(named, address) || !s.isFresh(address)) {
			err = errors.Join(err, os.Remove(s.markPath(address)))
		}
	}
	return err
}

// surplus returns the files, complete or partial, that are neither named nor fresh.
func (s *store) surplus(named []manifest.Sum) ([]manifest.Sum, error) {
	all, err := s.Unwanted(named)
	return slices.DeleteFunc(all, s.isFresh), err
}

func (s *store) dropSurplus(named []manifest.Sum) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	surplus, err := s.surplus(named)
	for _, a := range surplus {
		err = errors.Join(err, s.Drop(a))
	}
	return err
}

// verifyOrRemove reports whether an undamaged file is here. It removes a damaged one.
func (s *store) verifyOrRemove(a manifest.Sum) (bool, error) {
	err := s.Check(a)
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, blob.ErrDamaged) {
		return false, nil
	}
	return err == nil, err
}
