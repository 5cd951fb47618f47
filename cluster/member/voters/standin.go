package voters

import (
	"cmp"
	"slices"
)

// withEffectiveMarks returns the view with StaysOn set for the machines that are to have the votes, if fewer than
// three are marked. That is one marked machine, if it may vote alone. Otherwise three vote, so that the office
// depends on no single computer that is public or may be off.
func (v View) withEffectiveMarks() View {
	if v.countedMachines() >= 3 {
		return v
	}
	hasSuitable := slices.ContainsFunc(v.Machines, func(m Machine) bool {
		return m.Listed && !m.Revoked && m.StaysOn && m.suitsVotingAlone() && (m.Votes || m.Silent < v.Times.Silent)
	})
	if !hasSuitable {
		v = v.withStandIns()
		if v.countedMachines() >= 3 {
			return v
		}
	}
	return v.withoutUnsuited()
}

// withStandIns marks further machines until three count. It keeps a present voter unless that one is gone and
// another can take its vote.
func (v View) withStandIns() View {
	rank := func(m Machine) int {
		switch {
		case m.ID == v.Self && !m.Leaving:
			return 0
		case m.Votes && m.stays():
			return 1
		case m.Votes && !m.Leaving && m.Silent < v.Times.Silent:
			return 2
		case m.isReady() && v.hasRunEnough(m):
			return 3
		case m.Votes:
			return 4
		}
		return 5
	}
	unmarked := bestFirst(v.filter(func(m Machine) bool { return !m.StaysOn && !m.isReplaced }))
	slices.SortStableFunc(unmarked, func(a, b Machine) int { return cmp.Compare(rank(a), rank(b)) })
	v.Machines = slices.Clone(v.Machines)
	for _, m := range unmarked {
		if v.countedMachines() < 3 {
			v.Machines[slices.Index(v.Machines, m)].StaysOn = true
		}
	}
	return v
}
