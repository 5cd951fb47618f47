package cluster

import (
	"bufio"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"time"

	"okienko/internal/status/feed"
	"okienko/office/queue"
	"okienko/office/wire"
)

// In the window protocol, a client and a member exchange frames over a [Connection]. The client
// asks to follow the log, and then submits commands and asks questions. The member streams its
// state, the entries of the log, answers and heartbeats. A frame has a header, with its numbers in
// big-endian order, and a body:
//
//	size of the body (4 bytes) | kind (1 byte) | number (8 bytes) | body

// FollowNothing, as the Number of a FrameFollow, requests only answers and heartbeats.
const FollowNothing = ^uint64(0)

// FrameKind is the type of a frame.
type FrameKind byte

// The frames of the window protocol. A connection starts with FrameFollow. An answer is matched to
// its request by Number.
const (
	FrameFollow   FrameKind = 1  // to a member: send the log after Number; Body optionally identifies the sender
	FrameSubmit   FrameKind = 2  // to a member: put this envelope into the log
	FrameAnswer   FrameKind = 3  // from a member: the envelope's result
	FrameRetry    FrameKind = 4  // from a member: not now, ask again
	FrameState    FrameKind = 5  // from a member: the state after the log's entry Number
	FrameCommit   FrameKind = 6  // from a member: the log's entry Number
	FrameBeat     FrameKind = 7  // from a member: a heartbeat
	FrameRejected FrameKind = 8  // from a member: this envelope cannot go into the log
	FrameQuestion FrameKind = 9  // to a member: a Question, handled outside the log
	FrameReply    FrameKind = 10 // from a member: the Reply to a question
	FrameRemoved  FrameKind = 11 // from a member: the trouble for which it rejects this machine
	FramePing     FrameKind = 12 // from a member: liveness check; Number counts the starts of this program that it has seen
	FramePong     FrameKind = 13 // to a member: reply to ping Number
	FramePacked   FrameKind = 14 // from a member: a compressed FrameState
	FrameSoon     FrameKind = 15 // from a member: the state is being prepared; older clients ignore it
	FrameOutline  FrameKind = 16 // from a member: what the web program may know of the register
)

// Frame is one message of the window protocol.
type Frame struct {
	Kind   FrameKind
	Number uint64 // of the request, or of the log's entry
	Body   []byte
}

// Frame size limits: one command to a member, one state from a member.
const (
	maxRequestSize = wire.MaxPlanEnvelope + 1024
	maxFrameSize   = 256 << 20
)

// maxPreallocated is the most memory allocated for a body before its data arrives.
const maxPreallocated = 64 << 10

// The layout of a frame's header. The size of the body comes first.
const (
	kindOffset   = 4
	numberOffset = kindOffset + 1
	headerSize   = numberOffset + 8
)

// WriteFrame writes a frame. The caller flushes.
func WriteFrame(w *bufio.Writer, f Frame) error {
	head := binary.BigEndian.AppendUint32(w.AvailableBuffer(), uint32(len(f.Body)))
	head = append(head, byte(f.Kind))
	head = binary.BigEndian.AppendUint64(head, f.Number)

	if _, err := w.Write(head); err != nil {
		return err
	}
	_, err := w.Write(f.Body)
	return err
}

// ReadFrame reads the next frame, whose body may have at most limit bytes. The caller owns the
// body.
func ReadFrame(r *bufio.Reader, limit int) (Frame, error) {
	head, err := r.Peek(headerSize)
	if err == io.EOF && len(head) > 0 {
		err = io.ErrUnexpectedEOF
	}
	if err != nil {
		return Frame{}, err
	}

	size := int64(binary.BigEndian.Uint32(head[:kindOffset]))
	f := Frame{
		Kind:   FrameKind(head[kindOffset]),
		Number: binary.BigEndian.Uint64(head[numberOffset:]),
	}
	_, _ = r.Discard(headerSize) // it is buffered

	if size > int64(limit) {
		return Frame{}, fmt.Errorf("a frame of %d bytes is more than is allowed", size)
	}
	f.Body, err = readBody(r, size)
	if err != nil {
		return Frame{}, err
	}
	return f, nil
}

// readBody reads size bytes. It grows its buffer as the data arrives, at most doubling it, so that
// a false length cannot waste memory.
func readBody(r io.Reader, size int64) ([]byte, error) {
	var body []byte
	for int64(len(body)) < size {
		filled := len(body)
		growth := min(size-int64(filled), int64(max(filled, maxPreallocated)))
		body = append(body, make([]byte, growth)...)

		_, err := io.ReadFull(r, body[filled:])
		if err == io.EOF {
			return nil, io.ErrUnexpectedEOF
		}
		if err != nil {
			return nil, err
		}
	}
	return body, nil
}

// Beat is the heartbeat that a member sends a few times per second. It has the member's status;
// "it" in the comments below is that member.
type Beat struct {
	Member  string       `json:"member"`
	Now     queue.Moment `json:"now"`     // the member's clock, corrected to the leader's
	Current bool         `json:"current"` // it is in touch with a leader that has a majority
	Leader  string       `json:"leader,omitempty"`
	Index   uint64       `json:"index"`             // the last entry that it has applied
	Stopped string       `json:"stopped,omitempty"` // the command that its version cannot apply
	Trouble feed.Trouble `json:"ails,omitempty"`    // a problem to show at its machine
	Awaits  string       `json:"awaits,omitempty"`  // the name of the one computer without which nobody can lead

	AwaitsOld bool         `json:"awaits_old,omitempty"` // that computer is being replaced by one of the same name
	AwaitsWhy feed.Trouble `json:"awaits_why,omitempty"` // why that computer's member cannot run, although it is on

	Twice  feed.Twice `json:"twice,omitzero"`   // set if the office has split into two sides that both serve
	Forked bool       `json:"forked,omitempty"` // it has stopped serving, because another member's log differs from its own
	Voters int        `json:"voters,omitempty"` // how many members vote, as far as it knows; earlier releases do not say

	// Unchecked means that Now is from a clock that has just started, and was compared with no other.
	Unchecked bool `json:"unchecked,omitempty"`

	// ClockBacked means that Now is from a staff computer's clock, or from a clock that kept running
	// while its computer was off. Only other members are told.
	ClockBacked bool `json:"clock_backed,omitempty"`
}

// BeatEvery is the heartbeat interval.
const BeatEvery = 250 * time.Millisecond

// BeatFrame encodes a heartbeat.
func BeatFrame(b Beat) Frame {
	body, _ := json.Marshal(b) // plain fields: it cannot fail
	return Frame{Kind: FrameBeat, Body: body}
}

// ReadBeat decodes a heartbeat.
func ReadBeat(f Frame) (Beat, error) {
	var b Beat
	err := json.Unmarshal(f.Body, &b)
	return b, err
}
