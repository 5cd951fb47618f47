package computers

import (
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/machines"
)

// A computer that does not do its work often shows several symptoms at once: a kiosk without power
// also has no window. The manager gets one warning, about the cause. This file names that fault,
// and then words it.
//
// A member is the process that stores the office's data on a computer. The watchdog is the program
// that restarts a kiosk's or a display's window.

// fault is the reason why a machine does not do its work.
type fault int

const (
	noFault             fault = iota
	faultCopied               // its key was found in use on two machines
	faultOutOfOrder           // its watchdog has given up restarting its window
	faultWindowEnded          // the computer runs, but its window has ended
	faultKioskOff             // nothing is heard from a kiosk
	faultMemberBlocked        // a program runs there, but its member does not answer
	faultLeftBehind           // a computer admitted by the recovery key has probably taken its place
	faultMemberSilent         // its member does not answer, although it should stay on
	faultScreenDark           // nothing is heard from a display while it is needed
	faultWebDown              // the web program does not report
	faultTooOld               // its program is too old for the office
	faultOutOfSync            // its member answers, but cannot find the office
	faultPrinterStopped       // its printer gives no tickets
)

// faultOf returns a machine's fault. The order of the cases matters: a cause, or a more exact
// description, comes before the symptoms that it shares with later cases.
func (f fleet) faultOf(machine machines.Machine) fault {
	if machine.ID == f.env.Self && f.contact.Trouble.Hinders() {
		return noFault // ownWarnings reports the cause
	}

	status, _ := f.memberStatus(machine.ID)
	_, runsProgram := f.programs.mainReport(machine)
	isDark := f.isScreenDark(machine) // its window is missing while it is needed
	isSilent := f.isSilent(machine)   // its member should answer, and does not

	switch {
	case machine.Copied > 0:
		return faultCopied
	case f.programs.isOutOfOrder(machine):
		return faultOutOfOrder
	case isDark && runsProgram:
		return faultWindowEnded
	case machine.Role == machines.Kiosk && !runsProgram && (isDark || isSilent):
		return faultKioskOff
	case isSilent && f.isOnButSilent(machine):
		return faultMemberBlocked
	case isSilent && f.isLeftBehind(machine):
		return faultLeftBehind
	case isSilent:
		return faultMemberSilent
	case isDark:
		return faultScreenDark
	case f.isWebDown(machine):
		return faultWebDown
	case status.NeedsUpdate:
		return faultTooOld
	case isOutOfSync(status):
		return faultOutOfSync
	case f.programs.isPrinterStopped(machine):
		return faultPrinterStopped
	}
	return noFault
}

// faultKeys holds the catalogue key of each fault whose text needs only the machine's name.
var faultKeys = map[fault]string{
	faultCopied:        "admin.alarm_copied",
	faultOutOfOrder:    "admin.alarm_out_of_order",
	faultWindowEnded:   "admin.alarm_ended",
	faultKioskOff:      "computers.kiosk_silent",
	faultMemberBlocked: "admin.alarm_closed",
	faultLeftBehind:    "bykey.left_behind",
	faultMemberSilent:  "admin.alarm_silent",
	faultScreenDark:    "admin.alarm_dark",
	faultWebDown:       "admin.alarm_web",
	faultTooOld:        "admin.alarm_update",
	faultOutOfSync:     "adrift.alarm",
}

// faultText describes a machine's fault. The text is empty for noFault.
func (f fleet) faultText(machine machines.Machine, found fault) phrase.Text {
	switch found {
	case noFault:
		return phrase.Text{}
	case faultPrinterStopped:
		return f.printerText(machine)
	}
	return phrase.T(faultKeys[found], "Name", machine.Title())
}

func (f fleet) printerText(machine machines.Machine) phrase.Text {
	return phrase.T("admin.alarm_printer", "Name", machine.Title(), "Trouble", i18n.Localize(f.env.Lang, f.programs.printerProblem(machine)))
}

// faultWarning returns the warning about a machine's fault, or nil if it has none.
func (f fleet) faultWarning(machine machines.Machine) []section.Warning {
	found := f.faultOf(machine)
	if found == noFault {
		return nil
	}

	warning := section.NewWarning("fault/"+string(machine.ID), section.Broken, f.faultText(machine, found), showRemedy(machine))
	warning.Detail = f.faultAdvice(machine, found)
	return []section.Warning{warning}
}

// faultAdvice returns what the manager should know besides the fault itself. It may be empty.
func (f fleet) faultAdvice(machine machines.Machine, found fault) phrase.Text {
	isSilent := f.isSilent(machine)
	switch {
	case isSilent && f.health.TolerableFailures <= 0 && !f.isLeftBehind(machine):
		return phrase.T("attention.next_failure")
	case !isSilent && f.isScreenDark(machine) && f.hours.AreMissing(machine.ID): // it may be off on purpose
		return phrase.T("screens.give_hours")
	case found == faultPrinterStopped:
		return f.networkPrinterAdvice(machine)
	}
	return phrase.Text{}
}
