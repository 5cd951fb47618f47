package computers

import (
	"okienko/internal/text/phrase"
	"okienko/office/machines"
)

// webState says whether the web program runs. It has no window, and no copy of the office's data.
func (f fleet) webState(machine machines.Machine) phrase.Text {
	switch _, runs := f.programs.windowReport(machine); {
	case runs:
		return phrase.T("admin.state_web")
	case f.isWebDown(machine):
		return phrase.T("admin.state_dark")
	}
	return phrase.T("admin.state_unknown")
}

// isWebDown reports whether the web program has not reported for a while, at any hour.
func (f fleet) isWebDown(machine machines.Machine) bool {
	return machine.Role == machines.Web && f.contact.Current && f.programs.seen.Misses(machine, f.now)
}
