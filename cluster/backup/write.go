package backup

import (
	"bytes"
	"compress/flate"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"

	"filippo.io/age"

	"okienko/cluster/internal/blob"
	"okienko/office"
	"okienko/office/manifest"
)

// magic starts the plaintext of every backup, and includes the format version. It is followed by
// the header's length (four bytes, big-endian), the header in JSON, the compressed state, and the
// days in the order of the header.
const magic = "okienko backup 1\n"

// content is a backup ready to be written.
type content struct {
	header Header
	packed []byte // the compressed state
	blobs  *blob.Store
}

// collectContent builds the content and header of a backup. raw is the state s in encoded form. Each finished ("sealed")
// day of the office's history is a file in blobs, and is read once here for its checksum. Days that this machine lacks are
// only counted; other machines have them.
func collectContent(header Header, raw []byte, s *office.State, blobs *blob.Store) (content, error) {
	packed, err := compress(raw)
	if err != nil {
		return content{}, err
	}

	h := header
	h.Office = s.Machines.Office
	h.Incarnation = s.Machines.Incarnation
	h.State = Part{Name: "state", Size: int64(len(packed)), SHA256: checksum(packed)}
	h.StateSum = checksum(raw)

	// Whatever the caller's header says of days and media is replaced by what is found below.
	h.Days = nil
	h.Lacks = 0
	h.Media = nil
	for _, file := range s.Signage.Files() {
		h.Media = append(h.Media, mediaName(file, s.Machines.Recovery))
	}

	days, err := sealedAddresses(s)
	if err != nil {
		return content{}, err
	}
	for _, address := range days {
		part, err := describeDay(blobs, address)
		switch {
		case errors.Is(err, fs.ErrNotExist) || errors.Is(err, errUnusableDay):
			h.Lacks++
		case err != nil:
			return content{}, err
		default:
			h.Days = append(h.Days, part)
		}
	}
	return content{header: h, packed: packed, blobs: blobs}, nil
}

// errUnusableDay means that a day's file is damaged or cannot be read. The backup leaves that day out.
var errUnusableDay = errors.New("the day's file is unusable")

// describeDay verifies a day's file and returns its size and checksum.
func describeDay(blobs *blob.Store, address manifest.Sum) (Part, error) {
	stored, size, err := blobs.Stored(address)
	if err != nil {
		return Part{}, err
	}
	defer stored.Close()

	hash := sha256.New()
	if err := blob.Prove(io.TeeReader(stored, hash), address); err != nil {
		return Part{}, fmt.Errorf("%w: %w", errUnusableDay, err)
	}
	return Part{Name: address.String(), Size: size, SHA256: hex.EncodeToString(hash.Sum(nil))}, nil
}

// size returns the total size of the parts in bytes. Encryption adds less than 0.1%.
func (c content) size() uint64 {
	n := uint64(c.header.State.Size)
	for _, d := range c.header.Days {
		n += uint64(d.Size)
	}
	return n
}

// encrypt writes the output of encode to w, encrypted to recipients.
func encrypt(w io.Writer, encode func(io.Writer) error, recipients ...string) error {
	var to []age.Recipient
	for _, r := range recipients {
		//lint:ignore SA1019 stored keys and older members use X25519
		recipient, err := age.ParseX25519Recipient(r)
		if err != nil {
			return fmt.Errorf("seal to %q: %w", r, err)
		}
		to = append(to, recipient)
	}

	encrypted, err := age.Encrypt(w, to...)
	if err != nil {
		return fmt.Errorf("seal: %w", err)
	}
	if err := encode(encrypted); err != nil {
		return err
	}
	return encrypted.Close()
}

// encode writes the plaintext of the backup.
func (c content) encode(w io.Writer) error {
	head, err := json.Marshal(c.header)
	if err != nil {
		return err
	}

	prefix := binary.BigEndian.AppendUint32([]byte(magic), uint32(len(head)))
	if _, err := w.Write(append(prefix, head...)); err != nil {
		return err
	}
	if _, err := w.Write(c.packed); err != nil {
		return err
	}

	for _, part := range c.header.Days {
		if err := c.encodeDay(w, part); err != nil {
			return err
		}
	}
	return nil
}

func (c content) encodeDay(w io.Writer, part Part) error {
	address, err := manifest.ParseSum(part.Name)
	if err != nil {
		return err
	}
	stored, _, err := c.blobs.Stored(address)
	if err != nil {
		return err
	}
	defer stored.Close()

	n, err := io.Copy(w, stored)
	if err == nil && n != part.Size {
		err = fmt.Errorf("the day %s has changed while it was read", part.Name)
	}
	return err
}

func compress(raw []byte) ([]byte, error) {
	var b bytes.Buffer
	w, err := flate.NewWriter(&b, flate.DefaultCompression)
	if err == nil {
		_, err = w.Write(raw)
	}
	if err == nil {
		err = w.Close()
	}
	if err != nil {
		return nil, fmt.Errorf("compress the state: %w", err)
	}
	return b.Bytes(), nil
}

// checksum returns the SHA-256 of b in hexadecimal.
func checksum(b []byte) string {
	s := sha256.Sum256(b)
	return hex.EncodeToString(s[:])
}
