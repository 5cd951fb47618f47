package computers

import (
	"slices"
	"strings"

	"okienko/internal/status/remote"
	"okienko/office/feature"
	"okienko/office/machines"
)

// This line of a computer's check (see check.go) is about the network. A member is the process that
// stores the office's data on a computer whose Keeps field is set. Members must be able to call each
// other in both directions, or they could not elect a leader, and a firewall often blocks only one
// direction. Each member tries to call the others at intervals, and reports the calls that failed.

// callResult is what is known about one member's calls to another.
type callResult int

const (
	callUntried callResult = iota // the reports prove nothing yet
	callWorks
	callFails
)

// checkNetwork checks that a machine that answers can call each other member, and be called by it.
func (f fleet) checkNetwork(machine machines.Machine) finding {
	if !machine.Keeps {
		return good.because("check.network.connected")
	}
	status, _ := f.memberStatus(machine.ID)
	if !status.Reachable {
		return notReported
	}
	if other := f.unreachablePeerName(status); other != "" {
		return cannotCallOut.because("check.network.cannot_call", "Name", other)
	}

	callers := map[callResult][]string{}
	for _, other := range f.members() {
		if other.ID != machine.ID {
			result := f.callResult(other, status)
			callers[result] = append(callers[result], other.Title())
		}
	}

	// The worst result decides.
	switch {
	case callers[callFails] != nil:
		return cannotBeCalled.because("check.network.uncalled", "Names", strings.Join(callers[callFails], "; "))
	case callers[callUntried] != nil:
		return unreported.because("check.network.untried", "Names", strings.Join(callers[callUntried], "; "))
	case callers[callWorks] != nil:
		return good.because("check.network.called")
	}
	return unknown.because("check.network.alone")
}

// callResult returns whether the member on the machine caller can call another member.
func (f fleet) callResult(caller machines.Machine, to MachineStatus) callResult {
	from, _ := f.memberStatus(caller.ID)
	if f.cannotCall(from, to) {
		return callFails
	}

	// The absence of a failure proves something only once both members have run long enough for a
	// call to be tried.
	reportsCalls := from.Reachable && caller.Level >= feature.SleepAndNetworkChecks
	isCallerSettled := f.now.Since(from.Started) >= firstStartTimeout
	isCalleeSettled := to.Started != 0 && f.now.Since(to.Started) >= remote.MemberProbeInterval+firstStartTimeout
	if reportsCalls && isCallerSettled && isCalleeSettled && !slices.Contains(from.UnreachableMembers, to.ID) {
		return callWorks
	}
	return callUntried
}

// unreachablePeerName returns the name of a member that is on but to which the member c cannot open
// a network connection, or "" if there is none. The two could not elect a leader.
func (f fleet) unreachablePeerName(c MachineStatus) string {
	if len(c.UnreachableMembers) == 0 {
		return ""
	}
	for _, machine := range f.list {
		if other, _ := f.memberStatus(machine.ID); f.cannotCall(c, other) {
			return machine.Title()
		}
	}
	return ""
}

// cannotCall reports whether a member fails to call another, although both have been on for a while.
func (f fleet) cannotCall(from, to MachineStatus) bool {
	settled := f.now.Since(max(from.Started, to.Started)) > firstStartTimeout
	return from.Reachable && to.Reachable && settled && slices.Contains(from.UnreachableMembers, to.ID)
}

// checkSilence returns the reason why a machine does not answer. The finding is faulty only if the
// machine's member should be answering: an ordinary computer may simply be switched off.
func (f fleet) checkSilence(machine machines.Machine) finding {
	_, known := f.memberStatus(machine.ID)
	_, runs := f.programs.mainReport(machine)
	switch {
	case !f.contact.Current: // this window cannot reach the office, so it knows nothing
		return unreported.because("check.network.no_contact")
	case f.isOnButSilent(machine): // a program runs there, but its member does not answer
		return portClosed.because("check.network.closed")
	case runs || f.isNewcomer(machine):
		return starting
	case machine.Keeps && !known:
		return notReported
	case f.isSilent(machine): // it has a member, and is meant to stay on
		return nothingRuns.because("computers.nothing_runs")
	}
	return unreported.because("check.network.off")
}
