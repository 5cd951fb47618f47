package journal

import (
	"cmp"
	"errors"
	"fmt"
	"hash/crc32"
	"path/filepath"
	"slices"

	"okienko/internal/sys/durable"
	"okienko/internal/sys/filemap"
)

// ErrForeign means that the journal belongs to a different owner.
var ErrForeign = errors.New("the journal belongs to another machine")

// ErrDamaged means that the journal has lost data that was not yet in the store.
var ErrDamaged = errors.New("the journal is damaged")

// fileNames are the two files that take turns.
var fileNames = [2]string{"journal-a", "journal-b"}

// Files returns the paths of the journal's files in dir.
func Files(dir string) []string {
	return []string{filepath.Join(dir, fileNames[0]), filepath.Join(dir, fileNames[1])}
}

// History is a journal's latest unbroken sequence of operations. It reaches further back than
// anything the store may lack, so it can repair the store.
type History struct {
	frames []placedFrame
	newest [2]uint64 // the number of the last frame in each file
	file   int       // the index of the file with the newest frame
	end    int64     // the offset after that frame
}

// Read reads the journal in dir, without changing it. It returns [ErrForeign] if the journal has
// another owner, and [ErrDamaged] if it has lost frames that the store still needs.
func Read(dir, owner string) (History, error) { return read(dir, owner, durable.ReadFile) }

// View is like [Read], but maps the files into memory where it can, which is much faster. The
// history and the result of [History.All] are valid until done is called. The caller must call done
// even after an error.
func View(dir, owner string) (h History, done func(), err error) {
	var unmaps []func()
	h, err = read(dir, owner, func(path string) ([]byte, error) {
		content, unmap, err := filemap.Read(path)
		unmaps = append(unmaps, unmap)
		return content, err
	})

	done = func() {
		for _, unmap := range unmaps {
			unmap()
		}
	}
	return h, done, err
}

// read collects the intact frames of both files, which it loads with contentOf.
func read(dir, owner string, contentOf func(path string) ([]byte, error)) (History, error) {
	var h History
	own := ownerNumber(owner)
	for i, path := range Files(dir) {
		content, err := contentOf(path)
		if err != nil {
			return History{}, fmt.Errorf("%w: %w", ErrDamaged, err)
		}

		for _, f := range scan(content) {
			if f.owner != own {
				return History{}, fmt.Errorf("%s: %w", path, ErrForeign)
			}
			if f.number > max(h.newest[0], h.newest[1]) {
				h.file, h.end = i, f.end
			}
			h.newest[i] = max(h.newest[i], f.number)
			h.frames = append(h.frames, f)
		}
	}

	slices.SortFunc(h.frames, func(a, b placedFrame) int { return cmp.Compare(a.number, b.number) })
	return h.trimToUnbroken()
}

// ownerNumber returns the hash that identifies an owner in each frame.
func ownerNumber(owner string) uint64 {
	b := []byte(owner)
	return uint64(crc32.Checksum(b, castagnoli))<<32 | uint64(crc32.ChecksumIEEE(b))
}

// Empty reports whether nothing was ever written.
func (h History) Empty() bool { return len(h.frames) == 0 }

// last returns the newest frame, or a zero frame.
func (h History) last() frame {
	if len(h.frames) == 0 {
		return frame{}
	}
	return h.frames[len(h.frames)-1].frame
}

// trimToUnbroken returns the history without the frames before its last gap. It fails if the
// remaining frames do not cover everything that the store may lack.
func (h History) trimToUnbroken() (History, error) {
	// Walk back from the newest frame while the numbers are consecutive. from is -1 if there are no
	// frames.
	from := len(h.frames) - 1
	for from > 0 && h.frames[from-1].number == h.frames[from].number-1 {
		from--
	}
	if from < 0 {
		return h, nil
	}

	// The frames before the gap are dispensable only if the store already has them.
	moved, _ := h.progress()
	if first := h.frames[from].number; first > moved+1 {
		return h, fmt.Errorf("%w: frame %d cannot be read, and the store has only those up to %d", ErrDamaged, first-1, moved)
	}

	h.frames = h.frames[from:]
	return h, nil
}

// progress returns the number of the last frame whose content is in the store, and the same number
// as it was before the store's last transaction.
func (h History) progress() (moved, movedBefore uint64) {
	for _, f := range h.frames {
		moved = max(moved, f.moved)
		movedBefore = max(movedBefore, f.movedBefore)
	}
	return moved, movedBefore
}

// lacksEnd reports whether the store holds entries newer than everything in the journal.
func (h History) lacksEnd(s Store) (bool, error) {
	last, err := s.LastIndex()
	if err != nil || h.Empty() {
		return last > 0, err
	}

	c, err := h.All()
	return c.Behind(s), err
}

// All returns the changes of the whole history.
func (h History) All() (Changes, error) { return changesOf(h.frames) }

// Pending returns the changes that the store may lack, even if it lost its last transaction. [Open]
// applies them. They do not alias the history, so the store may retain them.
func (h History) Pending() (Changes, error) {
	_, before := h.progress()
	var pending []placedFrame
	for _, f := range h.frames {
		if f.number > before {
			f.body = slices.Clone(f.body)
			pending = append(pending, f)
		}
	}
	return changesOf(pending)
}

// changesOf decodes the frames and returns their net effect.
func changesOf(frames []placedFrame) (Changes, error) {
	c := newChanges()
	for _, f := range frames {
		o, err := decodeOperation(f.body)
		if err != nil {
			return c, fmt.Errorf("%w: frame %d: %w", ErrDamaged, f.number, err)
		}
		c.add(o)
	}
	return c, nil
}
