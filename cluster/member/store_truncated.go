package member

import (
	"context"
	"errors"
	"slices"
	"sync"

	"github.com/hashicorp/raft"

	"okienko/cluster"
	"okienko/internal/sys/sleep"
	"okienko/office/machines"
)

// A store can lose the tail of its log, if a disk ignored a flush before a power cut or an old
// copy was restored. The remaining entries are valid, but a lost one may have been committed
// because this member had it. The member therefore grants and requests votes as if it still had
// the whole log: never for a candidate whose log ends earlier. DESIGN.md explains why that is
// enough.

// termKey is the name under which raft stores the newest term.
const termKey = "CurrentTerm"

// end returns the end of the log, or of the snapshot if that is later.
func (s *store) end() (end logEnd, err error) {
	list, err := s.snapshots.List()
	if err != nil {
		return end, err
	}
	if len(list) > 0 {
		end = logEnd{list[0].Term, list[0].Index}
	}
	last, err := s.logs.LastIndex()
	if err != nil || last <= end.index {
		return end, err
	}
	var entry raft.Log
	err = s.logs.GetLog(last, &entry)
	return logEnd{entry.Term, entry.Index}, err
}

// findLosses compares the store with what its member has acknowledged.
func (s *store) findLosses(cfg Config, l label, journalLost bool) error {
	end, err := s.end()
	if err != nil {
		return storageFault(cfg.Dir, err)
	}
	committed, err := readCommit(cfg.Dir)
	if err != nil {
		return storageFault(cfg.Dir, err)
	}
	term, _ := s.logs.GetUint64([]byte(termKey)) // zero if absent
	told := openAcknowledged(cfg.Dir, l, end, term)
	s.logs.acks, s.closers = told, append(s.closers, told)
	if journalLost {
		told.lose(unknownEnd)
	}
	if committed.index > end.index {
		told.lose(logEnd{committed.term, committed.index})
	}
	if told.missing() != (logEnd{}) {
		cfg.Log.Warn("the end of the log is missing: this member votes for nobody who lacks it, too, until it has caught up",
			"last", end.index, "term", end.term)
	}
	if told.last.term <= term {
		return nil
	}
	// Assume that it has already voted in the forgotten term, for an unknown candidate.
	err = errors.Join(
		s.logs.SetUint64([]byte("LastVoteTerm"), told.last.term), s.logs.Set([]byte("LastVoteCand"), []byte("forgotten")),
		s.logs.SetUint64([]byte(termKey), told.last.term))
	if err != nil {
		return storageFault(cfg.Dir, err)
	}
	return nil
}

// errLacking blocks the vote requests of a member that has lost entries.
var errLacking = errors.New("this member has had more of the log than it has now")

// voteFilter wraps the transport of a member that has lost entries. In both directions, it blocks
// vote requests from candidates that lack them.
type voteFilter struct {
	network
	told   *acknowledged
	calls  chan raft.RPC
	closed chan struct{}
	once   sync.Once
}

func newVoteFilter(n network, told *acknowledged) *voteFilter {
	c := &voteFilter{network: n, told: told, calls: make(chan raft.RPC), closed: make(chan struct{})}
	go c.sift()
	return c
}

// Consumer returns the filtered incoming RPCs.
func (c *voteFilter) Consumer() <-chan raft.RPC { return c.calls }

func (c *voteFilter) sift() {
	for {
		select {
		case <-c.closed:
			return
		case call := <-c.network.Consumer():
			if c.refuses(call) {
				continue
			}
			select {
			case c.calls <- call:
			case <-c.closed:
				return
			}
		}
	}
}

// refuses denies a vote request from a candidate that lacks the lost entries, and reports whether
// it did.
func (c *voteFilter) refuses(call raft.RPC) bool {
	switch v := call.Command.(type) {
	case *raft.RequestVoteRequest:
		if c.lacks(v.LastLogTerm, v.LastLogIndex) {
			call.Respond(&raft.RequestVoteResponse{RPCHeader: v.RPCHeader, Term: v.Term}, nil)
			return true
		}
	case *raft.RequestPreVoteRequest:
		if c.lacks(v.LastLogTerm, v.LastLogIndex) {
			call.Respond(&raft.RequestPreVoteResponse{RPCHeader: v.RPCHeader, Term: v.Term}, nil)
			return true
		}
	}
	return false
}

func (c *voteFilter) lacks(term, index uint64) bool {
	return logEnd{term, index}.before(c.told.missing())
}

// RequestVote asks another member for its vote.
func (c *voteFilter) RequestVote(id raft.ServerID, at raft.ServerAddress, args *raft.RequestVoteRequest, resp *raft.RequestVoteResponse) error {
	if c.lacks(args.LastLogTerm, args.LastLogIndex) {
		return errLacking
	}
	return c.network.RequestVote(id, at, args, resp)
}

// RequestPreVote asks another member whether it would vote for this one.
func (c *voteFilter) RequestPreVote(id raft.ServerID, at raft.ServerAddress, args *raft.RequestPreVoteRequest, resp *raft.RequestPreVoteResponse) error {
	if c.lacks(args.LastLogTerm, args.LastLogIndex) {
		return errLacking
	}
	return c.network.RequestPreVote(id, at, args, resp)
}

// Close closes the transport.
func (c *voteFilter) Close() error {
	c.once.Do(func() { close(c.closed) })
	return c.network.Close()
}

// awaitLostEntries waits until the store has regained its lost entries, then clears the loss.
func (m *Member) awaitLostEntries(ctx context.Context) {
	told := m.store.logs.acks
	for ctx.Err() == nil && told.missing() != (logEnd{}) {
		if end, err := m.store.end(); err == nil && m.caughtUp(end) {
			told.settle(end)
			m.cfg.Log.Info("what was missing of the log is there again", "last", end.index, "term", end.term)
			return
		}
		if _, known := m.leader(); !known {
			m.surveyVoters(ctx)
		}
		sleep.For(ctx, lookAgain)
	}
}

// caughtUp reports whether a log that ends at end has all that the leader has: the entries from
// before its election, which precede its first entry, and those that it has answered since.
func (m *Member) caughtUp(end logEnd) bool {
	return m.current() && end.term == m.raft.CurrentTerm()
}

// survey returns the log positions of the members that answer, this one included.
func (m *Member) survey(ctx context.Context) (map[machines.ID]cluster.Stored, error) {
	ctx, cancel := context.WithTimeout(ctx, probeFor)
	defer cancel()
	others := slices.DeleteFunc(slices.Clone(m.cfg.Members), func(o cluster.Member) bool { return o.ID == m.cfg.ID })
	for _, a := range m.callable() {
		if a.Machine != m.cfg.ID {
			others = append(others, cluster.Member{ID: a.Machine, Address: a.Address})
		}
	}
	found := cluster.Survey(ctx, m.cfg.Identity, others)
	own, err := m.stored()
	found[own.Machine] = own
	return found, err
}

// surveyVoters asks all voters for their log positions. If all of them answer, nobody else can have
// the lost entries, so the one with the newest log may lead.
func (m *Member) surveyVoters(ctx context.Context) {
	found, err := m.survey(ctx)
	if err != nil {
		return
	}
	most := cluster.Newest(found)
	if len(most.Voters) == 0 { // only empty stores answer, and none knows who else has to
		return
	}
	for _, v := range most.Voters {
		if one, answers := found[v]; !answers || one.Works {
			return
		}
	}
	m.store.logs.acks.giveUp(logEnd{most.Term, most.Index})
}
