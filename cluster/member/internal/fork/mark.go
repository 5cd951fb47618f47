package fork

import (
	"bytes"
	"crypto/sha256"

	"github.com/hashicorp/raft"

	"okienko/cluster/member/internal/logpos"
	"okienko/cluster/member/internal/transport"
)

// Mark identifies a log entry by its position and its content. The position alone is not enough,
// because the two sides of a fork can give different entries the same term and index.
type Mark struct {
	logpos.Position
	sum [sha256.Size]byte // the hash of the entry's data; zero if only a snapshot has the entry
}

// MarkOf returns the mark of an entry.
func MarkOf(entry *raft.Log) Mark {
	return Mark{logpos.At(entry.Term, entry.Index), sha256.Sum256(entry.Data)}
}

// ConflictsWith reports whether no log can hold both the marked entry and an entry at the given position, because
// terms never decrease along a log.
func (mark Mark) ConflictsWith(at logpos.Position) bool {
	return at.Index <= mark.Index && at.Term > mark.Term || at.Index >= mark.Index && at.Term < mark.Term
}

// Verdict is the result of comparing a leader's request with the marked entry.
type Verdict int

// The verdicts.
const (
	Forked      Verdict = iota // the leader's log cannot have the marked entry
	Shared                     // the leader has the marked entry
	Unclear                    // the request ends before that entry
	StartsLater                // the request begins after that entry
)

// CompareAndTrim compares a leader's request with the marked entry. If the request contains that
// entry, the request is trimmed to begin just after it.
func (mark Mark) CompareAndTrim(request *raft.AppendEntriesRequest) Verdict {
	start := logpos.At(request.PrevLogTerm, request.PrevLogEntry)
	end := transport.EndOf(request)
	if mark.ConflictsWith(start) || mark.ConflictsWith(end) {
		return Forked
	}

	// The request follows the entry PrevLogEntry, and raft itself checks that entry's term. If only
	// the term of the marked entry is known, nothing more can be compared. Otherwise the leader has
	// to send the entry itself.
	onlyTermKnown := mark.sum == [sha256.Size]byte{}
	switch {
	case end.Index < mark.Index:
		return Unclear
	case request.PrevLogEntry >= mark.Index && onlyTermKnown:
		return Shared
	case request.PrevLogEntry >= mark.Index:
		return StartsLater
	}

	// The request has an entry at the marked index. Entries[0] has the index PrevLogEntry+1.
	i := mark.Index - request.PrevLogEntry - 1
	theirs := MarkOf(request.Entries[i])
	if theirs.Position != mark.Position || !onlyTermKnown && theirs != mark {
		return Forked
	}

	request.PrevLogTerm = mark.Term
	request.PrevLogEntry = mark.Index
	request.Entries = request.Entries[i+1:]
	return Shared
}

// ForksLater reports whether a request has an entry after the mark that differs from the entry in the
// member's own log, and that raft would never apply. Raft takes entries with the same index and term
// for equal. And it applies nothing up to the index applied again, even if its own entries there had
// no commands, like those that a new leader writes first.
func (mark Mark) ForksLater(request *raft.AppendEntriesRequest, log raft.LogStore, applied uint64) bool {
	if mark.Index == 0 { // the first entry may differ, since each founding member writes its own
		return false
	}

	for _, theirs := range request.Entries {
		if theirs.Index <= mark.Index {
			continue
		}

		var own raft.Log
		if err := log.GetLog(theirs.Index, &own); err != nil { // the log ends here
			return false
		}
		if own.Term != theirs.Term {
			return own.Index <= applied // otherwise raft replaces this entry and all later ones
		}
		if own.Type != theirs.Type || !bytes.Equal(own.Data, theirs.Data) {
			return true
		}
	}
	return false
}
