package blob

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"time"

	"okienko/internal/sys/sleep"
	"okienko/office/manifest"
)

// The protocol is a series of requests and responses on one connection. A request is a file's
// address followed by a chunk number or wantManifest, in four big-endian bytes. The response is one
// block (see format.go), which is empty if the data is not available.
const (
	addressSize  = len(manifest.Sum{})
	requestSize  = addressSize + 4
	wantManifest = 1<<32 - 1
)

// answerTimeout is the timeout for each request or response.
const answerTimeout = 10 * time.Second

// ErrMissing means that the peer does not have the file.
var ErrMissing = errors.New("the other machine does not have the blob")

// Serve answers requests until the peer closes the connection. It sends at most pace bytes per
// second; zero means unlimited. It also serves the chunks that it has of a partial file. A file
// that it finds damaged is removed, so that it can be fetched again.
func (s *Store) Serve(ctx context.Context, conn net.Conn, pace int) error {
	reader := fileReader{store: s}
	defer reader.close()
	return serve(ctx, conn, pace, reader.answer)
}

// serve responds to each request with the block that answer returns.
func serve(ctx context.Context, conn net.Conn, pace int, answer func(address manifest.Sum, want uint32) []byte) error {
	defer context.AfterFunc(ctx, func() { conn.Close() })()

	for {
		var request [requestSize]byte
		_ = conn.SetReadDeadline(time.Now().Add(answerTimeout))
		if _, err := io.ReadFull(conn, request[:]); err != nil {
			if errors.Is(err, io.EOF) {
				return nil
			}
			return err
		}

		address := manifest.Sum(request[:addressSize])
		want := binary.BigEndian.Uint32(request[addressSize:])
		b := answer(address, want)

		_ = conn.SetWriteDeadline(time.Now().Add(answerTimeout))
		if err := writeBlock(conn, b); err != nil {
			return err
		}
		if err := throttle(ctx, len(b), pace); err != nil {
			return err
		}
	}
}

// throttle sleeps for the time that bytes take at the given pace.
func throttle(ctx context.Context, bytes, pace int) error {
	if pace > 0 && !sleep.For(ctx, time.Duration(bytes)*time.Second/time.Duration(pace)) {
		return ctx.Err()
	}
	return nil
}

// fileReader reads blocks for one connection. It keeps the last requested file open, since chunks
// are requested in sequence.
type fileReader struct {
	store    *Store
	address  manifest.Sum
	file     *os.File // nil while there is none
	manifest manifest.Manifest
	next     int // the chunk at the file's read position
}

// answer returns the requested block, or nil.
func (r *fileReader) answer(address manifest.Sum, want uint32) []byte {
	b, err := r.read(address, want)
	if err != nil {
		r.close()
		_ = r.store.Check(address) // removes it if the whole file is there and damaged
		return nil
	}
	return b
}

// read returns the manifest or a verified chunk, or nil for a chunk beyond the end of the file.
func (r *fileReader) read(address manifest.Sum, want uint32) (b []byte, err error) {
	canReadOn := r.file != nil && r.address == address && want != wantManifest && int(want) >= r.next
	if !canReadOn {
		if err := r.open(address); err != nil {
			return nil, err
		}
	}

	switch {
	case want == wantManifest:
		return r.manifest.Bytes(), nil
	case int64(want) >= int64(len(r.manifest.Chunks)):
		return nil, nil
	}

	// Blocks differ in length, so the chunks before the wanted one have to be read too.
	for ; r.next <= int(want); r.next++ {
		b, err = readBlock(r.file, maxPackedSize)
		if err != nil {
			return nil, err
		}
	}
	err = unpack(new(bytes.Buffer), r.manifest, int(want), b)
	return b, err
}

// open opens a complete or partial file, and reads its manifest.
func (r *fileReader) open(address manifest.Sum) error {
	r.close()
	f, err := os.Open(r.store.path(address))
	if errors.Is(err, os.ErrNotExist) {
		f, err = os.Open(r.store.partialPath(address))
	}
	if err != nil {
		return err
	}

	r.file = f
	r.address = address
	r.next = 0
	r.manifest, err = readManifest(f, address)
	return err
}

func (r *fileReader) close() {
	if r.file != nil {
		r.file.Close()
		r.file = nil
	}
}

// Fetch downloads a file from a peer that runs [Store.Serve], at no more than pace bytes per
// second; zero means unlimited. It does nothing if the store has the file. If it is interrupted,
// the data received so far is kept for the next call. The error may wrap [ErrBusy], [ErrMissing],
// [ErrNoSpace] or [ErrDamaged].
func (s *Store) Fetch(ctx context.Context, conn net.Conn, address manifest.Sum, pace int) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()

	if !s.beginFetch(address, stop) {
		return fmt.Errorf("fetch the blob %s: %w", address, ErrBusy)
	}
	defer s.endFetch(address)

	if s.Has(address) {
		return nil
	}

	defer context.AfterFunc(ctx, func() { conn.Close() })()
	if err := s.download(ctx, conn, address, pace); err != nil {
		return fmt.Errorf("fetch the blob %s: %w", address, err)
	}
	return nil
}

// download completes the partial file of an address, and gives it its final name.
func (s *Store) download(ctx context.Context, conn net.Conn, address manifest.Sum, pace int) error {
	p, err := s.openPartial(address)
	if err != nil {
		return err
	}
	if err := p.fetch(ctx, conn, pace); err != nil {
		return errors.Join(err, p.file.Close())
	}
	return p.finish()
}

// Offered reports whether the peer has a file, or a part of it.
func Offered(conn net.Conn, address manifest.Sum) (bool, error) {
	_, err := requestBlock(conn, address, wantManifest, maxManifestSize)
	if errors.Is(err, ErrMissing) {
		return false, nil
	}
	return err == nil, err
}

// beginFetch records a fetch and returns true, unless the file is being fetched already.
func (s *Store) beginFetch(address manifest.Sum, stop context.CancelFunc) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	_, busy := s.fetching[address]
	if !busy {
		s.fetching[address] = stop
	}
	return !busy
}

func (s *Store) endFetch(address manifest.Sum) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.fetching, address)
}

// fetch requests and appends the blocks that the file lacks.
func (p *partialFile) fetch(ctx context.Context, conn net.Conn, pace int) error {
	if !p.hasManifest {
		b, err := requestBlock(conn, p.address, wantManifest, maxManifestSize)
		if err == nil {
			err = p.addManifest(b)
		}
		if err != nil {
			return err
		}
	}

	for !p.isComplete() {
		b, err := requestBlock(conn, p.address, uint32(p.next), maxPackedSize)
		if err == nil {
			err = p.addChunk(b)
		}
		if err == nil {
			err = throttle(ctx, len(b), pace)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// requestBlock requests one block of at most limit bytes. The error is ErrMissing if the peer does
// not have it.
func requestBlock(conn net.Conn, address manifest.Sum, want uint32, limit int) ([]byte, error) {
	_ = conn.SetDeadline(time.Now().Add(answerTimeout))
	if _, err := conn.Write(binary.BigEndian.AppendUint32(address[:], want)); err != nil {
		return nil, err
	}

	b, err := readBlock(conn, limit)
	if err == nil && len(b) == 0 {
		err = ErrMissing
	}
	return b, err
}
