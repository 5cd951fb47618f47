package member

import (
	"context"
	"errors"
	"time"

	"okienko/cluster/member/internal/fault"
	"okienko/internal/status/feed"
)

// Watch holds the timeouts of the disk watchdog. The zero value means DefaultWatch.
type Watch struct {
	Every    time.Duration // interval between checks, and between the test writes (canaries) of watchDisk
	HandOver time.Duration // time without a commit before transferring leadership
	End      time.Duration // further time before this process exits
}

// DefaultWatch lets an office resume within 6 seconds if the leader's disk hangs.
var DefaultWatch = Watch{Every: time.Second, HandOver: 3 * time.Second, End: 2 * time.Second}

// idleChecks is the number of checks between canaries while nothing else is committed, so that a
// quiet night does not fill the log.
const idleChecks = 10

// errDiskStuck means that the member's disk has stopped responding.
var errDiskStuck = errors.New("nothing was stored for too long, and no error was given")

// watchDisk detects a hung disk on the leader. Heartbeats do not touch the disk, so the others
// would follow such a leader for ever. A Raft barrier serves as a canary: it is written to the
// leader's disk and has no other effect.
func (m *Member) watchDisk(ctx context.Context) {
	ticker := time.NewTicker(m.cfg.Watch.Every)
	defer ticker.Stop()

	var dog watchdog
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}

		now := time.Now()
		if !m.isLeader() || m.net.IsEndingHandOver() { // a refused canary says nothing about the disk
			dog = watchdog{}
			continue
		}

		switch dog.check(now, m.raft.CommitIndex(), m.cfg.Watch) {
		case sendCanary:
			go m.raft.Barrier(m.cfg.Watch.HandOver) // its result is not awaited: raft may shut down without giving one
		case handOver:
			m.cfg.Log.Warn("the disk hangs: another machine shall lead")
			go func() { _ = m.net.HandOverForHungDisk() }()
		case giveUp:
			m.fail(fault.New(feed.DiskStuck, m.cfg.Dir, errDiskStuck,
				"Another machine is now the leader. Restart this machine, and replace its disk if this happens again."))
			m.closeConnections()
			return
		}
	}
}

// closeConnections closes all connections so that the others elect a leader at once. With a hung disk,
// this process may not even be able to exit.
func (m *Member) closeConnections() {
	m.net.CloseStreams()
	_ = m.net.Close()
	m.port.closeNow()
}

// watchdogAction is an action requested by the watchdog.
type watchdogAction int

const (
	keepWatching watchdogAction = iota
	sendCanary
	handOver
	giveUp
)

// watchdog tracks the progress of a leader's commits. When they stop, it escalates: first a canary,
// then a transfer of leadership, and then the end of the member. Any commit resets it.
type watchdog struct {
	hasIndex     bool
	index        uint64    // the last commit index seen
	wasCanary    bool      // that commit was probably a canary
	quietChecks  int       // checks since that commit
	canarySentAt time.Time // when the pending canary, if any, was sent
	handOverAt   time.Time // when the leadership transfer was requested
}

// check takes the current commit index and returns the next action.
func (w *watchdog) check(now time.Time, index uint64, timeouts Watch) watchdogAction {
	if !w.hasIndex || index > w.index {
		wasCanary := !w.canarySentAt.IsZero() && index == w.index+1
		*w = watchdog{hasIndex: true, index: index, wasCanary: wasCanary}
		return keepWatching
	}

	w.quietChecks++
	switch {
	case w.canarySentAt.IsZero() && w.wasCanary && w.quietChecks < idleChecks:
		return keepWatching
	case w.canarySentAt.IsZero():
		w.canarySentAt = now
		return sendCanary
	case w.handOverAt.IsZero() && now.Sub(w.canarySentAt) >= timeouts.HandOver-timeouts.Every:
		// One interval had already passed without a commit when the canary was sent.
		w.handOverAt = now
		return handOver
	case !w.handOverAt.IsZero() && now.Sub(w.handOverAt) >= timeouts.End:
		return giveUp
	}
	return keepWatching
}
