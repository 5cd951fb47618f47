package summary

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"path/filepath"
	"sync"

	"okienko/office/manifest"
	"okienko/office/stats"
)

// The file begins with magic and one byte with the version of the summaries. Records follow, each
// with a header and one summary. The header's numbers are big-endian:
//
//	size of the summary (4 bytes) | its CRC-32 (4 bytes) | address of the day (32 bytes)
const (
	fileName = "summaries"
	magic    = "okienko summaries\n"

	crcOffset      = 4
	addressOffset  = crcOffset + 4
	headerSize     = addressOffset + len(manifest.Sum{})
	maxSummarySize = 16 << 20 // bytes
)

// Store is the file of summaries. A day is identified by the content address of its own file. A
// Store is safe for concurrent use.
type Store struct {
	mu    sync.Mutex // guards what follows
	file  *os.File
	end   int64                 // offset at which the next summary is written
	slots map[manifest.Sum]slot // the index, by day
}

// slot locates a summary in the file.
type slot struct {
	offset int64 // of the summary, after its header
	size   int
	crc    uint32 // CRC-32 of the summary
}

// Open opens or creates the file in folder. It truncates the file at a torn write, and empties a
// file of another version.
func Open(folder string) (*Store, error) {
	f, err := os.OpenFile(filepath.Join(folder, fileName), os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, fmt.Errorf("open the summaries of past days: %w", err)
	}
	s := &Store{file: f, slots: make(map[manifest.Sum]slot)}
	if err := s.load(); err != nil {
		return nil, errors.Join(fmt.Errorf("open the summaries of past days: %w", err), f.Close())
	}
	return s, nil
}

// Close closes the file.
func (s *Store) Close() error { return s.file.Close() }

// fileHeader returns the file header that this version writes.
func fileHeader() []byte { return append([]byte(magic), stats.Version) }

// load builds the index of the file. It starts the file anew if it is empty or of another version.
func (s *Store) load() error {
	first := make([]byte, len(fileHeader()))
	if _, err := io.ReadFull(s.file, first); err != nil || string(first) != string(fileHeader()) {
		if err := s.file.Truncate(0); err != nil {
			return err
		}
		_, err := s.file.WriteAt(fileHeader(), 0)
		s.end = int64(len(first))
		return err
	}

	info, err := s.file.Stat()
	if err != nil {
		return err
	}

	// Read the headers up to the first incomplete record. Checksums are verified only when a
	// summary is read.
	s.end = int64(len(first))
	for head := make([]byte, headerSize); ; {
		if _, err := s.file.ReadAt(head, s.end); err != nil {
			break
		}
		at := slot{
			offset: s.end + int64(headerSize),
			size:   int(binary.BigEndian.Uint32(head)),
			crc:    binary.BigEndian.Uint32(head[crcOffset:]),
		}
		if at.size > maxSummarySize || at.offset+int64(at.size) > info.Size() {
			break
		}
		s.slots[manifest.Sum(head[addressOffset:])] = at
		s.end = at.offset + int64(at.size)
	}
	return s.file.Truncate(s.end)
}

// Has reports whether the store holds a summary of the day.
func (s *Store) Has(day manifest.Sum) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	_, found := s.slots[day]
	return found
}

// Put stores a day's summary, unless the store has one. It does not sync, since a lost summary can
// be rebuilt.
func (s *Store) Put(day manifest.Sum, summary []byte) error {
	if len(summary) > maxSummarySize {
		return fmt.Errorf("keep the summary of a day: %d bytes are too many", len(summary))
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	if _, found := s.slots[day]; found {
		return nil
	}

	at := slot{offset: s.end + int64(headerSize), size: len(summary), crc: crc32.ChecksumIEEE(summary)}
	frame := binary.BigEndian.AppendUint32(nil, uint32(at.size))
	frame = binary.BigEndian.AppendUint32(frame, at.crc)
	frame = append(frame, day[:]...)
	frame = append(frame, summary...)

	if _, err := s.file.WriteAt(frame, s.end); err != nil {
		return errors.Join(fmt.Errorf("keep the summary of a day: %w", err), s.file.Truncate(s.end))
	}

	s.slots[day] = at
	s.end += int64(len(frame))
	return nil
}

// Each calls visit with the summary of each day in order, until visit returns false, and returns how
// many were missing. The bytes are valid only during the call.
func (s *Store) Each(days []manifest.Sum, visit func(summary []byte) bool) (missing int) {
	var buf []byte
	for _, day := range days {
		summary, ok := s.read(day, buf)
		if !ok {
			missing++
			continue
		}
		buf = summary
		if !visit(summary) {
			break
		}
	}
	return missing
}

// read reads one summary, reusing buf if it is large enough. A corrupt summary is dropped.
func (s *Store) read(day manifest.Sum, buf []byte) ([]byte, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	at, found := s.slots[day]
	if !found {
		return nil, false
	}

	if cap(buf) < at.size {
		buf = make([]byte, at.size+at.size/2)
	}
	summary := buf[:at.size]
	if _, err := s.file.ReadAt(summary, at.offset); err != nil || crc32.ChecksumIEEE(summary) != at.crc {
		delete(s.slots, day)
		return nil, false
	}
	return summary, true
}

// Forget drops a day's summary from the index, so that Put can replace it. Call it for a summary
// that does not match its day.
func (s *Store) Forget(day manifest.Sum) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.slots, day)
}
