package computers

import (
	"okienko/internal/sys/version"
	"okienko/office/machines"
)

// The office works only while a majority of its voters (the computers that replicate its data and
// have a vote) is running. Upgrading a voter takes it away for a while, so on an open day the voters
// must take turns, and only while the office has a vote to spare.
//
// This file sorts the computers by what remains to be done on them, and names the phase of the
// upgrade. upgrade_page.go draws both.

// upgradeGroup says what remains to be done on a machine. The groups are in the order of upgrading.
type upgradeGroup int

const (
	groupInTurn  upgradeGroup = iota // due, and the open office needs its vote
	groupAnyTime                     // due, and can be upgraded at any time
	groupRestart                     // installed, but an open window still runs the old version
	groupDone                        // runs the newest version
	groupCount
)

// upgradeGroups holds the machines of each group.
type upgradeGroups [groupCount][]machines.Machine

func (g upgradeGroups) isInstalled() bool { return len(g[groupInTurn])+len(g[groupAnyTime]) == 0 }
func (g upgradeGroups) isFinished() bool  { return g.isInstalled() && len(g[groupRestart]) == 0 }

// upgradePhase says how the technician can go on with an upgrade.
type upgradePhase int

const (
	upgradeFinished      upgradePhase = iota // every computer runs the newest version
	upgradeRestartsLeft                      // it is installed everywhere, and some windows must restart
	upgradeWhileClosed                       // the office is closed, so an interruption does no harm
	upgradeHealthUnknown                     // the window cannot tell whether a vote can be spared
	upgradeInAnyOrder                        // the office needs none of the remaining computers
	upgradeInTurns                           // the voters can be upgraded one at a time
	upgradeAwaitsVoter                       // the next voter must wait until another is back
	upgradeAfterClosing                      // upgrading any voter would stop the open office
)

// upgradeState is all that the page shows about the progress of an upgrade.
type upgradeState struct {
	phase           upgradePhase
	groups          upgradeGroups
	awaited         machines.Machine // in upgradeAwaitsVoter, the voter that is away
	needsEveryVoter bool             // no voter is away, and yet the office has no vote to spare
}

// upgradeState derives the state of the upgrade.
func (f fleet) upgradeState() upgradeState {
	groups := f.upgradeGroups()
	awaited, isVoterAway := f.unreadyVoter()
	hasSpareVote := f.health.TolerableFailures > 0
	state := upgradeState{groups: groups, awaited: awaited, needsEveryVoter: !hasSpareVote && !isVoterAway}

	// The first cases are those in which the votes do not matter, or are not known.
	switch {
	case groups.isFinished():
		state.phase = upgradeFinished
	case groups.isInstalled():
		state.phase = upgradeRestartsLeft
	case !f.office.isOpen:
		state.phase = upgradeWhileClosed
	case !f.health.Known || !f.contact.Current:
		state.phase = upgradeHealthUnknown
	case len(groups[groupInTurn]) == 0:
		state.phase = upgradeInAnyOrder
	case hasSpareVote:
		state.phase = upgradeInTurns
	case isVoterAway:
		state.phase = upgradeAwaitsVoter
	default:
		state.phase = upgradeAfterClosing
	}
	return state
}

// upgradeGroups assigns each machine to a group. It leaves out machines that run no program, and
// are used only from a terminal.
func (f fleet) upgradeGroups() (g upgradeGroups) {
	newest := f.newestVersion()
	for _, machine := range f.list {
		if machine.RunsProgram() {
			group := f.groupOf(machine, newest)
			g[group] = append(g[group], machine)
		}
	}

	// The last voter need not wait for its turn if the office can do without it, or already does.
	if len(g[groupInTurn]) == 1 {
		last, _ := f.memberStatus(g[groupInTurn][0].ID)
		if f.health.TolerableFailures > 0 || !last.Reachable {
			g[groupAnyTime] = append(g[groupInTurn], g[groupAnyTime]...)
			g[groupInTurn] = nil
		}
	}
	return g
}

// groupOf returns what remains to be done before a machine runs the version newest.
func (f fleet) groupOf(machine machines.Machine, newest string) upgradeGroup {
	if version.Compare(f.oldestVersion(machine), newest) >= 0 {
		return groupDone
	}

	// The member is the process that votes. Restarting it takes the vote away, as installing does.
	status, _ := f.memberStatus(machine.ID)
	isVoteNeeded := status.IsVoter && f.office.isOpen
	isMemberOld := version.Compare(f.version(machine), newest) < 0
	isRestartHarmless := !isVoteNeeded || !isMemberOld

	switch {
	case isRestartHarmless && f.needsOnlyRestart(machine, newest):
		return groupRestart
	case isVoteNeeded:
		return groupInTurn
	}
	return groupAnyTime
}

// unreadyVoter returns a voter that is away or has not caught up.
func (f fleet) unreadyVoter() (machines.Machine, bool) {
	for _, machine := range f.list {
		c, _ := f.memberStatus(machine.ID)
		isReady := c.Reachable && c.CommandsBehind <= maxLag && !c.Repairing
		if c.IsVoter && !isReady {
			return machine, true
		}
	}
	return machines.Machine{}, false
}
