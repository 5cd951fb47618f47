package blob

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"okienko/internal/sys/durable"
	"okienko/office/manifest"
)

// minFree is the disk space that a fetch must leave free for the log.
const minFree = 300 << 20

// ErrNoSpace means that a fetch would fill the disk.
var ErrNoSpace = errors.New("too little space is left on the disk")

// ErrBusy means that the file is already being fetched.
var ErrBusy = errors.New("the blob is already on its way")

// Store is a folder of files, each named after its address. It is safe for concurrent use.
type Store struct {
	// Spare is the disk space that a fetch leaves free. Change it only before the first use.
	Spare uint64

	// Largest is the size of the largest file that may be fetched, or zero for no limit. Change it
	// only before the first use.
	Largest uint64

	dir  string
	free func(dir string) (uint64, error) // nil skips the check

	mu       sync.Mutex                          // guards fetching
	fetching map[manifest.Sum]context.CancelFunc // stops each fetch in progress
}

// Open opens the store in dir, creating the folder if needed. free returns the free disk space of a
// folder; if it is nil, the space is not checked.
func Open(dir string, free func(dir string) (uint64, error)) (*Store, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, fmt.Errorf("open the folder of blobs: %w", err)
	}
	return &Store{
		Spare:    minFree,
		dir:      dir,
		free:     free,
		fetching: make(map[manifest.Sum]context.CancelFunc),
	}, nil
}

// Put stores a file, unless it is already present, and returns its address.
func (s *Store) Put(file []byte) (manifest.Sum, error) {
	m := manifest.Of(file)
	address := m.Address()
	if s.Has(address) {
		return address, nil
	}

	err := durable.Write(s.path(address), 0o600, func(w io.Writer) error {
		if err := writeBlock(w, m.Bytes()); err != nil {
			return err
		}
		for i := range m.Chunks {
			if err := writeBlock(w, packChunk(m, i, file)); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return address, fmt.Errorf("store the blob %s: %w", address, err)
	}
	return address, nil
}

// Has reports whether the complete file is present.
func (s *Store) Has(address manifest.Sum) bool {
	info, err := os.Stat(s.path(address))
	return err == nil && info.Mode().IsRegular()
}

// Get reads and verifies a file.
func (s *Store) Get(address manifest.Sum) ([]byte, error) {
	var file bytes.Buffer
	if err := s.read(address, &file); err != nil {
		return nil, fmt.Errorf("read the blob %s: %w", address, err)
	}
	return file.Bytes(), nil
}

// GetLines is like Get, but may stop once it has n whole lines. It verifies only what it returns.
func (s *Store) GetLines(address manifest.Sum, n int) ([]byte, error) {
	start := firstLines{missing: n}
	if err := s.read(address, &start); err != nil && !errors.Is(err, errEnough) {
		return nil, fmt.Errorf("read the blob %s: %w", address, err)
	}
	return start.text, nil
}

// firstLines is a writer that fails with errEnough once it has some lines.
type firstLines struct {
	text    []byte
	missing int
}

var errEnough = errors.New("enough has been read")

func (f *firstLines) Write(b []byte) (int, error) {
	f.text = append(f.text, b...)
	f.missing -= bytes.Count(b, []byte("\n"))
	if f.missing <= 0 {
		return len(b), errEnough
	}
	return len(b), nil
}

// Check verifies a file. A damaged file is removed so that it can be fetched again.
func (s *Store) Check(address manifest.Sum) error {
	err := s.read(address, io.Discard)
	if errors.Is(err, ErrDamaged) {
		err = errors.Join(err, os.Remove(s.path(address)))
	}
	if err != nil {
		return fmt.Errorf("check the blob %s: %w", address, err)
	}
	return nil
}

// read verifies a complete file, and writes its content to the writer to.
func (s *Store) read(address manifest.Sum, to io.Writer) error {
	f, err := os.Open(s.path(address))
	if err != nil {
		return err
	}
	defer f.Close()
	return readStored(f, address, to)
}

// List returns the sorted addresses of all complete files.
func (s *Store) List() ([]manifest.Sum, error) { return s.list(completeSuffix) }

// Unwanted returns the addresses of the complete and partial files that are not among wanted.
func (s *Store) Unwanted(wanted []manifest.Sum) ([]manifest.Sum, error) {
	complete, err := s.list(completeSuffix)
	partial, partErr := s.list(partialSuffix)

	keep := make(map[manifest.Sum]bool, len(wanted))
	for _, a := range wanted {
		keep[a] = true
	}
	isWanted := func(a manifest.Sum) bool { return keep[a] }
	return slices.DeleteFunc(append(complete, partial...), isWanted), cmp.Or(err, partErr)
}

// Held returns how many bytes of a partial file are on the disk.
func (s *Store) Held(address manifest.Sum) int64 {
	info, err := os.Stat(s.partialPath(address))
	if err != nil {
		return 0
	}
	return info.Size()
}

// list returns the sorted addresses of the files whose names end in suffix.
func (s *Store) list(suffix string) ([]manifest.Sum, error) {
	entries, err := os.ReadDir(s.dir)
	if err != nil {
		return nil, fmt.Errorf("list the blobs: %w", err)
	}
	var list []manifest.Sum
	for _, e := range entries {
		name, ok := strings.CutSuffix(e.Name(), suffix)
		if a, err := manifest.ParseSum(name); ok && err == nil {
			list = append(list, a)
		}
	}
	slices.SortFunc(list, func(a, b manifest.Sum) int { return bytes.Compare(a[:], b[:]) })
	return list, nil
}

// The endings of the files' names.
const (
	completeSuffix = ".blob"
	partialSuffix  = ".part"
)

func (s *Store) path(address manifest.Sum) string {
	return filepath.Join(s.dir, address.String()+completeSuffix)
}

// partialPath returns the path of a file while it is being fetched.
func (s *Store) partialPath(address manifest.Sum) string {
	return filepath.Join(s.dir, address.String()+partialSuffix)
}

// Room returns an error that wraps [ErrNoSpace] if writing size bytes would leave less than
// s.Spare. If the free space is unknown, it returns nil.
func (s *Store) Room(size uint64) error {
	if s.free == nil {
		return nil
	}
	free, err := s.free(s.dir)
	if err == nil && free < size+s.Spare {
		return fmt.Errorf("%w: %d MB, and the file has %d MB", ErrNoSpace, free>>20, size>>20)
	}
	return nil
}

// Drop removes a file, complete or partial, and stops its fetch.
func (s *Store) Drop(address manifest.Sum) error {
	s.mu.Lock()
	if stop, busy := s.fetching[address]; busy {
		stop()
	}
	s.mu.Unlock()

	for _, path := range []string{s.path(address), s.partialPath(address)} {
		if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("drop the blob %s: %w", address, err)
		}
	}
	return nil
}
