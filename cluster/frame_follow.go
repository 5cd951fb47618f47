package cluster

import (
	"crypto/rand"
	"encoding/hex"
	"encoding/json"

	"okienko/office/queue"
)

// A client begins every connection with a [FrameFollow]. Its optional body tells the member which
// process is calling, and what that process knows about the state.

// Process identifies a running program on a machine. Members compare processes to detect two
// machines that share a key.
type Process struct {
	Place string `json:"place"` // unique among the machine's running programs
	Life  string `json:"life"`  // random ID of this run
}

// NewProcess returns a Process with a new run ID.
func NewProcess(place string) Process {
	var b [8]byte
	_, _ = rand.Read(b[:]) // never fails since Go 1.24
	return Process{Place: place, Life: hex.EncodeToString(b[:])}
}

// Told reports whether p is set. Only then is it compared with other processes.
func (p Process) Told() bool { return p.Place != "" && p.Life != "" }

// followBody is the body of a FrameFollow.
type followBody struct {
	Process
	CopyTime queue.Moment `json:"copy_time,omitempty"` // see ReadCopyTime
	Backed   Progress     `json:"backed,omitzero"`     // see ReadBacked
}

// FollowFrame returns the first frame of a connection, which requests the log after an index and
// identifies the sender.
func FollowFrame(after uint64, sender Process) Frame {
	return resumeFrame(after, followBody{Process: sender})
}

// resumeFrame is like [FollowFrame], for a sender that has a copy of the state and describes it in
// body.
func resumeFrame(after uint64, body followBody) Frame {
	f := Frame{Kind: FrameFollow, Number: after}
	if body.Told() || body.CopyTime != 0 {
		f.Body, _ = json.Marshal(body) // plain fields: it cannot fail
	}
	return f
}

// readFollowBody returns the body of a FrameFollow, or the zero value if it has no valid body.
func readFollowBody(f Frame) (body followBody) {
	if err := json.Unmarshal(f.Body, &body); err != nil {
		return followBody{}
	}
	return body
}

// ReadCopyTime returns the time of the state that the sender of a FrameFollow has, or zero if it names none.
// Two logs that have forked have different times at the same index.
func ReadCopyTime(f Frame) queue.Moment { return readFollowBody(f).CopyTime }

// ReadBacked returns the progress of the newest state that the sender of a FrameFollow saw while
// several members voted, or zero if it names none.
func ReadBacked(f Frame) Progress { return readFollowBody(f).Backed }

// ReadProcess returns the sender of a FrameFollow, or the zero Process if it names none.
func ReadProcess(f Frame) Process { return readFollowBody(f).Process }
