package sim

import (
	"context"
	"path/filepath"
	"time"

	"okienko/cluster"
	"okienko/cluster/member"
)

// machine is a member's host. Its folder and clock persist across member restarts.
type machine struct {
	site    *Site
	self    cluster.Member
	clock   *clock
	watcher *watcher

	running *member.Member
	ended   chan struct{} // closed before a deliberate stop
}

// times are the usual ones, with earlier snapshots.
var times = member.RaftTimes{
	Heartbeat: member.Defaults.Heartbeat, Election: member.Defaults.Election, Lease: member.Defaults.Lease,
	Commit: member.Defaults.Commit, SnapshotAfter: 64, TrailingLogs: 64, SnapshotEvery: 20 * time.Second,
}

// start starts the member of a machine, if none runs there.
func (m *machine) start() {
	if m.running != nil {
		return
	}
	identity := m.site.identity(m.self.ID)
	running, err := member.Open(member.Config{
		ID: m.self.ID, Listen: m.self.Address, Dir: filepath.Join(m.site.dir, m.self.ID),
		Identity: identity, Members: m.site.members, Plan: m.site.plan, Raft: times, Clock: m.clock.Now,
	})
	if err != nil {
		m.site.ledger.failf("%s does not start: %w", m.self.ID, err)
		return
	}
	ended := make(chan struct{})
	m.running, m.ended = running, ended
	m.site.group.Go(func() { m.attend(running, ended) })
}

// attend records a violation if the member fails before it is stopped.
func (m *machine) attend(running *member.Member, ended <-chan struct{}) {
	select {
	case fault := <-running.Failed():
		m.site.ledger.failf("%s ends by itself: %v", m.self.ID, fault)
	case <-ended:
	}
}

// stop shuts the member down cleanly.
func (m *machine) stop() { m.end((*member.Member).Close) }

// kill stops the member abruptly; peers see its connections close.
func (m *machine) kill() { m.end((*member.Member).Drop) }

// cutPower simulates a power cut: peers see only silence.
func (m *machine) cutPower() {
	m.site.silence(m.self.ID, true)
	m.kill()
}

// boot brings the machine back. Connections from before are broken.
func (m *machine) boot() {
	m.site.lan.Reset(func(a, b string) bool { return a == m.self.ID || b == m.self.ID })
	m.site.silence(m.self.ID, false)
	m.start()
}

func (m *machine) end(how func(*member.Member)) {
	if m.running == nil {
		return
	}
	close(m.ended)
	how(m.running)
	m.running = nil
}

// examine compares the member's state with the log, if it runs.
func (m *machine) examine(ctx context.Context) {
	if err := m.watcher.examine(ctx); err != nil && ctx.Err() == nil {
		m.site.ledger.failf("%s does not show its state: %w", m.self.ID, err)
	}
}
