package computers

import (
	"okienko/internal/text/phrase"
	"okienko/office/machines"
)

// The check tells a manager whether a computer is set up for its job. It has a line for each topic,
// such as sound or the printer, and is derived entirely from the reports of the computer's programs.
//
// This file decides which topics a computer needs. check_devices.go, check_system.go and
// check_network.go judge each topic, check_page.go shows the lines, and check_warnings.go turns
// their faults into warnings.

// verdict is the outcome of checking one topic. It is good only if a report confirms that the thing
// was tried.
type verdict string

const (
	good       verdict = "good"
	faulty     verdict = "FAULTY"   // it stands out in the file for support
	unknown    verdict = "unknown"  // only a person can find out
	optional   verdict = "optional" // it is missing, and the job can do without it
	unreported verdict = "unheard"  // the computer has not reported it yet
)

// finding is a verdict, with what was found and the remedy.
type finding struct {
	verdict verdict
	fault   checkFault // what is wrong, if the verdict is faulty
	text    phrase.Text
	risk    machines.NoticeKind // set if the office may accept the fault, by acknowledging this notice
}

// because returns a finding with this verdict and the text of a catalogue key. A faulty finding is made
// by [checkFault.because] instead.
func (v verdict) because(key string, pairs ...string) finding {
	return finding{verdict: v, text: phrase.T(key, pairs...)}
}

// checkFault says what is wrong. Computers with the same fault share a warning, whose ID is the fault's value.
type checkFault string

const (
	windowCrashes       checkFault = "check.graphics.crashes"
	windowInSetUp       checkFault = "check.graphics.in_set_up"
	screenDark          checkFault = "check.graphics.dark"
	soundMissing        checkFault = "check.sound.none"
	outputChanged       checkFault = "check.sound.other_output"
	voiceMissing        checkFault = "check.voice.named"
	printerMissing      checkFault = "check.printer.none"
	printerNotAtAddress checkFault = "check.printer.not_at_address"
	printerInTrouble    checkFault = "check.printer.trouble"
	testTicketFailed    checkFault = "check.printer.failed"
	touchOff            checkFault = "check.touch.off"
	hotkeysFailed       checkFault = "check.keys.failed"
	sleepAllowed        checkFault = "check.sleep.may"
	fastStartupOn       checkFault = "check.sleep.fast_startup"
	clockWrong          checkFault = "check.clock.off"
	diskFull            checkFault = "check.disk.full"
	diskRepaired        checkFault = "check.disk.repaired"
	serviceMissing      checkFault = "check.start.no_service"
	watchdogMissing     checkFault = "check.start.no_watchdog"
	cannotCallOut       checkFault = "check.network.cannot_call"
	cannotBeCalled      checkFault = "check.network.uncalled"
	portClosed          checkFault = "check.network.closed"
	nothingRuns         checkFault = "computers.nothing_runs"
)

// because returns a finding of this fault, with the text of a catalogue key.
func (f checkFault) because(key string, pairs ...string) finding {
	return finding{verdict: faulty, fault: f, text: phrase.T(key, pairs...)}
}

// acceptableAs returns the finding as a fault that the office may choose to live with.
func (found finding) acceptableAs(risk machines.NoticeKind) finding {
	found.risk = risk
	return found
}

// notReported is the finding about a program that is off or starting.
var notReported = unreported.because("check.not_reported")

// starting is the finding about a computer whose reports may still come.
var starting = unreported.because("check.network.starting")

// checkLine is one thing that a computer's job needs.
type checkLine struct {
	topic string
	finding
}

// check returns a line for each thing that a machine's job needs. For a machine that does not
// answer it returns only the reason, since the other lines would mistake missing reports for
// faults.
func (f fleet) check(machine machines.Machine) (lines []checkLine) {
	if !f.isOnline(machine) {
		return []checkLine{{"network", f.checkSilence(machine)}}
	}

	// add appends the line for a topic, but only if this machine's job needs that topic.
	add := func(needed bool, topic string, found finding) {
		if needed {
			lines = append(lines, checkLine{topic, found})
		}
	}

	report, _ := f.programs.report(machine.ID, string(machine.Role))
	isKiosk := machine.Role == machines.Kiosk
	hasWindow := machine.Role != machines.Web && !f.isScreenless(machine)
	isDesk := machine.Role == machines.Desk && hasWindow
	speaks := isPublic(string(machine.Role)) && !f.isMute(machine)
	isUnattended := machine.StaysOn || isPublic(string(machine.Role)) || machine.Role == machines.Web
	setup, hasSetup := f.setupOf(machine)

	add(hasWindow, "graphics", f.checkGraphics(machine))
	add(hasSetup && isPublic(string(machine.Role)), "size", f.checkSize(setup, isKiosk))
	add(speaks || isDesk, "sound", f.checkOutput(machine, report, isDesk))
	add(speaks, "voice", f.checkVoice(report))
	add(isKiosk, "printer", f.checkPrinter(machine, report))
	add(isKiosk, "touch", checkTouch(report))
	add(isKiosk, "keypad", checkKeypad(report))
	add(isDesk, "keys", checkKeys(report))
	add(isUnattended, "sleep", f.checkSleep(machine))
	add(true, "clock", f.checkClock(machine))
	add(true, "disk", f.checkDisk(machine))
	add(isUnattended, "start", f.checkStart(machine))
	add(true, "network", f.checkNetwork(machine))
	return lines
}

// setupOf returns the settings that a kiosk or display has reported, or false if it has reported none.
func (f fleet) setupOf(machine machines.Machine) (machines.Setup, bool) {
	return (&machines.State{Setups: f.office.setups}).Setup(machine.ID)
}

// isMute reports whether a display announces no calls, because it is a desk's sign or belongs to no
// hall.
func (f fleet) isMute(machine machines.Machine) bool {
	setup, _ := f.setupOf(machine)
	isInNoHall := setup.Layout == "information" && setup.Hall == ""
	return setup.Layout == "desk" || isInNoHall
}
