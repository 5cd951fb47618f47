package journal

import (
	"errors"
	"fmt"
	"io"
	"os"

	"okienko/internal/sys/demo"
	"okienko/internal/sys/durable"
)

// file is a file of the journal, open for writing.
type file interface {
	io.WriterAt
	io.Closer
	Sync() error
}

// diskFile is the real implementation of file. Its Sync flushes only the data, since a journal file
// keeps its length.
type diskFile struct{ *os.File }

// Sync flushes what was written.
func (f diskFile) Sync() error {
	if demo.IsActive() {
		return nil // flushing the demo's month of history would take minutes, and each start makes it anew
	}
	return flush(f.File)
}

func openFile(path string) (file, error) {
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return nil, err
	}
	return diskFile{f}, nil
}

// Create creates the files of a new journal, replacing any old ones. It fills them with zeros,
// which reserves the space on every system; overwriting also takes half as long as appending.
func Create(cfg Config) error {
	cfg = cfg.withDefaults()
	for _, path := range Files(cfg.Dir) {
		err := durable.Write(path, 0o600, func(w io.Writer) error { return writeZeros(w, cfg.Size) })
		if err != nil {
			return fmt.Errorf("make the journal %s: %w", path, err)
		}
	}
	return nil
}

// writeZeros writes n zero bytes, one page at a time. Linux caches a larger write as one piece, and
// each later frame would then mark that whole piece as changed.
func writeZeros(w io.Writer, n int64) error {
	b := make([]byte, os.Getpagesize())
	for ; n > 0; n -= int64(len(b)) {
		if _, err := w.Write(b[:min(n, int64(len(b)))]); err != nil {
			return err
		}
	}
	return nil
}

// lengthen pads a truncated file with zeros up to size.
func lengthen(path string, size int64) error {
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return err
	}

	length, err := f.Seek(0, io.SeekEnd)
	if err == nil && length < size {
		err = errors.Join(writeZeros(f, size-length), f.Sync())
	}
	return errors.Join(err, f.Close())
}
