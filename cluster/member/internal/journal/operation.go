package journal

import (
	"encoding/binary"
	"errors"
	"math"
	"time"

	"github.com/hashicorp/raft"
)

// The kinds of operation, stored in the first byte of a frame's body.
const (
	opStore  = 1 // entries
	opDelete = 2 // a range of entries, both ends included
	opSet    = 3 // values such as the present term
	opNote   = 4 // no change; records the store's progress
)

// operation is what one frame does to the log. It is encoded as its kind, followed by the fields
// of that kind. Lists and byte strings begin with their length as a uvarint.
type operation struct {
	kind     byte
	entries  []*raft.Log // for opStore
	min, max uint64      // for opDelete
	values   []value     // for opSet
}

// value is a key of raft's stable store, with its value.
type value struct{ key, value []byte }

var errOperation = errors.New("an operation of the journal cannot be read")

// append appends the encoded operation.
func (o operation) append(b []byte) []byte {
	b = append(b, o.kind)
	switch o.kind {
	case opStore:
		b = binary.AppendUvarint(b, uint64(len(o.entries)))
		for _, l := range o.entries {
			b = appendEntry(b, l)
		}
	case opDelete:
		b = binary.AppendUvarint(b, o.min)
		b = binary.AppendUvarint(b, o.max)
	case opSet:
		b = binary.AppendUvarint(b, uint64(len(o.values)))
		for _, v := range o.values {
			b = appendBytes(appendBytes(b, v.key), v.value)
		}
	}
	return b
}

func appendEntry(b []byte, l *raft.Log) []byte {
	b = binary.AppendUvarint(b, l.Index)
	b = binary.AppendUvarint(b, l.Term)
	b = append(b, byte(l.Type))

	at := int64(math.MinInt64) // encodes the zero time
	if !l.AppendedAt.IsZero() {
		at = l.AppendedAt.UnixNano()
	}
	b = binary.BigEndian.AppendUint64(b, uint64(at))

	return appendBytes(appendBytes(b, l.Data), l.Extensions)
}

func appendBytes(b, v []byte) []byte {
	return append(binary.AppendUvarint(b, uint64(len(v))), v...)
}

// decodeOperation decodes a frame's body. The entries' bytes alias b.
func decodeOperation(b []byte) (operation, error) {
	r := reader{rest: b}
	o := operation{kind: r.byte()}
	switch o.kind {
	case opStore:
		for range r.count() {
			o.entries = append(o.entries, r.entry())
		}
	case opDelete:
		o.min = r.number()
		o.max = r.number()
	case opSet:
		for range r.count() {
			o.values = append(o.values, value{r.bytes(), r.bytes()})
		}
	case opNote:
	default:
		r.failed = true
	}

	if r.failed || len(r.rest) > 0 {
		return operation{}, errOperation
	}
	return o, nil
}

// reader decodes the parts of an operation. After an error it sets failed and returns zero values.
type reader struct {
	rest   []byte
	failed bool
}

// fail records that the input is malformed, and discards the rest of it.
func (r *reader) fail() {
	r.rest = nil
	r.failed = true
}

// number reads a uvarint.
func (r *reader) number() uint64 {
	n, size := binary.Uvarint(r.rest)
	if size <= 0 {
		r.fail()
		return 0
	}
	r.rest = r.rest[size:]
	return n
}

// count reads a number of items, each of which needs at least one remaining byte.
func (r *reader) count() uint64 {
	n := r.number()
	if n > uint64(len(r.rest)) {
		r.fail()
		return 0
	}
	return n
}

// take reads n bytes. If fewer remain, it returns enough zeros for a caller that decodes an
// integer.
func (r *reader) take(n uint64) []byte {
	if n > uint64(len(r.rest)) {
		r.fail()
		return make([]byte, min(n, 8))
	}
	b := r.rest[:n:n]
	r.rest = r.rest[n:]
	return b
}

func (r *reader) byte() byte { return r.take(1)[0] }

// bytes reads a byte string. An empty one is nil, as in raft.
func (r *reader) bytes() []byte {
	n := r.number()
	if n == 0 {
		return nil
	}
	return r.take(n)
}

func (r *reader) entry() *raft.Log {
	l := &raft.Log{Index: r.number(), Term: r.number(), Type: raft.LogType(r.byte())}
	if at := int64(binary.BigEndian.Uint64(r.take(8))); at != math.MinInt64 {
		l.AppendedAt = time.Unix(0, at)
	}
	l.Data = r.bytes()
	l.Extensions = r.bytes()
	return l
}
