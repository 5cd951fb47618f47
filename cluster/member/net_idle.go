package member

import (
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// idleFor is how long a request without news is held back. Heartbeats are never held, so leases and
// elections are unaffected.
const idleFor = 200 * time.Millisecond

// idleTransport keeps an idle leader quiet. Raft repeats the commit index to each follower every few
// milliseconds, which is most of an idle office's processor time. A repetition that the follower
// has already accepted is held until the leader stores a new entry; it then travels during the
// leader's own flush.
type idleTransport struct {
	network

	mu       sync.Mutex               // guards what follows
	accepted map[raft.ServerID]logEnd // by followers that know their whole log to be committed
	last     uint64                   // the newest entry that this member stores or has stored
	storing  chan struct{}            // closed when last changes
}

func newIdleTransport(n network) *idleTransport {
	return &idleTransport{network: n, accepted: make(map[raft.ServerID]logEnd), storing: make(chan struct{})}
}

// AppendEntries delivers a request, after a pause if it has no news.
func (t *idleTransport) AppendEntries(id raft.ServerID, at raft.ServerAddress, args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	if heartbeat(args) {
		return t.network.AppendEntries(id, at, args, resp)
	}
	end, settled := logEnd{args.Term, args.PrevLogEntry}, len(args.Entries) == 0 && args.LeaderCommitIndex == args.PrevLogEntry
	if news, repeated := t.takeAccepted(id, end); repeated && settled {
		select {
		case <-news:
		case <-time.After(idleFor):
		}
	}
	err := t.network.AppendEntries(id, at, args, resp)
	if err == nil && resp.Success && settled {
		t.mu.Lock()
		defer t.mu.Unlock()
		t.accepted[id] = end
	}
	return err
}

// takeAccepted reports whether a follower has accepted end and the log has not grown since, and
// forgets that. The channel is closed when the log grows.
func (t *idleTransport) takeAccepted(id raft.ServerID, end logEnd) (<-chan struct{}, bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	accepted := t.accepted[id]
	delete(t.accepted, id)
	return t.storing, accepted == end && t.last == end.index
}

// stores releases the held requests. It is called before entries up to index are written.
func (t *idleTransport) stores(index uint64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	close(t.storing)
	t.last, t.storing = index, make(chan struct{})
}
