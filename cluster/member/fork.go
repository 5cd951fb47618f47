package member

import (
	"errors"
	"io"

	"github.com/hashicorp/raft"

	"okienko/cluster/member/internal/fork"
	"okienko/cluster/member/internal/logpos"
	"okienko/cluster/member/internal/transport"
)

// A member never discards entries that it has applied, although raft would let a leader overwrite them. raft
// assumes that every leader has all committed entries, which is false once a computer was put back from an old
// copy of its disk. So a member compares each leader's log with its own before it takes entries, and refuses a
// leader whose log has forked from it.
//
// A leader's log has forked if it contradicts an entry that this member has applied, or has another
// entry with the same index and term. Other entries may differ, as usual in raft. The comparison
// begins at a [fork.Mark], which identifies the last applied command. m.forks remembers the refused
// members, and the leader whose log was found to match. Raft's transport asks [guard] which messages
// may pass.

var errForked = errors.New("the two logs have forked")

// refuseFork records that another member's log has forked from this one's, and logs it the first
// time. run is the random ID that the other member picked at its last start, or "" if it is
// unknown.
func (m *Member) refuseFork(id, run string) {
	if isNew := m.forks.AddRefusal(id, run); isNew {
		m.cfg.Log.Error("another member has other data than this one, as when a computer was put back from an old copy; this one keeps its own. Rescue the office on the side that is to go on",
			"machine", id)
	}
}

// forkedFrom returns the members of the office whose logs have forked from this one's.
func (m *Member) forkedFrom() (ids []string) {
	for id := range m.forks.Refused() {
		if entry, known := m.directory.Machine(id); !known || entry.Belongs() {
			ids = append(ids, id)
		}
	}
	return ids
}

// lastApplied returns the newest entry with commands that this member has applied. If a snapshot
// covers that entry, the result is the snapshot's end instead, of which only the position is known.
func (m *Member) lastApplied() (fork.Mark, error) {
	var mark fork.Mark
	if entry := m.fsm.lastEntry.Load(); entry != nil {
		mark = fork.MarkOf(entry)
	}

	newest, err := m.store.SnapshotEnd()
	if newest.Index >= mark.Index { // the leader may have dropped older entries too
		mark = fork.Mark{Position: newest}
	}
	return mark, err
}

// CheckPeer refuses a member whose log has forked.
func (g guard) CheckPeer(id string) error {
	if g.m.forks.Refuses(id) {
		return errForked
	}
	return nil
}

// FilterEntries compares the leader's log with this member's. It returns a response or an error for
// a request that must not reach raft, and nil for both otherwise. It may trim the request's entries.
func (g guard) FilterEntries(request *raft.AppendEntriesRequest) (*raft.AppendEntriesResponse, error) {
	m := g.m
	from := fork.LeaderTerm{Leader: string(request.ID), Term: request.Term}
	isKnownToMatch := m.forks.NoteRequest(from, silenceTimeout)
	if transport.IsHeartbeat(request) {
		return nil, nil
	}

	// Nearly all requests only extend the log of a leader that was compared before.
	overlaps := len(request.Entries) > 0 && request.PrevLogEntry < m.raft.LastIndex()
	if isKnownToMatch && !overlaps {
		return nil, nil
	}

	// A request from a past term needs no comparison, since raft refuses it anyway.
	mark, err := m.lastApplied()
	if err != nil || m.net.IsPastTerm(request.Term) {
		return nil, err
	}

	verdict := fork.Shared
	if !isKnownToMatch {
		verdict = mark.CompareAndTrim(request)
	}
	if verdict == fork.Forked || mark.ForksLater(request, m.store.Logs(), m.raft.AppliedIndex()) {
		m.refuseFork(from.Leader, "")
		return nil, errForked
	}

	skipsOwnEntries := mark.Index > 0 && mark.Index < min(request.PrevLogEntry, m.raft.LastIndex())
	switch {
	case isKnownToMatch:
	case verdict == fork.StartsLater: // the request does not show what the leader has at the mark
		return askForEntriesAfter(mark.Index-1, request), nil
	case verdict == fork.Unclear:
		// The request ends before the marked entry. Its entries could overwrite applied ones, so it
		// may pass only if it has none.
		if len(request.Entries) > 0 {
			return nil, errors.New("the entries end before those that this member has applied")
		}
	case skipsOwnEntries: // the mark is the end of a snapshot, and the entries after it are still to be compared
		return askForEntriesAfter(mark.Index, request), nil
	default:
		m.forks.SetMatchingLeader(from)
	}
	return nil, nil
}

// askForEntriesAfter returns a refusal which claims that this member's log ends at index. The leader
// then sends the entries that follow.
func askForEntriesAfter(index uint64, request *raft.AppendEntriesRequest) *raft.AppendEntriesResponse {
	return &raft.AppendEntriesResponse{
		RPCHeader:      request.RPCHeader,
		Term:           request.Term,
		LastLog:        index,
		NoRetryBackoff: true,
	}
}

// FilterSnapshot returns an error for a snapshot that may lack what this member has applied. A fork
// inside the snapshot cannot be seen, so it also saves the appointments that the snapshot's body lacks.
func (g guard) FilterSnapshot(request *raft.InstallSnapshotRequest, body io.Reader) error {
	m := g.m
	mark, err := m.lastApplied()
	if err != nil || m.net.IsPastTerm(request.Term) {
		return err
	}

	// lastChange is the last change of voters that this member has applied, up to the snapshot's
	// end.
	lastChange, err := m.store.LastVoters(min(mark.Index, request.LastLogIndex))
	if err != nil {
		return err
	}

	// A lone voter gets a snapshot from another leader only if it has lost entries. If it is unaware
	// of that loss, it may have answered commands since, which the snapshot would erase.
	isUnawareLoneVoter := m.votesAlone() && m.store.LostUpTo() == logpos.Position{}
	// The snapshot covers a change of voters that this member has applied, yet has older voters.
	missesChange := lastChange.Index > request.ConfigurationIndex && lastChange.Index <= request.LastLogIndex
	snapshotEnd := logpos.At(request.LastLogTerm, request.LastLogIndex)
	if isUnawareLoneVoter || missesChange || mark.ConflictsWith(snapshotEnd) {
		m.refuseFork(string(request.ID), "")
		return errForked
	}

	if err := m.saveBeforeSnapshot(body); err != nil {
		return err
	}
	m.fsm.forgetChecksums() // from the next line on, the leader compares them with its own
	m.forks.SetMatchingLeader(fork.LeaderTerm{Leader: string(request.ID), Term: request.Term})
	return nil
}
