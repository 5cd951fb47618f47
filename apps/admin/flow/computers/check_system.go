package computers

import (
	"okienko/internal/status/remote"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/queue"
)

// These lines of a computer's check (see check.go) are about its operating system: sleep, the
// clock, the disk and the start of the programs. Each function returns a finding, and the first case
// that applies decides. Most facts come from the member, the process that stores the office's data
// on a computer whose Keeps field is set. A member that has not reported has a zero status.

// checkSleep checks that the computer stays awake, and that Windows' fast startup does no harm.
// With fast startup, Windows shuts down before the member can hand its vote over to another. That
// is a fault only if this computer is shut down every night while the office's night computer
// carries on.
func (f fleet) checkSleep(machine machines.Machine) finding {
	status, _ := f.memberStatus(machine.ID)
	isShutDownAtNight := f.office.night.Machine != "" && f.office.night.Machine != machine.ID
	switch {
	case !machine.Keeps || !machine.StaysOn || status.LeavesSleep: // no member tries to keep it awake
		return unknown.because("check.sleep.not_held")
	case !status.Reachable || machine.Level < feature.SleepAndNetworkChecks:
		return notReported
	case status.MaySleep:
		return sleepAllowed.because("check.sleep.may").acceptableAs(machines.MaySleep)
	case status.FastStartup && isShutDownAtNight:
		return fastStartupOn.because("check.sleep.fast_startup")
	case status.FastStartup:
		return good.because("check.sleep.good_while_on")
	}
	return good.because("check.sleep.good")
}

// checkClock compares the machine's clock with the office's time, or with most other clocks if
// those disagree with the office's time (see compareClocks). A good finding includes the time,
// because the office's time may be wrong too.
func (f fleet) checkClock(machine machines.Machine) finding {
	c := f.measuredStatus(machine)
	switch {
	case !f.reportsClock(machine):
		return notReported
	case hasWrongClock(c):
		return clockWrong.because("check.clock.off", "By", i18n.Localize(f.env.Lang, phrase.Difference(c.ClockOffset)))
	case f.majorityOffset != 0: // it agrees with most clocks, although the office's time does not
		return good.because("check.clock.like_most")
	}
	return good.because("check.clock.good", "Time", f.clock(f.now))
}

func (f fleet) checkDisk(machine machines.Machine) finding {
	switch c := f.measuredStatus(machine); {
	case c.DiskWarning:
		return diskFull.because("check.disk.full")
	case f.wasRepairedLately(c):
		return diskRepaired.because("check.disk.repaired")
	case c.DiskFree > 0:
		return good.because("check.disk.good", "Size", formatSize(f.env.Lang, c.DiskFree))
	}
	return notReported
}

// checkStart checks that the programs start with the computer. That takes the system service for a
// member, and the watchdog for a kiosk's or a display's window. The verdict is never good, since no
// program can see whether the computer switches itself on.
func (f fleet) checkStart(machine machines.Machine) finding {
	member, _ := f.memberStatus(machine.ID)
	window, isOpen := f.programs.report(machine.ID, string(machine.Role))
	switch {
	case member.Reachable && f.lacksProgram(machine, remote.Service):
		return f.missingStarter(serviceMissing.because("check.start.no_service"), member.Started)
	case isOpen && isPublic(window.Program) && f.lacksProgram(machine, remote.Watchdog):
		return f.missingStarter(watchdogMissing.because("check.start.no_watchdog"), window.Started)
	}
	return unknown.because("check.start.try")
}

// lacksProgram reports whether reports arrive, and none comes from this program on a machine.
func (f fleet) lacksProgram(machine machines.Machine, program string) bool {
	_, runs := f.programs.report(machine.ID, program)
	return !runs && len(f.programs.running) > 0
}

// missingStarter returns the finding about a program that has run since started without the service
// or watchdog that should start it. At first, the starter's report may still be on the way.
func (f fleet) missingStarter(found finding, started queue.Moment) finding {
	if f.now.Since(started) <= firstStartTimeout {
		return starting
	}
	return found.acceptableAs(machines.NoAutostart)
}
