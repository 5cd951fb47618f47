package member

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

// follower is a network whose peer accepts everything, unless it is told to refuse.
type follower struct {
	network // its other methods are unused
	refuses bool
}

func (f *follower) AppendEntries(_ raft.ServerID, _ raft.ServerAddress, _ *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	resp.Success = !f.refuses
	return nil
}

func TestOnlyARequestWithoutNewsIsHeld(t *testing.T) {
	type request = raft.AppendEntriesRequest
	settled, uncommitted := request{Term: 2, PrevLogEntry: 7, LeaderCommitIndex: 7}, request{Term: 2, PrevLogEntry: 7, LeaderCommitIndex: 6}
	for name, c := range map[string]struct {
		first, then request
		refuses     bool
		meanwhile   func(*idleTransport)
		held        time.Duration
	}{
		"a repetition":           {first: settled, then: settled, held: idleFor},
		"a heartbeat":            {first: settled, then: request{Term: 2}},
		"a new commit":           {first: uncommitted, then: settled},
		"a commit that may come": {first: uncommitted, then: uncommitted},
		"a new term":             {first: settled, then: request{Term: 3, PrevLogEntry: 7, LeaderCommitIndex: 7}},
		"entries":                {first: settled, then: request{Term: 2, PrevLogEntry: 7, LeaderCommitIndex: 7, Entries: []*raft.Log{{Index: 8}}}},
		"after a refusal":        {first: settled, then: settled, refuses: true},
		"the log has grown":      {first: settled, then: settled, meanwhile: func(n *idleTransport) { n.stores(8) }},
		"the log grows": {first: settled, then: settled, held: time.Millisecond, meanwhile: func(n *idleTransport) {
			time.AfterFunc(time.Millisecond, func() { n.stores(8) })
		}},
	} {
		synctest.Test(t, func(t *testing.T) {
			n, began := newIdleTransport(&follower{refuses: c.refuses}), time.Now()
			n.stores(7)
			_ = n.AppendEntries("m2", "m2", &c.first, &raft.AppendEntriesResponse{})
			if c.meanwhile != nil {
				c.meanwhile(n)
			}
			_ = n.AppendEntries("m2", "m2", &c.then, &raft.AppendEntriesResponse{})
			if held := time.Since(began); held != c.held {
				t.Errorf("%s: held for %v, want %v", name, held, c.held)
			}
		})
	}
}
