package member

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"okienko/cluster"
	"okienko/cluster/member/internal/peers"
	"okienko/cluster/member/internal/service"
	"okienko/cluster/member/voters"
	"okienko/internal/sys/sleep"
	"okienko/office"
)

// A member that shuts down hands over the lead, then tells the leader and waits: the leader may need it
// for a last majority, to move the votes to the machines that stay (voters/departure.go). It never leaves the
// cluster, since the machine will come back.
//
// Its heirs are the voters that could take over the lead. The computer for the night is the machine
// that a manager has chosen to stay on overnight, if need be as the only voter. A round is one pass
// of the leader's control loop (leader_control.go), which changes the voters.

const (
	leavingTimeout      = 8 * time.Second        // how long a leaving member tries; it is killed after ten seconds
	leavingMargin       = 250 * time.Millisecond // the part of the timeout that is reserved for the change under way
	leaveNoticeLifetime = time.Minute            // how long the leader remembers that a machine is leaving
)

// leaveNotice is the leader's record that a machine is leaving.
type leaveNotice struct {
	givenAt    time.Time
	round      uint64    // the control round in which it was given
	waitsUntil time.Time // until when the machine waits for the answer
	excluded   bool      // it is being removed, not shutting down
}

// depart moves the lead and this member's vote to the members that stay, if there are any. It
// returns when the leader has let this member go, when no leader can help, or after leavingTimeout.
func (m *Member) depart() {
	m.control.departures.Add(1)
	ctx, cancel := context.WithTimeout(context.Background(), leavingTimeout)
	defer cancel()

	defer func() {
		if voting := m.voterIDs(); len(voting) > 1 && slices.Contains(voting, m.cfg.ID) {
			m.cfg.Log.Info("this computer leaves with its vote; the office works while most voters are on",
				"voters", voting, "out of time", ctx.Err() != nil)
		}
	}()

	var night peers.Conn // to the computer that is chosen to stay on overnight
	m.fsm.withState(func(s *office.State) { night.ID = string(s.Machines.Nights().Machine) })
	defer night.Close()

	// Each pass takes one step towards leaving. isStuck means that no leader can move this member's
	// vote: this member leads and has nobody to hand over to, or its leader is gone. It then leaves
	// with its vote.
	lastContact := m.raft.LastContact()
	for ctx.Err() == nil && len(m.servers()) > 1 {
		var isStuck bool
		switch leader, known := m.leader(); {
		case m.isLeader():
			isStuck = !m.handOverToHeir(ctx)
			lastContact = time.Now()
		case known && leader.ID != m.cfg.ID:
			if mayLeave := m.askToLeave(ctx, leader.ID); mayLeave {
				return
			}
			lastContact = m.raft.LastContact()
			isStuck = m.isLeaderGone(leader.ID)
		default:
			isStuck = time.Since(lastContact) > contactTimeout // longer than a usual election
		}

		if isStuck && !m.isNeededForNight(ctx, &night) {
			return
		}
		sleep.For(ctx, pollInterval)
	}
}

// isNeededForNight reports whether both this member and the computer for the night are voters, and
// that computer answers and is not shutting down. A missing leader then only means that the two are
// busy, and leaving now could stop the office until morning.
func (m *Member) isNeededForNight(ctx context.Context, night *peers.Conn) bool {
	voting := m.voterIDs()
	votesWithNight := night.ID != m.cfg.ID && slices.Contains(voting, night.ID) && slices.Contains(voting, m.cfg.ID)
	if !votesWithNight {
		return false
	}

	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	var h cluster.MachineHealth
	return night.Ask(ctx, m.directory, cluster.AboutSelf, nil, &h) == nil && !h.Leaving
}

// handOverToHeir transfers leadership to a voter that stays on, and reports whether this member has stopped
// leading. If there is no such voter, a control round may find one or promote a stand-by.
func (m *Member) handOverToHeir(ctx context.Context) bool {
	const maxRounds = 3
	for round := 0; m.isLeader(); round++ {
		v := m.voterView()
		for _, heir := range v.Heirs() {
			if err := m.HandOver(heir); err == nil {
				return true
			}
		}

		// Waiting for another round is useless if the probes have found no other member switched
		// on.
		othersAnswer := slices.ContainsFunc(v.Machines, func(one voters.Machine) bool {
			return one.ID != v.Self && one.Silent == 0
		})
		if round == maxRounds {
			return false
		}
		if m.control.hasProbed() && !othersAnswer {
			return false
		}

		// The round under way may have decided before this member began to leave.
		if hasEnded := m.awaitRound(ctx); !hasEnded {
			return false
		}
	}
	return true
}

// awaitRound requests a control round and waits until one ends. It returns false if ctx ends first.
func (m *Member) awaitRound(ctx context.Context) bool {
	if !m.isReadyLeader() {
		sleep.For(ctx, pollInterval) // its rounds change nothing yet
	}
	select {
	case <-m.control.requestRound():
		return true
	case <-ctx.Done():
		return false
	}
}

func (m *Member) hasOneVoter() bool { return len(m.voterIDs()) == 1 }

// isLeaderGone reports whether the leader has missed several heartbeats without a successor in sight.
func (m *Member) isLeaderGone(leader string) bool {
	_, current := m.raft.LeaderWithID()
	return current == raft.ServerID(leader) && time.Since(m.raft.LastContact()) > m.cfg.Raft.Heartbeat*3/4
}

// askToLeave tells the leader that this member is leaving, and reports whether it may.
func (m *Member) askToLeave(ctx context.Context, leader string) bool {
	peer := peers.Conn{ID: leader}
	defer peer.Close()
	until, _ := ctx.Deadline()
	return peer.Ask(ctx, m.directory, cluster.AboutLeaving, time.Until(until), nil) == nil
}

// answerLeaving moves the votes for a machine that is shutting down, and replies once that is done or
// impossible.
func (m *Member) answerLeaving(ctx context.Context, from service.Asker, args json.RawMessage) (any, error) {
	id := string(from.Machine)
	var timeout time.Duration
	if json.Unmarshal(args, &timeout) != nil {
		return nil, service.ErrWrongRequest
	}

	if !m.isLeader() {
		return nil, service.ErrRetry
	}

	timeout = min(timeout, leavingTimeout) - leavingMargin
	m.control.noteLeaving(id, timeout)
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()

	// Run control rounds until the machine has lost its vote, or releaseLeavingMembers has let it
	// go with its vote. An empty result tells the machine that it may shut down.
	for rounds := 0; slices.Contains(m.voterIDs(), id) && ctx.Err() == nil; rounds++ {
		_, mustWait := m.control.isLeaving(id)
		switch {
		case !m.isLeader() || m.control.departures.Load() > 0:
			return nil, service.ErrRetry // the next leader may need it
		case !mustWait:
			return struct{}{}, nil
		case rounds > 2:
			sleep.For(ctx, pollInterval) // a change keeps failing
		}
		m.awaitRound(ctx)
	}
	return struct{}{}, nil
}

// releaseLeavingMembers ends the wait of the machines that gave notice before this round, if no change of voters is due.
// Later notices wait for the next round, since this round's probe may count on a voter whose power has been cut
// since. Only a round releases machines, so no change relies on one that has already been told to go.
func (m *Member) releaseLeavingMembers() {
	v := m.voterView()
	_, isChangeDue := v.Next()

	// The wait also goes on while the majority depends on a voter that may only be busy (Undecided),
	// or on a stand-by that is still catching up (AwaitsStandBy).
	if isChangeDue || v.Undecided() || v.AwaitsStandBy() || !m.isReadyLeader() {
		return
	}

	m.control.mu.Lock()
	defer m.control.mu.Unlock()
	for id, notice := range m.control.leaving {
		if notice.round < m.control.round {
			notice.waitsUntil = time.Time{}
			m.control.leaving[id] = notice
		}
	}
}

// noteLeaving records that a machine is leaving, and for how long it waits.
func (c *control) noteLeaving(id string, timeout time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.leaving[id] = leaveNotice{givenAt: time.Now(), round: c.round, waitsUntil: time.Now().Add(timeout)}
}

// isLeaving reports whether a machine has given notice, and whether it still waits.
func (c *control) isLeaving(id string) (leaves, waits bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	notice, given := c.leaving[id]
	return given && time.Since(notice.givenAt) < leaveNoticeLifetime, time.Now().Before(notice.waitsUntil)
}

// noteStaying drops the notice of a machine that has started again: a probe that began after the
// notice has found that the machine is not leaving. The caller holds mu.
func (c *control) noteStaying(id string) {
	if notice := c.leaving[id]; !notice.excluded && notice.round < c.round {
		delete(c.leaving, id)
	}
}

// barFromVoting keeps a machine from getting a vote while the command that excludes it is on its way.
func (c *control) barFromVoting(id string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.leaving[id] = leaveNotice{givenAt: time.Now(), excluded: true}
}
