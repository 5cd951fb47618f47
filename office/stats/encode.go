package stats

import (
	"encoding/binary"
	"errors"
	"fmt"

	"okienko/office/history"
	"okienko/office/queue"
)

// Summaries are stored so that a report over years need not read every ticket again. The format is
// the version byte, followed by the fields of the Summary in the order of Encode. A number is a
// varint. A string or a list is its length followed by its contents. To change the format, change
// Encode and Decode alike, and raise Version.

// Version is the first byte of every encoded summary. A summary of another version is rebuilt from
// its day.
const Version = 6

// ErrVersion indicates that a summary has a different version.
var ErrVersion = errors.New("the summary is of another version")

// errCorrupt indicates truncated data or an index out of range.
var errCorrupt = errors.New("these bytes are no summary")

// Encode returns the encoded summary, about fifteen bytes per visit.
func (s Summary) Encode() []byte {
	w := writer{Version}
	w.text(s.Date)
	w.number(len(s.Words))
	for _, word := range s.Words {
		w.text(word)
	}

	for _, list := range [][]Name{s.Departments, s.Services, s.Desks} {
		w.number(len(list))
		for _, n := range list {
			w.numbers(n.ID, n.Name)
		}
	}

	w.number(len(s.Visits))
	for i := range s.Visits {
		w.visit(&s.Visits[i])
	}

	w.number(len(s.Overs))
	for _, o := range s.Overs {
		w.numbers(o.Visit, o.Seconds, o.Number, o.By, o.Class, o.Rail)
	}

	w.number(len(s.Presence))
	for _, p := range s.Presence {
		w.numbers(p.Desk, p.Clerk, p.Department, p.Hour, p.Break, p.Busy, p.Idle, p.Empty, p.Untimed)
	}

	w.number(len(s.Done))
	for _, d := range s.Done {
		w.numbers(d.Visit, d.Service, d.Department, d.Count)
	}

	w.number(len(s.Appointments))
	for _, a := range s.Appointments {
		w.numbers(a.Service, a.Department, a.Source, a.Hour, int(a.Turnout))
	}

	w.number(len(s.Needs))
	for _, n := range s.Needs {
		w.text(string(n.Need))
		w.number(n.Count)
	}
	return w
}

// writer appends values to an encoded summary.
type writer []byte

func (w *writer) number(n int) { *w = binary.AppendUvarint(*w, uint64(n)) }

func (w *writer) numbers(all ...int) {
	for _, n := range all {
		w.number(n)
	}
}

func (w *writer) text(s string) {
	w.number(len(s))
	*w = append(*w, s...)
}

// The first number of an encoded visit packs its End (bits 0 to 2), its Outcome (bits 8 and 9) and
// these flags. bitTold, bitHasStay, bitAtHome and bitFamily also say which optional numbers follow.
const (
	bitFirst = 1 << (3 + iota) // bits 3 to 7
	bitCalled
	bitFlagged
	bitTold
	bitHasStay

	endMask     = 1<<3 - 1
	resultShift = 8 // position of the Outcome's two bits
	resultMask  = 1<<2 - 1

	bitFromCall = 1 << 10 // above the outcome
	bitUntimed  = 1 << 11
	bitAtDesk   = 1 << 12
	bitAtHome   = 1 << 13
	bitFamily   = 1 << 14
	bitCombined = 1 << 15
)

// bitIf returns bit if set is true, and otherwise 0.
func bitIf(bit int, set bool) int {
	if set {
		return bit
	}
	return 0
}

func (w *writer) visit(v *Visit) {
	bits := int(v.End) |
		bitIf(bitFirst, v.First) |
		bitIf(bitCalled, v.Called) |
		bitIf(bitFlagged, v.Flag) |
		bitIf(bitTold, v.Told) |
		bitIf(bitHasStay, v.Stay >= 0) |
		int(v.Result)<<resultShift |
		bitIf(bitFromCall, v.FromCall) |
		bitIf(bitUntimed, v.Untimed) |
		bitIf(bitAtDesk, v.AtDesk) |
		bitIf(bitAtHome, v.AtHome > 0) |
		bitIf(bitFamily, v.Companions > 0) |
		bitIf(bitCombined, v.Combined)

	w.numbers(bits, v.Service, v.Department, v.Desk, v.Clerk, v.Class, v.Source)
	*w = binary.AppendVarint(*w, int64(v.Began)) // signed: it is negative for a ticket that waited overnight
	w.numbers(v.Wait, v.Way, v.Serving, v.Parked)

	if v.AtHome > 0 {
		w.number(v.AtHome)
	}
	if v.Companions > 0 {
		w.number(v.Companions)
	}
	if v.Stay >= 0 {
		w.number(v.Stay)
	}
	if v.Told {
		w.numbers(v.From, v.To)
	}
}

// Decode decodes b into s, reusing the storage of s. It returns [ErrVersion] for a summary of
// another version, and another error for any other input that is not in Encode's format. After an
// error s is invalid.
func (s *Summary) Decode(b []byte) error {
	if len(b) == 0 || b[0] != Version {
		return ErrVersion
	}

	r := reader{b: b, at: 1, all: string(b)}
	s.Date = r.text()
	s.Words = r.list(s.Words, func(w *string) { *w = r.text() })
	r.words = len(s.Words)

	name := func(n *Name) {
		n.ID = r.wordIndex()
		n.Name = r.wordIndex()
	}
	s.Departments = r.list(s.Departments, name)
	s.Services = r.list(s.Services, name)
	s.Desks = r.list(s.Desks, name)

	s.Visits = r.list(s.Visits, r.visit)
	s.Overs = r.list(s.Overs, func(o *Over) {
		o.Visit = r.index(len(s.Visits))
		o.Seconds = r.number()
		o.Number = r.wordIndex()
		o.By = r.wordIndex()
		o.Class = r.wordIndex()
		o.Rail = r.wordIndex()
	})
	s.Presence = r.list(s.Presence, func(p *Presence) {
		p.Desk = r.wordIndex()
		p.Clerk = r.wordIndex()
		p.Department = r.wordIndex()
		p.Hour = r.index(24)
		p.Break = r.number()
		p.Busy = r.number()
		p.Idle = r.number()
		p.Empty = r.number()
		p.Untimed = r.number()
	})
	s.Done = r.list(s.Done, func(d *Done) {
		d.Visit = r.index(len(s.Visits))
		d.Service = r.wordIndex()
		d.Department = r.wordIndex()
		d.Count = r.number()
	})
	s.Appointments = r.list(s.Appointments, func(a *Appointment) {
		a.Service = r.wordIndex()
		a.Department = r.wordIndex()
		a.Source = r.wordIndex()
		a.Hour = r.index(24)
		a.Turnout = Turnout(r.index(int(turnoutCount)))
	})
	s.Needs = r.list(s.Needs, func(n *history.Needed) {
		n.Need = queue.Need(r.text())
		n.Count = r.number()
	})

	if r.failed || r.remaining() > 0 {
		return fmt.Errorf("read the summary of a day: %w", errCorrupt)
	}
	return nil
}

// reader reads values from an encoded summary. A bad value sets failed and reads as zero, so that
// Decode needs to check only once, at the end.
type reader struct {
	b      []byte
	at     int    // offset of the next byte
	all    string // b as a string, so that words need no allocation
	words  int    // number of words read, which bounds the indexes
	failed bool
}

// maxNumber is the upper limit of every number. As seconds, it is more than ten years.
const maxNumber = 1 << 30

func (r *reader) remaining() int { return len(r.b) - r.at }

// fail marks the input as bad; all later reads return zero values.
func (r *reader) fail() {
	r.failed = true
	r.at = len(r.b)
}

func (r *reader) number() int {
	if r.at < len(r.b) && r.b[r.at] < 0x80 { // fast path: most numbers fit one byte
		r.at++
		return int(r.b[r.at-1])
	}
	n, size := binary.Uvarint(r.b[r.at:])
	if size <= 0 || n > maxNumber {
		r.fail()
		return 0
	}
	r.at += size
	return int(n)
}

func (r *reader) signed() int {
	n, size := binary.Varint(r.b[r.at:])
	if size <= 0 || n > maxNumber || n < -maxNumber {
		r.fail()
		return 0
	}
	r.at += size
	return int(n)
}

// index reads an index that must be less than limit.
func (r *reader) index(limit int) int {
	n := r.number()
	if n >= limit {
		r.failed = true
		return 0
	}
	return n
}

func (r *reader) wordIndex() int { return r.index(r.words) }

func (r *reader) text() string {
	n := r.number()
	if n > r.remaining() {
		r.fail()
		return ""
	}
	r.at += n
	return r.all[r.at-n : r.at]
}

// list reads a length-prefixed list into buf, which it grows if necessary. It fails if the
// length exceeds the number of bytes left.
func (r *reader) list[T any](buf []T, read func(*T)) []T {
	n := r.number()
	if n > r.remaining() {
		r.fail()
		return buf[:0]
	}

	if cap(buf) < n {
		buf = make([]T, n)
	}
	buf = buf[:n]
	for i := range buf {
		if r.failed {
			break
		}
		read(&buf[i])
	}
	return buf
}

func (r *reader) visit(v *Visit) {
	bits := r.number()

	// The calls in this literal read the input in the order in which they appear, which must match
	// writer.visit.
	*v = Visit{
		End:      End(bits & endMask),
		Result:   Outcome(bits >> resultShift & resultMask),
		First:    bits&bitFirst != 0,
		Called:   bits&bitCalled != 0,
		Flag:     bits&bitFlagged != 0,
		Told:     bits&bitTold != 0,
		FromCall: bits&bitFromCall != 0,
		Untimed:  bits&bitUntimed != 0,
		AtDesk:   bits&bitAtDesk != 0,
		Combined: bits&bitCombined != 0,
		Stay:     -1,

		Service:    r.wordIndex(),
		Department: r.wordIndex(),
		Desk:       r.wordIndex(),
		Clerk:      r.wordIndex(),
		Class:      r.wordIndex(),
		Source:     r.wordIndex(),
		Began:      r.signed(),
		Wait:       r.number(),
		Way:        r.number(),
		Serving:    r.number(),
		Parked:     r.number(),
	}

	if bits&bitAtHome != 0 {
		v.AtHome = r.number()
	}
	if bits&bitFamily != 0 {
		v.Companions = r.number()
	}
	if bits&bitHasStay != 0 {
		v.Stay = r.number()
	}
	if v.Told {
		v.From = r.number()
		v.To = r.number()
	}

	hasUnknownFlag := bits >= 2*bitCombined // bitCombined is the highest
	if v.End >= endCount || v.Result >= outcomeCount || hasUnknownFlag {
		r.failed = true
	}
}
