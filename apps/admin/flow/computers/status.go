package computers

import (
	"time"

	"okienko/internal/status/feed"
	"okienko/internal/status/printerstate"
	"okienko/internal/text/phrase"
	"okienko/office/machines"
)

// This file puts the status of each computer into a few words, for the table of computers. The
// status_*.go files each cover one aspect of that status.
//
// A machine whose Keeps field is set runs a member, the process that stores a copy of the office's
// data. This window is cut off if the office as a whole does not answer it.

// stateText returns a machine's status in a few words, and whether it is broken now. While this
// window is cut off, only two things count as broken: a machine whose key is in use on two
// computers, and the machine that must be switched on for the office to work.
func (f fleet) stateText(machine machines.Machine) (t phrase.Text, isBroken bool) {
	if f.isCutOff() {
		return f.state(machine), machine.Copied > 0 || f.awaitedName() == machine.Title()
	}
	return f.state(machine), f.faultOf(machine) != noFault || f.isSoundBroken(machine)
}

// state returns a machine's status in a few words. What the user must know about the machine's
// place in the office comes before how the machine works.
func (f fleet) state(machine machines.Machine) phrase.Text {
	switch {
	case machine.Copied > 0: // its key was found in use on two machines
		return phrase.T("admin.state_copied")
	case f.isCutOff():
		return f.stateWhileCutOff(machine)
	case f.mustStayOn(machine): // it is marked as switched off at times, but the office needs its vote
		return phrase.T("computers.state_keep_on")
	case f.isBeingReplaced(machine.ID):
		return f.stateWhileReplaced(machine)
	case machine.Role == machines.Web:
		return f.webState(machine)
	}
	return f.ordinaryState(machine)
}

// stateWhileCutOff returns the little that a window knows without the office: which computer the
// office waits for.
func (f fleet) stateWhileCutOff(machine machines.Machine) phrase.Text {
	if f.awaitedName() == machine.Title() {
		return phrase.T("admin.state_silent")
	}
	return phrase.T("computers.state_not_known")
}

// stateWhileReplaced asks to leave a machine on while its successor takes over, unless it is off
// already. A computer is often replaced because it has died.
func (f fleet) stateWhileReplaced(machine machines.Machine) phrase.Text {
	if f.isAbsent(machine) {
		return phrase.T("computers.state_replaced_off")
	}
	return phrase.T("computers.state_replaced")
}

// ordinaryState returns a problem of a machine's programs, or else says whether the machine is on.
func (f fleet) ordinaryState(machine machines.Machine) phrase.Text {
	// A member that does not answer matters more than any problem of the other programs.
	status, _ := f.memberStatus(machine.ID)
	isMemberUnheard := machine.Keeps && !status.Reachable
	if problem := f.programProblem(machine); !problem.Empty() && !isMemberUnheard {
		return problem
	}

	switch f.presenceOf(machine) {
	case presenceOn:
		return f.runningState(machine)
	case presenceStarting:
		return phrase.T("computers.state_starting")
	case presenceOff:
		return phrase.T("computers.state_absent")
	case presenceMissing:
		return phrase.T("admin.state_silent")
	default: // presenceUnknown
		if machine.Keeps {
			return phrase.T("admin.state_unknown")
		}
		return phrase.T("computers.state_not_known")
	}
}

// runningState returns the status of a machine that is on, and whose programs have no problem.
func (f fleet) runningState(machine machines.Machine) phrase.Text {
	if machine.Keeps {
		if problem := memberProblem(f.measuredStatus(machine)); !problem.Empty() {
			return problem
		}
	}
	if kiosk, _ := f.kioskReport(machine); kiosk.Printer == string(printerstate.NoPrinter) {
		return phrase.T("computers.state_no_printer")
	}
	return phrase.T("admin.state_current")
}

// memberProblem returns the gravest problem of a member that answers. The text is empty if there is
// none.
func memberProblem(status MachineStatus) phrase.Text {
	switch {
	case status.NeedsUpdate:
		return phrase.T("admin.state_update")
	case status.Repairing:
		return phrase.T("admin.state_repairing")
	case isOutOfSync(status):
		return phrase.T("adrift.state")
	case status.DiskWarning:
		return phrase.T("admin.state_disk")
	case hasWrongClock(status):
		return phrase.T("admin.state_clock")
	case status.CommandsBehind > maxLag:
		return phrase.T("admin.state_catching_up")
	}
	return phrase.Text{}
}

// maxLag is how many commands a machine may lag and still count as up to date, since they may be
// in flight.
const maxLag = 100

// isOutOfSync reports whether a member has looked for the office for longer than finding it takes.
// That happens when it knows none of the members that are on, since it does not trust an unknown
// member.
func isOutOfSync(c MachineStatus) bool { return c.OutOfSyncFor > time.Minute }

func hasWrongClock(c MachineStatus) bool {
	return c.ClockOffset.Abs() >= feed.MaxClockOff
}
