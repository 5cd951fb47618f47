package computers

import (
	"slices"
	"strconv"
	"strings"

	"okienko/internal/status/printerstate"
	"okienko/internal/status/remote"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/machines"
)

// These lines of a computer's check (see check.go) are about its devices: the screen, the speakers,
// the printer and the keys. Each function turns a program's report into a finding, and the first
// case that applies decides. If the program has not reported, its report is the zero value, with an
// empty Program, Sound or Printer. The watchdog is the program that restarts a kiosk's or a
// display's window.

// checkGraphics relies on two tests: a window tests OpenGL before it opens, and the watchdog tests
// the window's picture.
func (f fleet) checkGraphics(machine machines.Machine) finding {
	s, isOpen := f.programs.windowReport(machine)
	watchdog, _ := f.programs.report(machine.ID, remote.Watchdog)
	switch {
	case watchdog.Crashes > 0:
		return windowCrashes.because("check.graphics.crashes")
	case s.InSetUp:
		return windowInSetUp.because("check.graphics.in_set_up")
	case isOpen && watchdog.NoMonitor: // no fault, since televisions are switched off for the night
		return unknown.because("check.graphics.no_monitor")
	case isOpen:
		return good.because("check.graphics.good")
	case f.isScreenDark(machine):
		return screenDark.because("check.graphics.dark")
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
		return finding{verdict: faulty, fault: soundMissing, text: soundAdvice(s)}
	case isTurnedDown(s): // an amplifier may make up for it
		return finding{verdict: unknown, text: soundAdvice(s)}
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
		found = voiceMissing.because("check.voice.missing", "Languages", strings.Join(missing, ", ")).acceptableAs(machines.VoiceMissing)
	}
	if s.Voices != "" { // a synthesiser is in use
		found.text = phrase.T("check.voice.named", "Finding", i18n.Localize(f.env.Lang, found.text), "Voices", s.Synthesisers)
	}
	return found
}

func (f fleet) checkPrinter(machine machines.Machine, s remote.Status) finding {
	if advice := f.networkPrinterAdvice(machine); !advice.Empty() {
		return finding{verdict: faulty, fault: printerNotAtAddress, text: advice}
	}

	switch c := printerstate.Condition(s.Printer); {
	case c == "":
		return notReported
	case c == printerstate.NoPrinter:
		return printerMissing.because("check.printer.none").acceptableAs(machines.NoPrinter)
	case c.HasProblem():
		return printerInTrouble.because("check.printer.trouble", "Trouble", i18n.Localize(f.env.Lang, phrase.T(c.Key())))
	case s.TestTicket == remote.Failed:
		return testTicketFailed.because("check.printer.failed")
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
		return touchOff.because("check.touch.off")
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
		return hotkeysFailed.because("check.keys.failed")
	case remote.Forbidden: // shortcuts that were set by hand may work
		return unknown.because("check.keys.forbidden")
	}
	return notReported
}
