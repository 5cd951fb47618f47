package sim

import (
	"context"
	"fmt"
	"sync"
	"time"

	"okienko/cluster"
	"okienko/internal/sys/sleep"
	"okienko/office/wire"
)

// maxStaleness is the maximum age of a committed entry that a member reporting itself current has
// not applied. Its last contact with the leader may be 1 s old, and the leader's log position
// another 1.5 s. A stalled connection may delay either of these, and then the beat, by 1.5 s
// before it is dropped.
const maxStaleness = 5 * time.Second

// reconnectDelay is the pause between two connections of a watcher.
const reconnectDelay = 50 * time.Millisecond

// watcher passes the log of one member to the ledgers, the simulation's reference copies of the
// log. There is a ledger for each incarnation: each rescue and each restore begins a new one. A
// watcher runs from its member's start until the member stops, and also checks the member's beats,
// its regular status messages.
//
// It connects with the certificate of the member's own machine. It never says which incarnation it
// knows, so that the office learns nothing from it.
type watcher struct {
	ledgerSet *ledgerSet
	dial      func(context.Context) (*cluster.Connection, error)
	name      string

	mu sync.Mutex // guards what follows
	memberView
}

// memberView is what a watcher knows of its member. The watcher of the member's next run starts from it.
type memberView struct {
	incarnation  incarnation
	index        uint64       // of the last entry that was read
	beat         cluster.Beat // the member's last status
	beatTime     time.Time    // when that came
	wasLeader    bool         // the last beat was a leader's
	electionsWon int          // times it became leader
}

func (w *watcher) snapshot() memberView {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.memberView
}

func (w *watcher) setPosition(in incarnation, index uint64) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.incarnation = in
	w.index = index
}

// run watches until the context ends.
func (w *watcher) run(ctx context.Context) {
	for ctx.Err() == nil {
		_ = w.follow(ctx) // faults break connections, so an error only means reconnecting
		sleep.For(ctx, reconnectDelay)
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.beat.Current = false // its member has stopped
}

// follow reads over one connection until it ends.
func (w *watcher) follow(ctx context.Context) error {
	conn, err := w.dial(ctx)
	if err != nil {
		return err
	}
	defer context.AfterFunc(ctx, conn.Close)()
	defer conn.Close()

	// A position in another incarnation's log means nothing, so start again from index 0.
	if latest := incarnationOf(conn.Peer().Incarnation); latest != w.snapshot().incarnation {
		w.setPosition(latest, 0)
	}
	if err := conn.Send(cluster.Frame{Kind: cluster.FrameFollow, Number: w.snapshot().index}); err != nil {
		return err
	}

	for {
		frame, err := conn.Receive(true /* expectBeats */)
		if err == nil {
			err = w.onFrame(frame)
		}
		if err != nil {
			return err
		}
	}
}

func (w *watcher) onFrame(frame cluster.Frame) error {
	switch frame.Kind {
	case cluster.FrameBeat:
		beat, err := cluster.ReadBeat(frame)
		if err != nil {
			return fmt.Errorf("a beat of %s: %w", w.name, err)
		}
		w.checkBeat(beat)
	case cluster.FramePacked:
		w.setPosition(w.checkState(frame), frame.Number)
	case cluster.FrameCommit:
		view := w.snapshot()
		w.ledgerSet.ledgerOf(view.incarnation).checkEntry(w.name, view.index, frame.Number, frame.Body)
		w.setPosition(view.incarnation, frame.Number)
	}
	return nil
}

// checkState compares a whole state with the log, and returns its incarnation.
func (w *watcher) checkState(frame cluster.Frame) incarnation {
	s, err := wire.ReadState(cluster.UnpackState(frame.Body))
	if err != nil {
		w.ledgerSet.failf("the state of %s cannot be read: %w", w.name, err)
		return incarnation{}
	}
	l := w.ledgerSet.ledgerOf(incarnationIn(s))

	// A state that is ahead of the ledger would be adopted without a comparison. Give the other
	// watchers time to deliver the missing entries first.
	if last := l.lastIndex(); 0 < last && last < frame.Number {
		time.Sleep(2 * reconnectDelay)
	}
	l.checkState(w.name, frame.Number, s)
	return l.incarnation
}

// checkBeat checks a beat against the ledger and records it.
func (w *watcher) checkBeat(beat cluster.Beat) {
	w.ledgerSet.checkMemberAlarms(w.name, beat)
	committedAt, isBehind := w.ledgerSet.ledgerOf(w.snapshot().incarnation).nextCommitTime(beat.Index)
	switch {
	case beat.Stopped != "":
		w.ledgerSet.failf("%s says that it is too old for %s", w.name, beat.Stopped)
	case beat.Current && isBehind && time.Since(committedAt) > maxStaleness:
		w.ledgerSet.failf("%s says that it is current at %d, and what follows was committed %v ago", w.name, beat.Index, time.Since(committedAt))
	}

	w.mu.Lock()
	defer w.mu.Unlock()
	isLeader := beat.Leader == beat.Member && beat.Current
	if isLeader && !w.wasLeader {
		w.electionsWon++
	}
	w.beat = beat
	w.beatTime = time.Now()
	w.wasLeader = isLeader
}

// isCurrent reports whether the member has applied all of a ledger's entries, and has reported
// itself current within the last second.
func (w memberView) isCurrent(l *ledger) bool {
	hasAllEntries := w.incarnation == l.incarnation && w.beat.Index >= l.lastIndex()
	return hasAllEntries && w.beat.Current && time.Since(w.beatTime) < time.Second
}

// fetch asks the member for its whole state.
func (w *watcher) fetch() (frame cluster.Frame, err error) {
	conn, err := w.dial(context.Background())
	if err != nil {
		return frame, err
	}
	defer conn.Close()
	// A member without a state sends only heartbeats, so the wait needs a limit.
	timeout := time.AfterFunc(time.Minute, func() { conn.Close() })
	defer timeout.Stop()

	err = conn.Send(cluster.Frame{Kind: cluster.FrameFollow})
	for err == nil && frame.Kind != cluster.FramePacked {
		frame, err = conn.Receive(true /* expectBeats */)
	}
	return frame, err
}
