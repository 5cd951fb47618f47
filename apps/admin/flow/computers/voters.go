package computers

import (
	"slices"

	"okienko/internal/ui/builder"
	"okienko/office/machines"
)

// A member is a machine that stores the office's data (its Keeps field is set). Some members are
// voters, and the office works only while a majority of the voters is running. The members choose
// the voters themselves (see cluster/member/voters), by the mark StaysOn:
//
//   - With three members that stay on (minAlwaysOn), three vote, and one of them may fail.
//   - With fewer, the office depends on a member that stays on and may vote alone.
//   - If no such member exists, three members vote regardless of their marks.
//
// This file predicts that choice, so that the pages can warn before a mark is changed.

// remainingVoters says who would vote after a member is marked as switched off at times.
type remainingVoters int

const (
	enoughVoters   remainingVoters = iota // three others stay on, so the office survives a failure
	oneVoter                              // one other may vote alone
	oneOfTwoVoters                        // two others may vote alone
	unmarkedVoters                        // nobody may vote alone, so three vote regardless of marks
	noOtherVoter                          // too few members are left to take over the vote
)

// votersWithout returns who would vote if a machine no longer stayed on, and the names of the
// members that could then vote alone.
func (f fleet) votersWithout(machine machines.Machine) (_ remainingVoters, names []string) {
	others := f.otherAlwaysOn(machine)
	names = f.soleVoterNames(others)
	switch {
	case len(others) >= minAlwaysOn:
		return enoughVoters, names
	case len(names) == 1:
		return oneVoter, names
	case len(names) == 2:
		return oneOfTwoVoters, names
	case len(f.members()) >= minAlwaysOn:
		return unmarkedVoters, nil
	}
	return noOtherVoter, nil
}

// wouldVoteAlone reports whether marking a member as staying on would make it the only voter in
// place of three.
func (f fleet) wouldVoteAlone(machine machines.Machine) bool {
	others := f.otherAlwaysOn(machine)
	threeMustVote := len(f.members()) >= minAlwaysOn && len(f.soleVoterNames(others)) == 0
	tooFewWouldStayOn := len(others)+1 < minAlwaysOn
	return threeMustVote && tooFewWouldStayOn && f.canVoteAlone(machine)
}

func (f fleet) members() []machines.Machine {
	return slices.DeleteFunc(slices.Clone(f.list), func(machine machines.Machine) bool { return !machine.Keeps })
}

// otherAlwaysOn returns the other members that stay on.
func (f fleet) otherAlwaysOn(machine machines.Machine) []machines.Machine {
	return slices.DeleteFunc(f.members(), func(other machines.Machine) bool { return !other.StaysOn || other.ID == machine.ID })
}

// canVoteAlone reports whether a member may be the only voter: it is trusted and has disk space.
func (f fleet) canVoteAlone(machine machines.Machine) bool {
	c, _ := f.memberStatus(machine.ID)
	return machine.Trusted() && !c.DiskWarning
}

// soleVoterNames returns the names of the members that may vote alone.
func (f fleet) soleVoterNames(members []machines.Machine) []string {
	suitable := slices.DeleteFunc(slices.Clone(members), func(machine machines.Machine) bool { return !f.canVoteAlone(machine) })
	return builder.Map(suitable, machines.Machine.Title)
}

// isIndispensable reports whether the office would stop without a machine right now.
func (f fleet) isIndispensable(machine machines.Machine) bool {
	c, _ := f.memberStatus(machine.ID)
	return c.IsVoter && c.Reachable && f.health.TolerableFailures <= 0
}

// mustStayOn reports whether a machine is needed although its mark says that it may go off.
func (f fleet) mustStayOn(machine machines.Machine) bool {
	return !machine.StaysOn && f.isIndispensable(machine)
}
