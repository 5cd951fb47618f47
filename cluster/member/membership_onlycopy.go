package member

import (
	"slices"
	"time"

	"okienko/cluster"
	"okienko/office/machines"
	"okienko/office/queue"
)

// The keys to residents' contact data, pictures and films are stored outside the log, and a removed
// computer erases its copies. So a member must not be removed while it has the only copy of any of
// them. The others fetch what they lack by themselves, so the removal only has to wait.

// OnlyCopy refuses to remove a computer that is on and has keys or files that no other has. The leader gives this
// refusal itself, so it is never in the log.
const OnlyCopy queue.Code = "only_copy"

// A removal waits for a few rounds, since members count once a second.
const (
	maxCopyRounds     = 5
	copyRoundInterval = 500 * time.Millisecond
)

// markOnlyCopies sets OnlyKeys and OnlyFiles in each member's health report.
func (m *Member) markOnlyCopies(list []cluster.MachineHealth) {
	keysOf := func(h cluster.MachineHealth) cluster.Copies { return h.Keys }
	filesOf := func(h cluster.MachineHealth) cluster.Copies { return h.Files }

	// Only a trusted member holds keys. Files depend on the role alone, since a display stores them
	// even in a public place.
	for i, h := range list {
		entry, _ := m.directory.Machine(string(h.Machine))
		list[i].OnlyKeys = entry.Trusted() && onlyCopy(h, list, keysOf)
		list[i].OnlyFiles = entry.Role.Trusted() && onlyCopy(h, list, filesOf)
	}
}

// onlyCopy reports whether a member may have something that no other reachable member has. copiesOf selects the
// keys or the files.
func onlyCopy(member cluster.MachineHealth, all []cluster.MachineHealth, copiesOf func(cluster.MachineHealth) cluster.Copies) bool {
	// Has and Lacks count the items that the state lists and a member has or lacks. Sum is a
	// checksum of the names that it has. A member that is off, or has no up-to-date count, may have
	// anything.
	own := copiesOf(member)
	isCounted := member.Reachable && own.Counted
	if isCounted && own.Has == 0 {
		return false
	}

	// Look for another member that has everything that this one may have. h.Lacks is about the log:
	// a member that has not caught up may be counting against an old list.
	return !slices.ContainsFunc(all, func(h cluster.MachineHealth) bool {
		if h.Machine == member.Machine || !h.Reachable || h.Lacks {
			return false
		}

		other := copiesOf(h)
		hasTheSame := other.Has == own.Has && other.Sum == own.Sum
		// A public display leaves some files to staff computers, so another member may have those too.
		hasAlsoTheLeft := other.Has == own.Has+own.Left && other.Sum == own.Sum+own.LeftSum
		return other.Counted && (other.Lacks == 0 || isCounted && (hasTheSame || hasAlsoTheLeft))
	})
}

// hasOnlyCopy reports whether a member may have the only copy of something, and whether it is on.
func (m *Member) hasOnlyCopy(id machines.ID) (only, isOn bool) {
	for _, h := range m.allHealth() {
		if h.Machine == id {
			return h.OnlyKeys || h.OnlyFiles, h.Reachable
		}
	}
	return false, false
}
