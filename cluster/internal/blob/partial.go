package blob

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"okienko/internal/sys/durable"
	"okienko/office/manifest"
)

// chunksPerSync is the number of chunks between flushes. Flushing a whole film at once would delay
// the member's writes to the log.
const chunksPerSync = 16

// partialFile is a file that is being fetched. Blocks are verified and appended as they arrive, so
// an interrupted fetch can resume from what is on the disk.
type partialFile struct {
	store       *Store
	address     manifest.Sum
	file        *os.File
	manifest    manifest.Manifest // empty until hasManifest is set
	hasManifest bool
	next        int // the first chunk that is missing
}

// openPartial opens or creates a partial file and truncates any unusable tail.
func (s *Store) openPartial(address manifest.Sum) (*partialFile, error) {
	f, err := os.OpenFile(s.partialPath(address), os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, err
	}
	p := &partialFile{store: s, address: address, file: f}
	if err := p.resume(); err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return p, nil
}

// resume verifies the file and truncates it after the last valid block.
func (p *partialFile) resume() error {
	validSize := int64(0)
	if m, err := readManifest(p.file, p.address); err == nil {
		p.manifest = m
		p.hasManifest = true
		validSize, _ = p.file.Seek(0, io.SeekCurrent)
	}

	for p.hasManifest && p.next < len(p.manifest.Chunks) {
		packed, err := readBlock(p.file, maxPackedSize)
		if err == nil {
			err = unpack(new(bytes.Buffer), p.manifest, p.next, packed)
		}
		if err != nil {
			break
		}
		p.next++
		validSize, _ = p.file.Seek(0, io.SeekCurrent)
	}

	if err := p.file.Truncate(validSize); err != nil {
		return err
	}
	_, err := p.file.Seek(validSize, io.SeekStart)
	return err
}

// addManifest verifies and writes the manifest. It fails if the file would be too large.
func (p *partialFile) addManifest(b []byte) error {
	m, err := manifest.Read(b)
	if err != nil || m.Address() != p.address {
		return fmt.Errorf("the manifest: %w", ErrDamaged)
	}
	if largest := p.store.Largest; largest > 0 && m.Size > largest {
		return fmt.Errorf("it has %d bytes, and at most %d are allowed", m.Size, largest)
	}
	if err := p.store.Room(m.Size); err != nil {
		return err
	}

	if err := writeBlock(p.file, b); err != nil {
		return err
	}
	p.manifest = m
	p.hasManifest = true
	return nil
}

// addChunk verifies and appends the next chunk.
func (p *partialFile) addChunk(packed []byte) error {
	if err := unpack(new(bytes.Buffer), p.manifest, p.next, packed); err != nil {
		return err
	}
	if err := p.store.Room(uint64(len(packed))); err != nil {
		return err
	}
	if err := writeBlock(p.file, packed); err != nil {
		return err
	}

	p.next++
	if p.next%chunksPerSync == 0 {
		return p.file.Sync()
	}
	return nil
}

func (p *partialFile) isComplete() bool { return p.hasManifest && p.next == len(p.manifest.Chunks) }

// finish syncs the complete file and gives it its final name.
func (p *partialFile) finish() error {
	if err := errors.Join(p.file.Sync(), p.file.Close()); err != nil {
		return err
	}
	if err := durable.Rename(p.file.Name(), p.store.path(p.address)); err != nil {
		return err
	}
	return durable.SyncFolder(filepath.Dir(p.file.Name()))
}
