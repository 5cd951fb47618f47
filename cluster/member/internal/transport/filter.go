package transport

import (
	"bytes"
	"io"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"okienko/cluster/member/internal/logpos"
)

// Guard decides what may pass between raft and the other members. Its methods are called concurrently.
type Guard interface {
	// CheckPeer returns an error if nothing at all may pass to or from a member.
	CheckPeer(id string) error

	// CheckSending returns an error if a member may not be sent entries or heartbeats yet.
	CheckSending(id string) error

	// CheckVote returns an error if no vote may pass to or from a member, for a candidate whose log ends at end.
	CheckVote(id string, end logpos.Position) error

	// FilterEntries returns a response or an error for a request that must not reach raft.
	// Otherwise it returns neither, and may trim the request.
	FilterEntries(*raft.AppendEntriesRequest) (*raft.AppendEntriesResponse, error)

	// FilterSnapshot returns an error for a snapshot that must not reach raft. It may read the
	// body, which raft still gets whole.
	FilterSnapshot(request *raft.InstallSnapshotRequest, body io.Reader) error

	// IsNewerNonVoter reports whether a candidate is not a voter in this member's configuration,
	// but has a newer log.
	IsNewerNonVoter(id string, end logpos.Position) bool

	// HasLeader reports whether this member is in touch with a leader, or leads.
	HasLeader() bool
}

// filterTransport asks the [Guard] about messages in both directions, and so adds three rules to
// raft's own:
//
//   - A member exchanges no messages with a member whose log has forked.
//   - A member that has lost entries votes as if it still had them.
//   - A candidate with a newer log is heard even if it is not a voter in this member's
//     configuration, because the newer log may contain its promotion.
type filterTransport struct {
	network
	cfg        Config
	isPastTerm func(term uint64) bool
	calls      chan raft.RPC // the incoming calls that have passed the filter
	closed     chan struct{}
	once       sync.Once
}

// newFilterTransport returns a filter that passes on nothing but heartbeats until run is called.
func newFilterTransport(n network, cfg Config, isPastTerm func(term uint64) bool) *filterTransport {
	return &filterTransport{
		network:    n,
		cfg:        cfg,
		isPastTerm: isPastTerm,
		calls:      make(chan raft.RPC),
		closed:     make(chan struct{}),
	}
}

// Consumer returns the calls that may reach raft.
func (t *filterTransport) Consumer() <-chan raft.RPC { return t.calls }

// run filters the incoming calls until the transport is closed.
func (t *filterTransport) run() {
	for {
		select {
		case <-t.closed:
			return
		case call := <-t.network.Consumer():
			if t.intercept(&call) {
				continue
			}
			select {
			case t.calls <- call:
			case <-t.closed:
				return
			}
		}
	}
}

// SetHeartbeatHandler filters the heartbeats on raft's fast path too. A heartbeat from a refused
// leader would depose this member's leader.
func (t *filterTransport) SetHeartbeatHandler(fast func(raft.RPC)) {
	t.network.SetHeartbeatHandler(func(call raft.RPC) {
		if !t.intercept(&call) {
			fast(call)
		}
	})
}

// intercept responds to a call that must not reach raft, and reports whether it did so.
func (t *filterTransport) intercept(call *raft.RPC) bool {
	answer, err := t.filter(call)
	if answer == nil && err == nil {
		return false
	}

	if call.Reader != nil {
		_, _ = io.Copy(io.Discard, call.Reader) // the sender reads no answer before it has sent its snapshot
	}
	call.Respond(answer, err)
	return true
}

// filter returns the response or the error for a request that must not reach raft. It returns
// neither for a request that may pass, which it may have modified.
func (t *filterTransport) filter(call *raft.RPC) (answer any, err error) {
	if from, hasHeader := call.Command.(raft.WithRPCHeader); hasHeader {
		if err := t.cfg.Guard.CheckPeer(string(from.GetRPCHeader().ID)); err != nil {
			return nil, err
		}
	}

	switch r := call.Command.(type) {
	case *raft.AppendEntriesRequest:
		response, err := t.cfg.Guard.FilterEntries(r)
		if response == nil {
			return nil, err
		}
		return response, nil

	case *raft.InstallSnapshotRequest:
		var read bytes.Buffer
		err := t.cfg.Guard.FilterSnapshot(r, io.TeeReader(call.Reader, &read))
		call.Reader = io.MultiReader(&read, call.Reader)
		return nil, err

	case *raft.RequestPreVoteRequest:
		end := logpos.At(r.LastLogTerm, r.LastLogIndex)
		isBarred := t.cfg.Guard.CheckVote(string(r.ID), end) != nil
		isNewerNonVoter := !isBarred && t.cfg.Guard.IsNewerNonVoter(string(r.ID), end)
		if isBarred || isNewerNonVoter && !t.isPastTerm(r.Term) {
			// Respond in raft's place, since raft refuses every candidate that is not a voter.
			granted := !isBarred && !t.cfg.Guard.HasLeader()
			return &raft.RequestPreVoteResponse{RPCHeader: r.RPCHeader, Term: r.Term, Granted: granted}, nil
		}

	case *raft.RequestVoteRequest:
		end := logpos.At(r.LastLogTerm, r.LastLogIndex)
		if t.cfg.Guard.CheckVote(string(r.ID), end) != nil {
			return &raft.RequestVoteResponse{RPCHeader: r.RPCHeader, Term: r.Term}, nil
		}
		if t.cfg.Guard.IsNewerNonVoter(string(r.ID), end) {
			r.ID = nil // without an ID, as in the protocol's earlier form, raft does not check that it is a voter
		}
	}
	return nil, nil
}

// RequestVote asks another member for its vote.
func (t *filterTransport) RequestVote(id raft.ServerID, at raft.ServerAddress, args *raft.RequestVoteRequest, resp *raft.RequestVoteResponse) error {
	if err := t.cfg.Guard.CheckVote(string(id), logpos.At(args.LastLogTerm, args.LastLogIndex)); err != nil {
		return err
	}
	return t.network.RequestVote(id, at, args, resp)
}

// RequestPreVote asks another member whether it would vote for this one.
func (t *filterTransport) RequestPreVote(id raft.ServerID, at raft.ServerAddress, args *raft.RequestPreVoteRequest, resp *raft.RequestPreVoteResponse) error {
	if err := t.cfg.Guard.CheckVote(string(id), logpos.At(args.LastLogTerm, args.LastLogIndex)); err != nil {
		return err
	}
	return t.network.RequestPreVote(id, at, args, resp)
}

// AppendEntries delivers a request if the guard allows it. It sends nothing to a refused member,
// whose term would depose this leader.
func (t *filterTransport) AppendEntries(id raft.ServerID, at raft.ServerAddress, args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	if err := t.cfg.Guard.CheckPeer(string(id)); err != nil {
		return err
	}
	if err := t.cfg.Guard.CheckSending(string(id)); err != nil {
		return err
	}

	if t.cfg.BeforeSend != nil && !IsHeartbeat(args) {
		t.cfg.BeforeSend()
	}

	err := t.network.AppendEntries(id, at, args, resp)
	if err == nil && resp.Term > args.Term {
		t.adoptTerm(args.RPCHeader, resp.Term)
	}
	return err
}

// adoptTerm makes raft adopt a newer term, by passing it a request for a vote in that term, which
// raft must refuse because of its empty log.
//
// By itself, a leader that sees a newer term in a response only steps down, and it learns terms
// only from voters. A returning member without a vote would depose it once for each term between
// them.
func (t *filterTransport) adoptTerm(own raft.RPCHeader, term uint64) {
	own.ID = nil
	request := &raft.RequestVoteRequest{RPCHeader: own, Term: term, LeadershipTransfer: true}
	select {
	case t.calls <- raft.RPC{Command: request, RespChan: make(chan raft.RPCResponse, 1)}:
	case <-time.After(t.cfg.HeartbeatTimeout): // raft may be shutting down
	}
}

// Close closes the transport.
func (t *filterTransport) Close() error {
	t.once.Do(func() { close(t.closed) })
	return t.network.Close()
}
