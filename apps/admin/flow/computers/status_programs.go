package computers

import (
	"cmp"
	"maps"
	"time"

	"okienko/internal/status/remote"
	"okienko/office/machines"
	"okienko/office/queue"
)

// Each running program reports on itself every few seconds. This file stores the latest reports,
// and finds the report that answers a question about a machine.

// Programs is what the programs that run now have reported. It is not in the log.
type Programs struct {
	Running []remote.Status
	Gone    map[machines.ID]time.Duration // for programs that have stopped reporting: how long ago they last did
}

// programs holds the last reports. A machine can run several programs: its windows, the watchdog
// that restarts them, and the system service that runs its member.
type programs struct {
	running   map[machines.ID][]remote.Status
	addresses map[machines.ID]string        // includes machines that no longer report
	gone      map[machines.ID]time.Duration // see Programs.Gone
	hadOutput map[machines.ID]queue.Moment  // when a display last reported that it can play sound
	seen      machines.Sightings            // when each machine's windows last reported
	at        queue.Moment                  // when the reports arrived
}

// onPrograms stores new reports. It copies the maps that it adds to, since older models share them.
func (f *fleet) onPrograms(p Programs) {
	var reporting []machines.ID
	running := map[machines.ID][]remote.Status{}
	addresses := map[machines.ID]string{}
	maps.Copy(addresses, f.programs.addresses)
	hadOutput := map[machines.ID]queue.Moment{}
	maps.Copy(hadOutput, f.programs.hadOutput)

	for _, report := range p.Running {
		running[report.Machine] = append(running[report.Machine], report)
		addresses[report.Machine] = cmp.Or(report.Address, addresses[report.Machine])
		if report.Program == string(machines.Hall) && hasOutput(report) {
			hadOutput[report.Machine] = f.now
		}
		if isWindow(report) {
			reporting = append(reporting, report.Machine)
		}
	}
	cutOff := !f.contact.Current || len(p.Running) == 0 // with contact, at least this window's own report comes back

	// Time goes back when the office's time replaces a fast clock of this computer. The times noted so far are then wrong.
	if f.now < f.programs.at {
		f.programs.seen = machines.Sightings{}
		clear(hadOutput)
	}

	f.programs = programs{
		running:   running,
		addresses: addresses,
		gone:      p.Gone,
		hadOutput: hadOutput,
		seen:      f.programs.seen.With(reporting, cutOff, f.now),
		at:        f.now,
	}
}

func isWindow(s remote.Status) bool {
	return s.Program != remote.Watchdog && s.Program != remote.Service
}

// report tries the named programs in order, and returns the report of the first that runs on a machine.
func (p programs) report(id machines.ID, names ...string) (remote.Status, bool) {
	for _, name := range names {
		for _, s := range p.running[id] {
			if s.Program == name {
				return s, true
			}
		}
	}
	return remote.Status{}, false
}

// windowReport returns the report of a machine's window, preferring the window of the machine's
// role.
func (p programs) windowReport(machine machines.Machine) (remote.Status, bool) {
	names := []string{string(machine.Role)}
	for _, r := range machines.Roles() {
		names = append(names, string(r))
	}
	return p.report(machine.ID, names...)
}

// mainReport returns the report that represents a machine: its window's, or else its watchdog's or
// service's.
func (p programs) mainReport(machine machines.Machine) (remote.Status, bool) {
	if s, runs := p.windowReport(machine); runs && !p.isOutOfOrder(machine) {
		return s, true
	}
	return p.report(machine.ID, remote.Watchdog, remote.Service)
}

// isPublic reports whether a program or role is one that faces the public.
func isPublic(program string) bool {
	return program == string(machines.Kiosk) || program == string(machines.Hall)
}
