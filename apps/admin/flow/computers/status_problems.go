package computers

import (
	"okienko/internal/status/printerstate"
	"okienko/internal/status/remote"
	"okienko/internal/text/phrase"
	"okienko/office/feature"
	"okienko/office/machines"
)

// Kiosks and displays run unattended, so the manager learns of their problems from their programs'
// reports. This file recognises a missing window and a printer in trouble. The watchdog is the
// program that restarts a kiosk's or a display's window; it gives up after too many crashes.

// programProblem describes the problem of a machine's programs in a few words. The text is empty if
// there is none.
func (f fleet) programProblem(machine machines.Machine) phrase.Text {
	s, _ := f.programs.windowReport(machine)
	switch {
	case f.programs.isOutOfOrder(machine):
		return phrase.T("admin.state_out_of_order")
	case f.isScreenDark(machine) && f.isAbsent(machine):
		return phrase.T("admin.state_silent")
	case f.isScreenDark(machine):
		return phrase.T("admin.state_dark")
	case s.InSetUp:
		return phrase.T("admin.state_set_up")
	case !f.programs.printerProblem(machine).Empty():
		return phrase.T("admin.state_printer")
	}
	return f.soundProblem(machine)
}

// isOutOfOrder reports whether a machine's watchdog has given up restarting its window.
func (p programs) isOutOfOrder(machine machines.Machine) bool {
	s, _ := p.report(machine.ID, remote.Watchdog)
	return s.GaveUp
}

// isScreenDark reports whether a kiosk or display that has run before is missing while it is needed.
func (f fleet) isScreenDark(machine machines.Machine) bool {
	allReport := f.office.level >= feature.ProgramReports // older programs send no reports
	_, facesPublic := machine.PublicWindow()
	if !facesPublic || !allReport || !f.contact.Current {
		return false
	}
	return f.hours.ShouldBeOn(machine.ID, f.now) && f.programs.seen.IsSilent(machine.ID, f.now) && !f.isNewcomer(machine)
}

// printerProblem describes the problem of a machine's printer. The text is empty if there is none.
func (p programs) printerProblem(machine machines.Machine) phrase.Text {
	s, _ := p.report(machine.ID, string(machines.Kiosk))
	if c := printerstate.Condition(s.Printer); c.HasProblem() {
		return phrase.T(c.Key())
	}
	return phrase.Text{}
}

// isPrinterStopped reports whether a machine's printer gives no tickets now.
func (p programs) isPrinterStopped(machine machines.Machine) bool {
	s, _ := p.report(machine.ID, string(machines.Kiosk))
	c := printerstate.Condition(s.Printer)
	return c.HasProblem() && !c.CanPrint()
}
