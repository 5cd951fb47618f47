// Package transport carries raft's messages between members, and works around raft's faults on the way. The member's
// DESIGN.md lists those.
//
// It is a stack of layers, each in a file of its own. From raft down to the network they are heartbeat, retry, commit,
// term, filter and stream.
package transport

import (
	"context"
	"log/slog"
	"net"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

// Timeout is the timeout for each message between members.
const Timeout = 3 * time.Second

// maxIdleConns is how many idle connections are kept to each member.
const maxIdleConns = 3

// network is the transport interface that raft uses, plus CloseStreams.
type network interface {
	raft.Transport
	raft.WithPreVote
	raft.WithClose
	CloseStreams()
}

// Config configures a Transport.
type Config struct {
	ID       string
	Dial     func(ctx context.Context, member string) (net.Conn, error)
	Accepted <-chan net.Conn // from other members
	Guard    Guard
	Log      *slog.Logger

	HeartbeatTimeout time.Duration // raft's
	Tick             time.Duration // at which heartbeats leave

	IsBusy        func() bool   // many commands are under way
	GatherTimeout time.Duration // how long a busy leader then waits for its next entry

	BeforeSend func() // lets tests delay all requests to append but heartbeats
}

// Transport is a raft.Transport. It passes raft nothing but heartbeats until Start is called.
type Transport struct {
	network // the top layer
	self    raft.ServerID
	retry   *retryTransport
	commit  *commitTransport
	filter  *filterTransport
	raft    atomic.Pointer[raft.Raft]

	handOverFailed atomic.Pointer[time.Time] // when raft last tried one in vain
}

// New returns a transport for a raft that is yet to be made.
func New(cfg Config) *Transport {
	t := &Transport{self: raft.ServerID(cfg.ID)}
	t.filter = newFilterTransport(raft.NewNetworkTransportWithConfig(&raft.NetworkTransportConfig{
		Stream:          &streamLayer{cfg.ID, cfg.Dial, cfg.Accepted, make(chan struct{})},
		MaxPool:         maxIdleConns,
		MaxRPCsInFlight: 1, // pipelining gains nothing here and can strand a follower
		Timeout:         Timeout,
		Logger:          RaftLog(cfg.Log),
	}), cfg, t.IsPastTerm)
	t.commit = newCommitTransport(newTermTransport(t.filter, t.isFollowerIn), t.committedIn, cfg.IsBusy, cfg.GatherTimeout)
	t.retry = newRetryTransport(t.commit, t.isWorthWaitingFor)
	t.network = newTickTransport(t.retry, cfg.Tick)
	return t
}

// Start begins to pass calls to r.
func (t *Transport) Start(r *raft.Raft) {
	t.raft.Store(r)
	go t.filter.run()
}

// StopRaft shuts raft down, which a delivery that waits for a member would prevent.
func (t *Transport) StopRaft() {
	t.retry.unblockWaits()
	_ = t.raft.Load().Shutdown().Error()
}

// OnCommit must be called for each committed entry.
func (t *Transport) OnCommit(entry *raft.Log) { t.commit.onCommit(entry) }

// SendHeartbeatNow sends a heartbeat to a member that has just called, if this one is its leader.
func (t *Transport) SendHeartbeatNow(id string) { t.retry.sendHeartbeatNow(raft.ServerID(id)) }

// AdoptTerm makes raft take a newer term, as the answer of a member in that term does. It is for tests.
func (t *Transport) AdoptTerm(term uint64) {
	t.filter.adoptTerm(raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, Addr: []byte(t.self)}, term)
}

// IsPastTerm reports whether raft will refuse a request for its term. A deposed leader's entries may differ.
func (t *Transport) IsPastTerm(term uint64) bool { return term < t.raft.Load().CurrentTerm() }
