package blob

import (
	"bytes"
	"compress/flate"
	"encoding/binary"
	"errors"
	"fmt"
	"io"

	"okienko/office/manifest"
)

// On disk, a file is a sequence of blocks: first its manifest, then each chunk, compressed
// ("packed") on its own. A block is a length (four bytes, big-endian) and that many bytes. This is
// the file's "stored form". A partial file has the same form, and the protocol sends the same blocks.

// maxManifestSize is the size of the largest manifest.
const maxManifestSize = 64 + manifest.MaxChunks*32

// maxPackedSize is the maximum size of a compressed chunk. Incompressible data grows slightly.
const maxPackedSize = manifest.ChunkSize + 1024

// ErrDamaged is wrapped by every error about corrupt data.
var ErrDamaged = errors.New("the bytes are not those of the file")

// pack compresses a chunk.
func pack(chunk []byte) []byte {
	var b bytes.Buffer
	w, _ := flate.NewWriter(&b, flate.DefaultCompression) // fails only for an unknown level
	_, _ = w.Write(chunk)                                 // writes to a buffer never fail
	_ = w.Close()
	return b.Bytes()
}

// packChunk compresses one chunk of a whole file.
func packChunk(m manifest.Manifest, chunk int, file []byte) []byte {
	from := chunk * manifest.ChunkSize
	return pack(file[from : from+m.Length(chunk)])
}

// unpack decompresses a chunk and verifies it against the manifest. The chunk replaces the content of b.
func unpack(b *bytes.Buffer, m manifest.Manifest, chunk int, packed []byte) error {
	b.Reset()
	b.Grow(m.Length(chunk) + bytes.MinRead) // with this room, ReadFrom does not grow it again

	r := flate.NewReader(bytes.NewReader(packed))
	_, err := b.ReadFrom(io.LimitReader(r, int64(m.Length(chunk))+1))
	if err != nil || !m.Fits(chunk, b.Bytes()) {
		return fmt.Errorf("chunk %d: %w", chunk, ErrDamaged)
	}
	return nil
}

func writeBlock(w io.Writer, b []byte) error {
	_, err := w.Write(append(binary.BigEndian.AppendUint32(nil, uint32(len(b))), b...))
	return err
}

// readBlock reads a block of at most limit bytes. It returns io.EOF at the end of the file.
func readBlock(r io.Reader, limit int) ([]byte, error) {
	var size [4]byte
	if _, err := io.ReadFull(r, size[:]); err != nil {
		return nil, err
	}

	n := int(binary.BigEndian.Uint32(size[:]))
	if n > limit {
		return nil, fmt.Errorf("a block of %d bytes: %w", n, ErrDamaged)
	}

	var b bytes.Buffer // grows with the data, not the declared length
	_, err := io.CopyN(&b, r, int64(n))
	if errors.Is(err, io.EOF) {
		return nil, errors.Join(io.ErrUnexpectedEOF, err)
	}
	if err != nil {
		return nil, err // a failed read does not show that the file is damaged
	}
	return b.Bytes(), nil
}

// readManifest reads the manifest and verifies it against address.
func readManifest(r io.Reader, address manifest.Sum) (manifest.Manifest, error) {
	b, err := readBlock(r, maxManifestSize)
	if err != nil {
		return manifest.Manifest{}, err
	}
	m, err := manifest.Read(b)
	if err != nil || m.Address() != address {
		return manifest.Manifest{}, fmt.Errorf("the manifest: %w", ErrDamaged)
	}
	return m, nil
}
