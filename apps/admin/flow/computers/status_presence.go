package computers

import (
	"time"

	"okienko/office/feature"
	"okienko/office/machines"
)

// A computer is heard in two ways. Its programs send reports. If its Keeps field is set, it also
// runs a member: the process that stores a copy of the office's data. This file combines both to
// tell whether a computer is on. It uses these words:
//
//   - A machine is online if its member or one of its programs is known to run.
//   - It is absent if its member does not answer or, having no member, none of its programs
//     reports. A machine about which nothing is known is neither online nor absent.
//   - It is silent if it is absent although it has a member, should stay on, and has had time to start.

// presence says whether a machine is on, as the table of computers shows it.
type presence int

const (
	presenceUnknown  presence = iota // nothing is known about it
	presenceStarting                 // it has just joined or started, and has not been heard yet
	presenceOn
	presenceOff     // it is absent, and is allowed to be
	presenceMissing // it is absent, although it has a member and should stay on
)

// presenceOf returns whether a machine is on.
func (f fleet) presenceOf(machine machines.Machine) presence {
	isAbsent := f.isAbsent(machine)
	isOnline := f.isOnline(machine)
	if (f.isNewcomer(machine) && !isOnline) || (f.isStartingHere(machine) && isAbsent) {
		return presenceStarting
	}

	// A machine with a member is judged by that member alone.
	isOn := isOnline
	if machine.Keeps {
		status, _ := f.memberStatus(machine.ID)
		isOn = status.Reachable
	}

	switch {
	case isOn:
		return presenceOn
	case !isAbsent:
		return presenceUnknown
	case machine.Keeps && machine.StaysOn:
		return presenceMissing
	}
	return presenceOff
}

// isOnline reports whether a machine's member or one of its programs is known to run. A machine
// about which nothing is known is neither online nor absent.
func (f fleet) isOnline(machine machines.Machine) bool {
	c, _ := f.memberStatus(machine.ID)
	isReporting := f.programs.running[machine.ID] != nil && !f.isAbsent(machine)
	return f.contact.Current && (c.Reachable || isReporting)
}

// isAbsent reports whether a machine is known to be missing: its member does not answer or, if it
// has no member, none of its programs reports while other programs do.
func (f fleet) isAbsent(machine machines.Machine) bool {
	c, known := f.memberStatus(machine.ID)
	if machine.Keeps {
		return known && !c.Reachable
	}

	allReport := f.office.level >= feature.ProgramReports // older programs send no reports
	reportsArrive := f.contact.Current && len(f.programs.running) > 0
	return allReport && reportsArrive && f.programs.running[machine.ID] == nil
}

// isSilent reports whether a member that should be on does not answer, although it has had time to start.
func (f fleet) isSilent(machine machines.Machine) bool {
	c, known := f.memberStatus(machine.ID)
	shouldAnswer := machine.Keeps && machine.StaysOn
	if !shouldAnswer || !known || c.Reachable {
		return false
	}
	return !f.isNewcomer(machine) && !f.isStartingHere(machine)
}

// isOnButSilent reports whether a machine's member does not answer, although a program has run there for a while.
func (f fleet) isOnButSilent(machine machines.Machine) bool {
	s, runs := f.programs.mainReport(machine)
	isMemberSilent := machine.Keeps && f.isAbsent(machine)
	hasRunAWhile := runs && f.now.Since(s.Started) > firstStartTimeout
	return isMemberSilent && hasRunAWhile && !f.isNewcomer(machine)
}

// firstStartTimeout is how long a computer that has just been admitted may take to start.
const firstStartTimeout = time.Minute

// kioskStartTimeout replaces firstStartTimeout for a kiosk, which starts only once the set-up
// questions on its screen are answered.
const kioskStartTimeout = 5 * time.Minute

// isNewcomer reports whether a machine has just joined and its window or its member has not been heard yet. Its
// silence is no fault.
func (f fleet) isNewcomer(machine machines.Machine) bool {
	c, _ := f.memberStatus(machine.ID)
	isWindowHeard := f.programs.seen.Last(machine.ID) != 0
	awaitsMember := machine.Keeps && !c.Reachable && !c.WasHeard
	isHeard := isWindowHeard && !awaitsMember

	timeout := firstStartTimeout
	if machine.Role == machines.Kiosk && !isWindowHeard {
		timeout = kioskStartTimeout
	}
	return machine.Joined > f.startedAt && f.now.Since(machine.Joined) < timeout && !isHeard
}

// isStartingHere reports whether a machine is this window's own, just after the window has started. The leader takes
// some seconds to notice that its member is back.
func (f fleet) isStartingHere(machine machines.Machine) bool {
	hasJustStarted := f.startedAt == 0 || f.now.Since(f.startedAt).Abs() <= firstStartTimeout // an update may precede the first tick
	return machine.ID == f.env.Self && hasJustStarted && !f.isOnButSilent(machine)
}
