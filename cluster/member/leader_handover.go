package member

import (
	"errors"
	"slices"

	"github.com/hashicorp/raft"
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
