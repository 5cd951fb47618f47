package wire

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"okienko/office"
	"okienko/office/queue"
)

// snapshotMagic starts every snapshot and is followed by a version byte. Each version adds one
// section to the previous version. The lowest version that can contain the state is written, so an
// office that uses no newer feature keeps its bytes and hashes.
const (
	snapshotMagic       = "okienko"
	versionQueueOnly    = 1
	versionWithRegister = 2
	versionWithHistory  = 3
	versionWithPeople   = 4
	versionWithBookings = 5
	versionWithSignage  = 6
)

// maxSection is the maximum size of a section, and maxPrealloc the most that is allocated from a length
// prefix before the data has been read.
const (
	maxSection  = 1 << 30
	maxPrealloc = 16 << 20
)

// session and storedAnswer are the encoded forms of office.Session and office.Kept.
type session[Fact any] struct {
	Client  string               `json:"client"`
	Last    queue.Moment         `json:"last"`
	Answers []storedAnswer[Fact] `json:"answers"`
}

type storedAnswer[Fact any] struct {
	Seq    uint64       `json:"seq"`
	Answer answer[Fact] `json:"answer"`
}

// WriteState writes a snapshot of s. The same state always gives the same bytes.
//
// After the magic and the version come sections of JSON, each with its length and its checksum: the
// queue, the sessions, and, as far as the version has them, the register of machines, the sealed
// days, the people, the bookings and the screens.
func WriteState(w io.Writer, s *office.State) error {
	c, err := capture(s)
	if err != nil {
		return err
	}
	return c.Write(w)
}

// versionOf returns the lowest snapshot version that can contain s.
func versionOf(s *office.State) byte {
	switch {
	case !s.Signage.Empty():
		return versionWithSignage
	case !s.Bookings.Empty():
		return versionWithBookings
	case !s.People.Empty():
		return versionWithPeople
	case len(s.History.Sealed) > 0 || s.History.StatisticsBegin != "":
		return versionWithHistory
	case s.Machines.Founded():
		return versionWithRegister
	}
	return versionQueueOnly
}

// laterSections returns the sections that follow the queue and the sessions in a version.
func laterSections(s *office.State, version byte) []any {
	return []any{&s.Machines, &s.History, &s.People, &s.Bookings, &s.Signage}[:version-versionQueueOnly]
}

// ReadState reads a snapshot into a new state. A *bytes.Buffer is decoded in place, which is faster; the
// state keeps no reference to it.
func ReadState(r io.Reader) (*office.State, error) {
	magic := make([]byte, len(snapshotMagic)+1)
	if _, err := io.ReadFull(r, magic); err != nil {
		return nil, fmt.Errorf("read snapshot: %w: %v", ErrDamaged, err)
	}

	version := magic[len(snapshotMagic)]
	if string(magic[:len(snapshotMagic)]) != snapshotMagic || version < versionQueueOnly || version > versionWithSignage {
		return nil, fmt.Errorf("read snapshot: this is no snapshot that this program knows")
	}

	s := &office.State{}
	if err := readSection(r, &s.Queue); err != nil {
		return nil, err
	}
	var forms []session[json.RawMessage]
	if err := readSection(r, &forms); err != nil {
		return nil, err
	}
	if err := decodeSessions(s, forms); err != nil {
		return nil, err
	}

	for _, section := range laterSections(s, version) {
		if err := readSection(r, section); err != nil {
			return nil, err
		}
	}

	if n, _ := io.ReadFull(r, make([]byte, 1)); n > 0 {
		return nil, fmt.Errorf("read snapshot: %w: something follows its end", ErrDamaged)
	}
	s.Index()
	return s, nil
}

// readSection reads one section, and decodes its JSON into v.
func readSection(r io.Reader, v any) error {
	body, err := readSectionBody(r)
	if err != nil {
		return err
	}
	if err := json.Unmarshal(body, v); err != nil {
		return fmt.Errorf("read snapshot: %w", err)
	}
	return nil
}

// readSectionBody reads one section and verifies its checksum.
func readSectionBody(r io.Reader) ([]byte, error) {
	var size uint32
	if err := binary.Read(r, binary.BigEndian, &size); err != nil {
		return nil, fmt.Errorf("read snapshot: %w: %v", ErrDamaged, err)
	}
	if size > maxSection {
		return nil, fmt.Errorf("read snapshot: %w: a section of %d bytes", ErrDamaged, size)
	}

	withChecksum, err := readBytes(r, int(size))
	if errors.Is(err, io.EOF) {
		return nil, fmt.Errorf("read snapshot: %w: it ends too early", ErrDamaged)
	} else if err != nil {
		return nil, fmt.Errorf("read snapshot: %w", err)
	}

	body, err := verifyChecksum(withChecksum)
	if err != nil {
		return nil, fmt.Errorf("read snapshot: %w", err)
	}
	return body, nil
}

// readBytes returns the next n bytes, or io.EOF if there are fewer. A buffer's bytes are not copied.
func readBytes(r io.Reader, n int) ([]byte, error) {
	if b, ok := r.(*bytes.Buffer); ok && b.Len() >= n {
		return b.Next(n), nil
	}

	var b bytes.Buffer
	b.Grow(min(n, maxPrealloc) + bytes.MinRead)
	_, err := io.CopyN(&b, r, int64(n))
	return b.Bytes(), err
}

// sessionForms returns the sessions in the form in which they are encoded.
func sessionForms(sessions []office.Session) []session[queue.Event] {
	forms := make([]session[queue.Event], 0, len(sessions))
	for _, s := range sessions {
		form := session[queue.Event]{Client: s.Client, Last: s.Last}
		for _, k := range s.Answers {
			form.Answers = append(form.Answers, storedAnswer[queue.Event]{k.Seq, answerForm(k.Answer)})
		}
		forms = append(forms, form)
	}
	return forms
}

func decodeSessions(s *office.State, forms []session[json.RawMessage]) error {
	for _, form := range forms {
		decoded := office.Session{Client: form.Client, Last: form.Last}
		for _, k := range form.Answers {
			a, err := decodeAnswer(k.Answer)
			if err != nil {
				return err
			}
			decoded.Answers = append(decoded.Answers, office.Kept{Seq: k.Seq, Answer: a})
		}
		s.Sessions = append(s.Sessions, decoded)
	}
	return nil
}
