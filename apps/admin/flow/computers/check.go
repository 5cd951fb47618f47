package computers

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"okienko/internal/status/printerstate"
	"okienko/internal/status/remote"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/queue"
)

// The check tells a manager whether a computer is set up for its job. It has a line for each topic,
// such as sound or the printer, and is derived entirely from the reports of the computer's programs
// and member. check_page.go shows it, and check_warnings.go turns its faults into warnings.
//
// A member is the process that stores a copy of the office's data. A computer runs one if its Keeps
// field is set. The watchdog is the program that restarts a kiosk's or a display's window.
//
// Most lookups below drop their second result. A missing report is then the zero value, whose empty
// Program, Sound or Printer, or whose false Reachable, means that nothing has been reported.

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
	text    phrase.Text
}

// because returns a finding with this verdict and the text of a catalogue key.
func (v verdict) because(key string, pairs ...string) finding {
	return finding{v, phrase.T(key, pairs...)}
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

// checkGraphics relies on two tests: a window tests OpenGL before it opens, and the watchdog tests
// the window's picture.
func (f fleet) checkGraphics(machine machines.Machine) finding {
	s, isOpen := f.programs.windowReport(machine)
	watchdog, _ := f.programs.report(machine.ID, remote.Watchdog)
	switch {
	case watchdog.Crashes > 0:
		return faulty.because("check.graphics.crashes")
	case s.InSetUp:
		return faulty.because("check.graphics.in_set_up")
	case isOpen && watchdog.NoMonitor: // no fault, since televisions are switched off for the night
		return unknown.because("check.graphics.no_monitor")
	case isOpen:
		return good.because("check.graphics.good")
	case f.isScreenDark(machine):
		return faulty.because("check.graphics.dark")
	}
	return unreported.because("check.graphics.closed")
}

// checkSize checks that somebody has given the screen's diagonal and, for a kiosk, its height above
// the floor. The program works with usual values until then, so their lack is no fault.
func (f fleet) checkSize(setup machines.Setup, isKiosk bool) finding {
	const tenthsPerInch, mmPerCM = 10, 10
	inches := strconv.FormatFloat(float64(setup.Diagonal)/tenthsPerInch, 'f', -1, 64)
	if f.env.Lang != "en" {
		inches = strings.ReplaceAll(inches, ".", ",")
	}

	switch {
	case !isKiosk && setup.Diagonal == 0:
		return unknown.because("check.size.no_diagonal")
	case !isKiosk:
		return good.because("check.size.display", "Inches", inches)
	case setup.Diagonal == 0:
		return unknown.because("check.size.no_measures")
	case setup.Mount == 0:
		return unknown.because("check.size.no_height")
	}
	return good.because("check.size.kiosk", "Inches", inches, "Height", strconv.Itoa(setup.Mount/mmPerCM))
}

func checkSound(s remote.Status, isDesk bool) finding {
	switch {
	case s.Sound == "":
		return notReported
	case s.Sound == remote.NoSound && isDesk:
		return optional.because("check.sound.none_at_desk")
	case s.Sound == remote.NoSound:
		return finding{faulty, soundAdvice(s)}
	case isTurnedDown(s): // an amplifier may make up for it
		return finding{unknown, soundAdvice(s)}
	case s.Volume > 0 && s.HasPlayed:
		return good.because("check.sound.good_at", "Percent", strconv.Itoa(s.Volume))
	case s.Volume > 0:
		return unknown.because("check.sound.untried_at", "Percent", strconv.Itoa(s.Volume))
	case s.HasPlayed:
		return good.because("check.sound.good")
	case isDesk:
		return unknown.because("check.sound.untried_at_desk")
	}
	return unknown.because("check.sound.untried")
}

// checkVoice checks that the program has a voice for each language.
func (f fleet) checkVoice(s remote.Status) finding {
	if s.Voices == "" && s.Sound != remote.NoVoice {
		return notReported
	}

	var missing []string
	for _, lang := range i18n.Codes() {
		if !slices.Contains(strings.Fields(s.Voices), lang) {
			missing = append(missing, i18n.Localize(f.env.Lang, phrase.T("setup.language."+lang)))
		}
	}

	found := good.because("check.voice.good")
	if missing != nil {
		found = faulty.because("check.voice.missing", "Languages", strings.Join(missing, ", "))
	}
	if s.Voices == "" { // no synthesiser is in use
		return found
	}
	return found.verdict.because("check.voice.named", "Finding", i18n.Localize(f.env.Lang, found.text), "Voices", s.Synthesisers)
}

func (f fleet) checkPrinter(machine machines.Machine, s remote.Status) finding {
	if advice := f.networkPrinterAdvice(machine); !advice.Empty() {
		return finding{faulty, advice}
	}

	switch c := printerstate.Condition(s.Printer); {
	case c == "":
		return notReported
	case c == printerstate.NoPrinter:
		return faulty.because("check.printer.none")
	case c.HasProblem():
		return faulty.because("check.printer.trouble", "Trouble", i18n.Localize(f.env.Lang, phrase.T(c.Key())))
	case s.TestTicket == remote.Failed:
		return faulty.because("check.printer.failed")
	case c == printerstate.Unknown:
		return unknown.because("check.printer.mute")
	case s.TestTicket == remote.Passed:
		return good.because("check.printer.printed")
	}
	return unknown.because("check.printer.ready")
}

// networkPrinterAdvice returns the remedy for a kiosk's network printer that does not answer, which
// may be because a router has given it another address. The text is empty in any other case.
func (f fleet) networkPrinterAdvice(machine machines.Machine) phrase.Text {
	report, _ := f.programs.report(machine.ID, string(machines.Kiosk))
	setup, _ := f.setupOf(machine)
	address, isOnNetwork := strings.CutPrefix(setup.Printer, "tcp:")
	if !isOnNetwork || report.Printer != string(printerstate.NoAnswer) {
		return phrase.Text{}
	}
	return phrase.T("check.printer.not_at_address", "Address", address)
}

func checkTouch(s remote.Status) finding {
	switch {
	case s.Program == "":
		return notReported
	case s.Touch == remote.Passed:
		return good.because("check.touch.good")
	case s.Touch == remote.Failed:
		return faulty.because("check.touch.off")
	}
	return unknown.because("check.touch.untested")
}

func checkKeypad(s remote.Status) finding {
	switch {
	case s.Program == "":
		return notReported
	case s.Keys == remote.Passed:
		return good.because("check.keypad.good")
	}
	return unknown.because("check.keypad.untested")
}

func checkKeys(s remote.Status) finding {
	switch s.Keys {
	case remote.Passed:
		return good.because("check.keys.good")
	case remote.Failed:
		return faulty.because("check.keys.failed")
	case remote.Forbidden: // shortcuts that were set by hand may work
		return unknown.because("check.keys.forbidden")
	}
	return notReported
}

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
		return faulty.because("check.sleep.may")
	case status.FastStartup && isShutDownAtNight:
		return faulty.because("check.sleep.fast_startup")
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
		return faulty.because("check.clock.off", "By", i18n.Localize(f.env.Lang, phrase.Difference(c.ClockOffset)))
	case f.majorityOffset != 0: // it agrees with most clocks, although the office's time does not
		return good.because("check.clock.like_most")
	}
	return good.because("check.clock.good", "Time", f.clock(f.now))
}

func (f fleet) checkDisk(machine machines.Machine) finding {
	switch c := f.measuredStatus(machine); {
	case c.DiskWarning:
		return faulty.because("check.disk.full")
	case f.wasRepairedLately(c):
		return faulty.because("check.disk.repaired")
	case c.DiskFree > 0:
		return good.because("check.disk.good", "Size", formatSize(f.env.Lang, c.DiskFree))
	}
	return notReported
}

// checkStart checks that the programs start with the computer. The verdict is never good, since no
// program can see whether the computer switches itself on.
func (f fleet) checkStart(machine machines.Machine) finding {
	// A starter is the system service or the watchdog. Until some program has reported, no starter
	// counts as missing.
	lacks := func(starter string) bool {
		_, runs := f.programs.report(machine.ID, starter)
		return !runs && len(f.programs.running) > 0
	}

	status, _ := f.memberStatus(machine.ID)
	report, isOpen := f.programs.report(machine.ID, string(machine.Role))
	faultyUnlessStarting := func(started queue.Moment, key string) finding {
		if f.now.Since(started) <= firstStartTimeout { // its report may be on the way
			return starting
		}
		return faulty.because(key)
	}

	switch {
	case status.Reachable && lacks(remote.Service):
		return faultyUnlessStarting(status.Started, "check.start.no_service")
	case isOpen && isPublic(report.Program) && lacks(remote.Watchdog):
		return faultyUnlessStarting(report.Started, "check.start.no_watchdog")
	}
	return unknown.because("check.start.try")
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
		return faulty.because("check.network.closed")
	case runs || f.isNewcomer(machine):
		return starting
	case machine.Keeps && !known:
		return notReported
	case f.isSilent(machine): // it has a member, and is meant to stay on
		return faulty.because("computers.nothing_runs")
	}
	return unreported.because("check.network.off")
}

// checkNetwork checks that a machine that answers can call each other member, and be called by it.
func (f fleet) checkNetwork(machine machines.Machine) finding {
	status, _ := f.memberStatus(machine.ID)
	switch other := f.unreachablePeerName(status); {
	case !machine.Keeps:
		return good.because("check.network.connected")
	case !status.Reachable:
		return notReported
	case other != "":
		return faulty.because("check.network.cannot_call", "Name", other)
	}

	// The rest checks the opposite direction: whether each other member can call this one.
	var failing, untried, callers []string
	for _, other := range f.list {
		// A member reports only the calls that failed. So the absence of a failure proves something
		// only once both members have run long enough for a call to be tried. A callee whose start
		// time is unknown counts as just started.
		from, _ := f.memberStatus(other.ID)
		isCalleeFresh := f.now.Since(cmp.Or(status.Started, f.now)) < remote.MemberProbeInterval+firstStartTimeout
		isCallerFresh := f.now.Since(from.Started) < firstStartTimeout
		reportsCalls := from.Reachable && other.Level >= feature.SleepAndNetworkChecks
		switch {
		case !other.Keeps || other.ID == machine.ID: // only other members make such calls
		case f.cannotCall(from, status):
			failing = append(failing, other.Title())
		// A failed call that cannotCall does not count yet proves nothing either way.
		case !reportsCalls, isCalleeFresh, isCallerFresh, slices.Contains(from.UnreachableMembers, machine.ID):
			untried = append(untried, other.Title())
		default:
			callers = append(callers, other.Title())
		}
	}

	switch {
	case failing != nil:
		return faulty.because("check.network.uncalled", "Names", strings.Join(failing, "; "))
	case untried != nil:
		return unreported.because("check.network.untried", "Names", strings.Join(untried, "; "))
	case callers == nil:
		return unknown.because("check.network.alone")
	}
	return good.because("check.network.called")
}
