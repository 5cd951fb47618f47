package backup

import (
	"bytes"
	"compress/flate"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"io"

	"filippo.io/age"

	"okienko/cluster/internal/blob"
	"okienko/office"
	"okienko/office/manifest"
	"okienko/office/wire"
)

// ErrKey means that the key cannot decrypt the backup.
var ErrKey = errors.New("the key does not open this backup")

// ErrUnknown means that the file decrypts but is not a backup in a known format.
var ErrUnknown = errors.New("it is no backup that this program knows")

// Limits on the memory that a reader uses, whatever sizes a backup declares.
const (
	maxHeaderSize = 16 << 20
	maxStateSize  = 1 << 30
)

// Read decrypts a backup with a secret age key, verifies all of it, and returns its header and
// state.
//
// Each sealed day is passed in its stored form to keep, such as [blob.Store.Take], which must read
// it to the end and verify it. If keep is nil, days are only verified. Since keep is called before
// the rest is verified, its output must not be used if Read fails.
func Read(r io.Reader, secret string, keep func(stored io.Reader, address manifest.Sum) error) (Header, *office.State, error) {
	plain, err := decrypt(r, secret)
	if err != nil {
		return Header{}, nil, fmt.Errorf("read the backup: %w", err)
	}
	h, s, err := decode(plain, keep)
	if err != nil {
		return Header{}, nil, fmt.Errorf("read the backup: %w", err)
	}
	return h, s, nil
}

// decrypt returns a reader of the plaintext. The error is ErrKey if secret is not among the
// recipients.
func decrypt(r io.Reader, secret string) (io.Reader, error) {
	key, err := age.ParseX25519Identity(secret)
	if err != nil {
		return nil, fmt.Errorf("the key: %w", err)
	}

	plain, err := age.Decrypt(r, key)
	var noMatch *age.NoIdentityMatchError
	switch {
	case errors.As(err, &noMatch):
		return nil, ErrKey
	case err != nil:
		return nil, fmt.Errorf("%w: %v", ErrDamaged, err)
	}
	return plain, nil
}

// decode reads the decrypted content of a backup; see magic for its layout.
func decode(r io.Reader, keep func(io.Reader, manifest.Sum) error) (Header, *office.State, error) {
	if keep == nil {
		keep = blob.Prove
	}

	h, err := readHeader(r)
	if err != nil {
		return h, nil, err
	}

	var s *office.State
	err = readPart(r, h.State, func(part io.Reader) (err error) {
		s, err = readState(part, h.StateSum)
		return err
	})
	if err != nil {
		return h, nil, err
	}
	if err := h.checkAgainst(s); err != nil {
		return h, nil, err
	}

	for _, part := range h.Days {
		if err := readDay(r, part, keep); err != nil {
			return h, nil, err
		}
	}

	// Read to EOF: age detects truncation only there.
	if n, err := io.ReadFull(r, make([]byte, 1)); n > 0 || !errors.Is(err, io.EOF) {
		return h, nil, fmt.Errorf("its end: %w", errors.Join(ErrDamaged, err))
	}
	return h, s, nil
}

func readHeader(r io.Reader) (Header, error) {
	prefix := make([]byte, len(magic)+4)
	if _, err := io.ReadFull(r, prefix); err != nil {
		return Header{}, fmt.Errorf("its head: %w: %v", ErrDamaged, err)
	}
	if string(prefix[:len(magic)]) != magic {
		return Header{}, ErrUnknown
	}

	size := binary.BigEndian.Uint32(prefix[len(magic):])
	if size > maxHeaderSize {
		return Header{}, fmt.Errorf("its head has %d bytes: %w", size, ErrDamaged)
	}

	var text bytes.Buffer // grows with the data, not the declared length
	if _, err := io.CopyN(&text, r, int64(size)); err != nil {
		return Header{}, fmt.Errorf("its head: %w: %v", ErrDamaged, err)
	}
	return parseHeader(text.Bytes())
}

// readPart passes a part to take, then checks that it was read completely and matches its
// checksum.
func readPart(r io.Reader, p Part, take func(io.Reader) error) error {
	hash := sha256.New()
	part := &io.LimitedReader{R: r, N: p.Size}
	err := take(io.TeeReader(part, hash))
	if err == nil && (part.N > 0 || hex.EncodeToString(hash.Sum(nil)) != p.SHA256) {
		err = fmt.Errorf("its bytes are not those of its head: %w", ErrDamaged)
	}
	if err != nil {
		return fmt.Errorf("the part %s: %w", p.Name, err)
	}
	return nil
}

// readState decompresses and decodes the state. want is the checksum of the uncompressed bytes.
func readState(packed io.Reader, want string) (*office.State, error) {
	raw, err := io.ReadAll(io.LimitReader(flate.NewReader(packed), maxStateSize))
	if err == nil {
		_, err = io.Copy(io.Discard, packed) // bytes that flate left unread
	}
	if err != nil {
		return nil, fmt.Errorf("%w: %v", ErrDamaged, err)
	}

	if checksum(raw) != want {
		return nil, fmt.Errorf("its checksum is wrong: %w", ErrDamaged)
	}
	s, err := wire.ReadState(bytes.NewReader(raw))
	if err != nil {
		return nil, fmt.Errorf("%w: %v", ErrDamaged, err)
	}
	return s, nil
}

func readDay(r io.Reader, p Part, keep func(io.Reader, manifest.Sum) error) error {
	address, err := manifest.ParseSum(p.Name)
	if err != nil {
		return fmt.Errorf("the part %s: %w: %v", p.Name, ErrDamaged, err)
	}

	return readPart(r, p, func(part io.Reader) error {
		err := keep(part, address)
		if errors.Is(err, blob.ErrDamaged) {
			return fmt.Errorf("%w: %v", ErrDamaged, err)
		}
		return err
	})
}
