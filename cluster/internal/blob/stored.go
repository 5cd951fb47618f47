package blob

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"

	"okienko/internal/sys/durable"
	"okienko/office/manifest"
)

// A backup contains files in their stored form (see format.go), so that they need not be
// decompressed and compressed again. This file exports, verifies and imports that form.

// readStored verifies a file in its stored form and writes out its decompressed content.
func readStored(stored io.Reader, address manifest.Sum, to io.Writer) error {
	m, err := readManifest(stored, address)
	if whole, isBuffer := to.(*bytes.Buffer); isBuffer {
		whole.Grow(int(m.Size)) // the size is verified, or zero
	}

	var chunk bytes.Buffer
	for i := 0; i < len(m.Chunks) && err == nil; i++ {
		var packed []byte
		packed, err = readBlock(stored, maxPackedSize)
		if err != nil {
			break
		}
		err = unpack(&chunk, m, i, packed)
		if err == nil {
			_, err = to.Write(chunk.Bytes())
		}
	}

	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return fmt.Errorf("it ends too early: %w", ErrDamaged)
	}
	return err
}

// Stored opens a file in its stored, compressed form and also returns its size. It verifies
// nothing; use [Prove] or [Store.Take] for that.
func (s *Store) Stored(address manifest.Sum) (io.ReadCloser, int64, error) {
	f, err := os.Open(s.path(address))
	if err != nil {
		return nil, 0, fmt.Errorf("open the blob %s: %w", address, err)
	}
	info, err := f.Stat()
	if err != nil {
		return nil, 0, errors.Join(fmt.Errorf("open the blob %s: %w", address, err), f.Close())
	}
	return f, info.Size(), nil
}

// Prove verifies that stored holds the file at address, in its stored form, with no trailing data.
func Prove(stored io.Reader, address manifest.Sum) error {
	if err := verifyStored(stored, address); err != nil {
		return fmt.Errorf("prove the blob %s: %w", address, err)
	}
	return nil
}

func verifyStored(stored io.Reader, address manifest.Sum) error {
	if err := readStored(stored, address, io.Discard); err != nil {
		return err
	}

	n, err := io.ReadFull(stored, make([]byte, 1))
	if n > 0 {
		return fmt.Errorf("something follows its end: %w", ErrDamaged)
	}
	if errors.Is(err, io.EOF) {
		return nil
	}
	return err
}

// Take verifies a file given in its stored form and stores it.
func (s *Store) Take(stored io.Reader, address manifest.Sum) error {
	err := durable.Write(s.path(address), 0o600, func(w io.Writer) error {
		return verifyStored(io.TeeReader(stored, w), address)
	})
	if err != nil {
		return fmt.Errorf("store the blob %s: %w", address, err)
	}
	return nil
}
