package member

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"okienko/cluster"
)

// After a failed hand-over, a voter is left alone until raft's replication reaches it again. In raft 1.8.0
// a second try would block on it, and the leader would refuse every command meanwhile (hashicorp/raft
// issue 696).
var errDoubted = errors.New("no entry has reached the voter since the last hand-over failed")

// HandOver transfers leadership to the given member, if this one leads.
func (m *Member) HandOver(to string) error {
	id := raft.ServerID(to)
	if m.net.doubts(id) {
		return errDoubted
	}
	err := m.raft.LeadershipTransferToServer(id, raft.ServerAddress(to)).Error()
	if err != nil {
		m.net.doubt(id)
	}
	return err
}

// handOverToAny transfers leadership to the voter that has the most of the log, unless some are in doubt.
func (m *Member) handOverToAny() error {
	var others []raft.ServerID
	for _, s := range m.servers() {
		if s.Suffrage == raft.Voter && string(s.ID) != m.cfg.ID {
			others = append(others, s.ID)
		}
	}
	if slices.ContainsFunc(others, m.net.doubts) {
		if fit := slices.DeleteFunc(others, m.net.doubts); len(fit) > 0 {
			return m.HandOver(string(fit[0]))
		}
		return errDoubted
	}
	err := m.raft.LeadershipTransfer().Error()
	if err != nil {
		for _, id := range others { // raft does not say whom it has tried
			m.net.doubt(id)
		}
	}
	return err
}

// depart transfers leadership and then the vote before this member stops. If nobody can take them
// it keeps them, since the machine will come back; if all members left for good, none would
// remain.
func (m *Member) depart() {
	if m.standBys() == 0 {
		if m.leads() {
			_ = m.handOverToAny() // fails if there is no other voter
		}
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), leavingFor)
	defer cancel()
	if m.leads() {
		m.handOnLead(ctx)
	}
	for ctx.Err() == nil {
		if m.askToLeave(ctx) {
			return
		}
		wait(ctx, lookEvery)
	}
}

// standBys counts the members without a vote.
func (m *Member) standBys() int {
	n := 0
	for _, s := range m.servers() {
		if s.Suffrage != raft.Voter {
			n++
		}
	}
	return n
}

// handOnLead transfers leadership to another voter. If this member is the only voter, a stand-by
// is promoted first.
func (m *Member) handOnLead(ctx context.Context) {
	// The round under way may have decided before this member said that it leaves.
	for round := 0; round < 2 && m.onlyVote(); round++ {
		m.control.leave(m.cfg.ID)
		select {
		case <-m.control.ring():
		case <-ctx.Done():
		}
	}
	_ = m.handOverToAny()
}

func (m *Member) onlyVote() bool { return len(m.servers())-m.standBys() == 1 }

// askToLeave asks the leader to take this member's vote, and reports whether there is nothing more
// to wait for.
func (m *Member) askToLeave(ctx context.Context) bool {
	leader, known := m.leader()
	if !known || leader.ID == m.cfg.ID {
		return false
	}
	l := peerConn{id: leader.ID}
	defer l.close()
	return l.ask(ctx, m.directory, cluster.AboutLeaving, nil, nil) == nil
}

func (c *control) leave(id string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.leaving[id] = time.Now()
}

// isLeaving reports whether a machine announced its shutdown within the last leavingHolds.
func (c *control) isLeaving(id string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	said, leaving := c.leaving[id]
	if leaving && time.Since(said) > leavingHolds {
		delete(c.leaving, id)
		return false
	}
	return leaving
}

// tellLeaving moves the vote of a machine that is shutting down to a stand-by, and replies once
// that is done or impossible.
func (m *Member) tellLeaving(ctx context.Context, from asker, _ json.RawMessage) (any, error) {
	if !m.leads() {
		return nil, errRetry
	}
	id := string(from.Machine)
	m.control.leave(id)
	ctx, cancel := context.WithTimeout(ctx, leavingFor)
	defer cancel()
	for ctx.Err() == nil && m.leads() && m.leavingHelps(id) {
		select {
		case <-m.control.ring():
		case <-ctx.Done():
		}
	}
	return struct{}{}, nil
}

// leavingHelps reports whether a further round could take the vote of a machine.
func (m *Member) leavingHelps(id string) bool {
	v := m.view()
	for _, one := range v.Machines {
		if one.ID == id && one.Votes {
			_, due := v.Next()
			return due
		}
	}
	return false
}
