package member

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"okienko/cluster"
	"okienko/cluster/member/internal/clock"
	"okienko/cluster/member/internal/peers"
	"okienko/cluster/member/voters"
	"okienko/office"
	"okienko/office/machines"
)

// In each control round (see leader_control.go) the leader probes every other member: it asks for
// the member's health report, and keeps the outcome in a peerStatus. The choice of voters, the
// comparison of clocks and the office's health report all rely on these records.
//
// A member is healthy if it answered its last probe and lags by at most voters.MaxBehind entries.
// It misses a probe if it is not healthy or follows no leader. It is silent, a stronger sign that
// it is off, once it has not answered for silenceTimeout. For the choice of voters, a member that
// has not followed a leader for that long is silent too; see probeOutcome.

// probe polls the health of all other members concurrently.
func (m *Member) probe(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()

	members := m.allMemberIDs()
	m.control.beginRound(members)

	var probes sync.WaitGroup
	for _, id := range members {
		if id == m.cfg.ID {
			continue
		}
		status := m.control.peer(id)
		probes.Go(func() { m.probePeer(ctx, status) })
	}
	probes.Wait()

	m.control.mu.Lock()
	defer m.control.mu.Unlock()
	m.control.isProbed = true
}

// beginRound counts a new round, and forgets the machines that are no longer members. They are not
// probed again, so their last answer would count for ever, and would confirm any jump of the local
// clock.
func (c *control) beginRound(members []string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.round++
	c.forgetAllBut(members)
}

// forgetAllBut drops the records of all other machines. The caller holds mu.
func (c *control) forgetAllBut(kept []string) {
	for id, s := range c.peers {
		if !slices.Contains(kept, id) {
			s.conn.Close()
			delete(c.peers, id)
		}
	}
}

// allMemberIDs returns the sorted IDs of the members: the machines in the register that store the
// log (Keeps) and have not been removed (Belongs), plus any other servers in the Raft
// configuration.
func (m *Member) allMemberIDs() []string {
	var ids []string
	m.fsm.withState(func(s *office.State) {
		for _, entry := range s.Machines.Machines {
			if entry.Keeps && entry.Belongs() {
				ids = append(ids, string(entry.ID))
			}
		}
	})

	for _, s := range m.servers() {
		if !slices.Contains(ids, string(s.ID)) {
			ids = append(ids, string(s.ID))
		}
	}

	slices.Sort(ids)
	return ids
}

// servers returns all members in Raft's configuration, with or without a vote.
func (m *Member) servers() []raft.Server { return m.raft.GetConfiguration().Configuration().Servers }

// probePeer polls one machine. Only the current round uses its connection.
func (m *Member) probePeer(ctx context.Context, status *peerStatus) {
	began := m.cfg.Clock()
	var h cluster.MachineHealth
	err := status.conn.Ask(ctx, m.directory, cluster.AboutSelf, nil, &h)
	took := m.cfg.Clock().Sub(began)

	index, _ := m.fsm.applied()
	hasForked := m.forks.Refuses(status.conn.ID) // its leader is then not this one

	m.control.mu.Lock()
	defer m.control.mu.Unlock()
	defer status.countMiss()
	if err != nil || h.Machine != machines.ID(status.conn.ID) {
		status.healthySince = time.Time{}
		return
	}

	// Unled means that the member follows no leader. status.health is still the previous answer, so
	// the time without a leader starts anew unless that answer was recent and said the same.
	if !status.health.Unled || time.Since(status.answeredAt) >= silenceTimeout {
		status.leaderlessSince = time.Now()
	}
	status.health = h
	status.answeredAt = time.Now()
	if !h.Unled && !hasForked {
		status.hadLeaderAt = status.answeredAt
	}

	// A machine that answers and is not shutting down has started again, so its notice of leaving
	// is dropped.
	if !h.Leaving {
		m.control.noteStaying(status.conn.ID)
	}

	// The peer is assumed to have read its clock halfway through the request.
	status.clockAhead = h.Now.Time().Sub(began.Add(took / 2)).Truncate(time.Millisecond)
	switch keepsUp := h.Index+voters.MaxBehind >= index; {
	case !keepsUp:
		status.healthySince = time.Time{}
	case status.healthySince.IsZero():
		status.healthySince = status.answeredAt
	}
}

// countMiss updates the count of missed probes after a probe. The probe counts as missed unless the
// machine is healthy and follows a leader. The caller holds the control's mu.
func (s *peerStatus) countMiss() {
	if s.misses == 0 {
		s.firstMissAt = time.Now()
	}
	s.misses++
	if !s.healthySince.IsZero() && !s.health.Unled {
		s.misses = 0
	}
}

// isUndecided reports whether a machine has failed too few probes to count as off. It must miss two in
// a row, and the first must be at least minMissTime ago, since a new leader's first probes may follow
// each other before the machine has heard of it.
func (c *control) isUndecided(id string, minMissTime time.Duration) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	s := c.peers[id]
	const minMisses = 2
	return s == nil || s.misses < minMisses || time.Since(s.firstMissAt) < minMissTime
}

// peer returns the record of a machine. For a new one, silence is counted from now.
func (c *control) peer(id string) *peerStatus {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.leadingSince.IsZero() {
		c.leadingSince = time.Now()
	}

	s := c.peers[id]
	if s == nil {
		s = &peerStatus{conn: peers.Conn{ID: id}, answeredAt: time.Now(), hadLeaderAt: time.Now()}
		c.peers[id] = s
	}
	return s
}

// leadingFor returns how long ago this leader first probed another member, or zero if it has not.
func (c *control) leadingFor() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.leadingSince.IsZero() {
		return 0
	}
	return time.Since(c.leadingSince)
}

// probeOutcome reports whether another machine missed the last probe, and for how long it has been silent if that
// is more than a few seconds. One that answers but follows no leader, or whose log has forked, counts as silent,
// since its vote is of no use.
func (c *control) probeOutcome(id string) (missed bool, silent time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	s := c.peers[id]
	if s == nil {
		return true, 0
	}

	silent = time.Since(s.hadLeaderAt)
	if silent < silenceTimeout {
		silent = 0
	}
	return s.healthySince.IsZero() || s.health.Unled, silent
}

// hasProbed reports whether this leader knows who answers.
func (c *control) hasProbed() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.isProbed
}

// healthyFor returns how long the machine id has been reachable and caught up. For self, which is
// this leader's ID, it returns how long this member has led.
func (c *control) healthyFor(id, self string) time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	s := c.peers[id]
	switch {
	case id == self && !c.leadingSince.IsZero():
		return time.Since(c.leadingSince)
	case s == nil || s.healthySince.IsZero():
		return 0
	}
	return time.Since(s.healthySince)
}

// clocks returns the clocks of the other machines that are healthy, by ID.
func (c *control) clocks() map[string]clock.Reading {
	c.mu.Lock()
	defer c.mu.Unlock()
	all := make(map[string]clock.Reading)
	for id, s := range c.peers {
		h := &s.health
		if !s.healthySince.IsZero() {
			// Earlier releases do not count a clock that was set as running.
			all[id] = clock.Reading{Ahead: s.clockAhead, KeptRunning: h.ClockRan || h.ClockSetBack, WasSetBack: h.ClockSetBack}
		}
	}
	return all
}

// allHealth returns the health of all machines that store the log, completed with what only the
// leader knows, such as who votes and how far each clock is from the office's time.
func (m *Member) allHealth() []cluster.MachineHealth {
	// ClockOff is to be a clock minus the office's time, and offset is the office's time minus this
	// member's clock. So this member's ClockOff is -offset. healthOf gives another clock minus this
	// member's, from which offset is subtracted below.
	self := m.ownHealth()
	offset := m.clock.Offset()
	servers := m.servers()

	var list []cluster.MachineHealth
	for _, id := range m.allMemberIDs() {
		h := self
		if id != m.cfg.ID {
			h = m.control.healthOf(id)
			h.Behind = self.Index - min(self.Index, h.Index)
		} else {
			h.Leads = m.isLeader()
			h.ClockOff = -offset
		}

		for _, s := range servers {
			if string(s.ID) == id {
				h.Listed = true
				h.Votes = s.Suffrage == raft.Voter
			}
		}
		if id != m.cfg.ID && h.Reachable {
			h.ClockOff -= offset
		}
		list = append(list, h)
	}
	m.markOnlyCopies(list)
	return list
}

// healthOf returns the last known health of another machine. It sets Silent to the time since the last
// answer if the machine is unreachable, and otherwise Adrift to how long it has followed no leader.
// ClockOff is relative to this member's clock, not to the office's time.
func (c *control) healthOf(id string) cluster.MachineHealth {
	c.mu.Lock()
	defer c.mu.Unlock()
	s := c.peers[id]
	if s == nil {
		return cluster.MachineHealth{Machine: machines.ID(id)}
	}

	h := s.health
	h.Machine = machines.ID(id)
	h.ClockOff = s.clockAhead
	h.Reachable = s.health.Machine != "" && time.Since(s.answeredAt) < silenceTimeout
	if !h.Reachable {
		h.Silent = max(time.Since(s.answeredAt), time.Millisecond)
	} else if h.Unled {
		h.Adrift = time.Since(s.leaderlessSince)
	}
	return h
}

// hasSilentPeer reports whether any machine is silent.
func (c *control) hasSilentPeer() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, s := range c.peers {
		if time.Since(s.answeredAt) >= silenceTimeout {
			return true
		}
	}
	return false
}

// silenceTimeout is how long without an answer before a machine counts as silent: two failed rounds.
const silenceTimeout = 2*controlInterval + probeTimeout
