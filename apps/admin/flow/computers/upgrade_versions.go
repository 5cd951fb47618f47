package computers

import (
	"okienko/internal/status/remote"
	"okienko/internal/sys/version"
	"okienko/office/machines"
)

// Installing a package does not end the programs that are running. So each program reports two
// versions: the version that it runs, and the version that is installed on its computer. This file
// compares them, for the page of an upgrade.

// newestVersion returns the version that the office is being upgraded to.
func (f fleet) newestVersion() string {
	newest := f.cfg.Build.Number
	for _, machine := range f.list {
		if v := f.version(machine); version.Compare(v, newest) > 0 {
			newest = v
		}
		for _, s := range f.programs.running[machine.ID] {
			if version.Compare(s.Installed, newest) > 0 {
				newest = s.Installed
			}
		}
	}
	return newest
}

// oldestVersion returns the oldest version that still runs on a machine. The watchdog does not count:
// it takes no part in the office, and is renewed at the next boot.
func (f fleet) oldestVersion(machine machines.Machine) string {
	oldest := f.version(machine)
	for _, s := range f.programs.running[machine.ID] {
		if s.Program != remote.Watchdog && version.Compare(s.Version, oldest) < 0 {
			oldest = s.Version
		}
	}
	return oldest
}

// needsOnlyRestart reports whether a machine still runs old programs, and the newest version is
// already installed for each of them. Each program must report that itself, since two windows on
// one computer come from two packages.
func (f fleet) needsOnlyRestart(machine machines.Machine, newest string) bool {
	hasOldProgram := false
	for _, s := range f.programs.running[machine.ID] {
		if s.Program == remote.Watchdog || version.Compare(s.Version, newest) >= 0 {
			continue
		}
		if version.Compare(s.Installed, newest) < 0 {
			return false
		}
		hasOldProgram = true
	}
	return hasOldProgram
}
