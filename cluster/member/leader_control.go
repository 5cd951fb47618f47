package member

import (
	"context"
	"encoding/json"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"okienko/cluster"
	"okienko/cluster/member/voters"
	"okienko/office/machines"
)

// Timing of the leader's control rounds.
const (
	controlEvery = time.Second
	probeFor     = 1500 * time.Millisecond
	changeFor    = 5 * time.Second // timeout for one membership change
	leavingFor   = 2 * time.Second // how long a leaving machine waits to lose its vote
	leavingHolds = time.Minute     // lifetime of a notice of leaving
)

// control is the leader's state for managing membership. The leader polls every machine once a
// second and changes the voters when needed.
type control struct {
	bell       chan struct{}  // requests an immediate round
	exclusions chan exclusion // read only by the rounds

	mu      sync.Mutex // guards what follows
	since   time.Time  // when this member began to lead; zero while it does not
	seen    map[string]*peerStatus
	leaving map[string]time.Time
	done    chan struct{} // closed at the end of the present round
}

// peerStatus is the leader's record of one machine.
type peerStatus struct {
	line  peerConn
	last  cluster.MachineHealth
	heard time.Time     // of the last answer
	well  time.Time     // healthy since; zero if unreachable or lagging
	ahead time.Duration // its clock minus ours
}

func newControl() *control {
	return &control{
		bell: make(chan struct{}, 1), exclusions: make(chan exclusion, 64),
		seen: make(map[string]*peerStatus), leaving: make(map[string]time.Time), done: make(chan struct{}),
	}
}

// ring requests an immediate round and returns a channel that is closed when a round ends.
func (c *control) ring() <-chan struct{} {
	c.mu.Lock()
	defer c.mu.Unlock()
	select {
	case c.bell <- struct{}{}:
	default:
	}
	return c.done
}

// oversee runs control rounds while this member leads.
func (m *Member) oversee(ctx context.Context) {
	ticker := time.NewTicker(m.cfg.Control)
	defer ticker.Stop()
	defer m.control.clearState()
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		case <-m.control.bell:
		case <-m.raft.LeaderCh(): // the office's time needs a clock comparison first
		}
		if m.leads() {
			m.controlRound(ctx)
		} else {
			m.control.clearState()
		}
		m.control.finish()
	}
}

// clearState clears the leader's state.
func (c *control) clearState() {
	for _, x := range c.scheduled() {
		x.answer.retry()
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.since = time.Time{}
	for id, s := range c.seen {
		s.line.close()
		delete(c.seen, id)
	}
	clear(c.leaving)
}

func (c *control) finish() {
	c.mu.Lock()
	defer c.mu.Unlock()
	close(c.done)
	c.done = make(chan struct{})
}

// controlRound polls all members, sets the clock, compares states and makes any membership change that
// is due.
func (m *Member) controlRound(ctx context.Context) {
	asked, exclusions := time.Now(), m.control.scheduled()
	m.probe(ctx)
	m.clock.judge(m.control.clocks(), asked)
	for _, x := range exclusions {
		m.exclude(x)
	}
	m.compareStates(ctx)
	if m.clock.offset().Abs() > handOverOff {
		m.handOverForClock()
	}
	m.step()
}

// step makes the next membership change, if one is due.
func (m *Member) step() {
	c, due := m.view().Next()
	if !due {
		return
	}
	m.cfg.Log.Info("the membership changes", "change", string(c.Kind), "machine", c.ID)
	var future raft.IndexFuture
	id, address := raft.ServerID(c.ID), raft.ServerAddress(c.ID)
	switch c.Kind {
	case voters.Add:
		future = m.raft.AddNonvoter(id, address, 0, changeFor)
	case voters.Promote:
		future = m.raft.AddVoter(id, address, 0, changeFor)
	case voters.Demote:
		future = m.raft.DemoteVoter(id, 0, changeFor)
	case voters.Remove:
		future = m.raft.RemoveServer(id, 0, changeFor)
	}
	if err := future.Error(); err != nil {
		m.cfg.Log.Warn("the membership did not change", "change", string(c.Kind), "machine", c.ID, "error", err)
	}
}

// view returns the input for choosing voters.
func (m *Member) view() voters.View {
	v := voters.View{Times: m.cfg.Voters, Self: m.cfg.ID, Leading: m.control.leadingFor()}
	for _, h := range m.overview() {
		entry, _ := m.directory.machine(string(h.Machine))
		id := string(h.Machine)
		v.Machines = append(v.Machines, voters.Machine{
			ID: id, Listed: h.Listed, Votes: h.Votes, Revoked: entry.ID != "" && !entry.Belongs(),
			Leaving: m.control.isLeaving(id), Public: entry.Role == machines.Kiosk, StaysOn: entry.StaysOn,
			Silent: h.Silent, Healthy: m.control.healthyFor(id, m.cfg.ID), Behind: h.Behind,
			Flush: h.Flush, Disk: h.DiskFree, Clock: h.ClockOff,
		})
	}
	return v
}

// tellHealth returns the health of all members. Followers forward the question to the leader.
func (m *Member) tellHealth(ctx context.Context, _ asker, _ json.RawMessage) (any, error) {
	if m.leads() {
		return cluster.Health{Tolerated: m.view().Tolerated(), Machines: m.overview()}, nil
	}
	leader, known := m.leader()
	if !known || leader.ID == m.cfg.ID {
		return nil, errRetry
	}
	var h cluster.Health
	l := peerConn{id: leader.ID}
	defer l.close()
	ctx, cancel := context.WithTimeout(ctx, probeFor)
	defer cancel()
	if err := l.ask(ctx, m.directory, cluster.AboutHealth, nil, &h); err != nil {
		return nil, errRetry
	}
	return h, nil
}
