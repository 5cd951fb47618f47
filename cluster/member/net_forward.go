package member

import (
	"context"
	"sync"
	"time"

	"okienko/cluster"
	"okienko/cluster/member/internal/peers"
	"okienko/cluster/member/internal/transport"
	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/wire"
)

// pollInterval is how often a member tries to reach the leader.
const pollInterval = 20 * time.Millisecond

// forwarder is a follower's connection to the leader. It carries forwarded commands, and the
// leader's heartbeats with its log position.
type forwarder struct {
	mu              sync.Mutex          // guards what follows
	conn            *cluster.Connection // nil while there is none
	seq             uint64              // the number of the last forwarded command
	pending         map[uint64]reply    // the unanswered commands, by number
	leaderIndex     uint64              // the leader's applied index at its last heartbeat
	leaderIsCurrent bool                // the last heartbeat on conn was current
	split           feed.Twice          // from that heartbeat: whether the office runs twice
}

// forwardLoop maintains a connection to the leader until the member closes.
func (m *Member) forwardLoop(ctx context.Context) {
	changed, stop := m.leaderChanges()
	defer stop()

	for ctx.Err() == nil {
		var retry <-chan time.Time
		if _, id := m.raft.LeaderWithID(); id != "" && string(id) != m.cfg.ID {
			m.forwardTo(ctx, string(id))
			retry = time.After(pollInterval)
		}

		select {
		case <-ctx.Done():
		case <-changed:
		case <-retry:
		}
	}
}

// forwardTo holds a connection to a leader as long as it leads.
func (m *Member) forwardTo(ctx context.Context, leader string) {
	ctx, release := m.untilLeaderChanges(ctx, leader)
	defer release()

	dialCtx, cancel := context.WithTimeout(ctx, transport.Timeout)
	tlsConn, err := m.directory.Dial(dialCtx, leader, cluster.ProtocolWindow)
	cancel()
	if err != nil {
		return
	}

	conn := cluster.Attend(tlsConn)
	stop := context.AfterFunc(ctx, conn.Close)
	defer stop()
	defer conn.Close()
	defer m.forwarder.setConn(nil)
	if err := conn.Send(cluster.FollowFrame(peers.FollowNothing, m.cfg.Identity.Process)); err != nil {
		return
	}

	m.forwarder.setConn(conn)
	for {
		frame, err := conn.Receive(true)
		if err != nil {
			return
		}
		m.onLeaderFrame(frame)
	}
}

// untilLeaderChanges returns a context that ends as soon as this member no longer follows leader. A
// leader without power closes no connection, so forwarded commands would otherwise wait for a timeout
// while its successor is ready for them.
func (m *Member) untilLeaderChanges(ctx context.Context, leader string) (_ context.Context, release func()) {
	ctx, cancel := context.WithCancel(ctx)
	changed, stop := m.leaderChanges()

	var watching sync.WaitGroup
	watching.Go(func() {
		defer cancel()
		for ctx.Err() == nil {
			if _, current := m.raft.LeaderWithID(); string(current) != leader {
				return
			}
			select {
			case <-ctx.Done():
			case <-changed:
			}
		}
	})

	return ctx, func() {
		cancel()
		watching.Wait()
		stop()
	}
}

// onLeaderFrame handles a frame from the leader: an answer, or a heartbeat, which also carries the
// office's time.
func (m *Member) onLeaderFrame(frame cluster.Frame) {
	if frame.Kind != cluster.FrameBeat {
		m.forwarder.onAnswer(frame)
		return
	}
	if beat, err := cluster.ReadBeat(frame); err == nil {
		m.forwarder.onBeat(beat)
		if !beat.Unchecked {
			m.clock.Adopt(beat.Now.Time(), beat.ClockBacked)
		}
	}
}

// onBeat records the leader's log position.
func (f *forwarder) onBeat(b cluster.Beat) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.leaderIndex = b.Index
	f.leaderIsCurrent = b.Current
	f.split = b.Twice
}

// setConn replaces the connection. Senders waiting on the old one are told to retry.
func (f *forwarder) setConn(conn *cluster.Connection) {
	f.mu.Lock()
	waiting := f.pending
	f.conn = conn
	f.leaderIsCurrent = false
	f.split = feed.Twice{}
	f.pending = make(map[uint64]reply)
	f.mu.Unlock()

	for _, answer := range waiting {
		answer.retry()
	}
}

// send forwards a command to the leader.
func (f *forwarder) send(e office.Envelope, answer reply) {
	body, err := wire.EncodeEnvelope(e)
	if err != nil {
		answer.reject(err.Error())
		return
	}

	conn, number, othersPending := f.addPending(answer)
	if conn == nil {
		answer.retry()
		return
	}
	if err := conn.Submit(number, body, othersPending); err != nil {
		conn.Close() // its reader tells all senders to retry
	}
}

// addPending registers a reply that waits for the leader's answer. It returns the connection, the
// number for the request, and whether other replies are pending. Without a connection it registers
// nothing and returns nil.
func (f *forwarder) addPending(answer reply) (conn *cluster.Connection, number uint64, othersPending bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.conn == nil {
		return nil, 0, false
	}
	f.seq++
	f.pending[f.seq] = answer
	return f.conn, f.seq, len(f.pending) > 1
}

// onAnswer passes the leader's answer to the sender of the command.
func (f *forwarder) onAnswer(frame cluster.Frame) {
	f.mu.Lock()
	answer := f.pending[frame.Number]
	delete(f.pending, frame.Number)
	f.mu.Unlock()
	if answer != nil {
		answer(frame)
	}
}

// caughtUp reports whether index has reached the leader's last reported position. It is false
// until the leader has reported one.
func (f *forwarder) caughtUp(index uint64) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.leaderIsCurrent && index >= f.leaderIndex
}

// leaderSplitStatus returns what the leader's last heartbeat said about a split of the office.
func (f *forwarder) leaderSplitStatus() feed.Twice {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.split
}
