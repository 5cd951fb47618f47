package member

import (
	"errors"
	"testing"

	"okienko/office/machines"
	"okienko/office/officetest"
)

func TestNoBackupBeforeTheOfficeFileIsAdopted(t *testing.T) {
	m := &Member{machine: newFSM(func(error) {}, func(*machines.State) {})}
	m.machine.state.Machines.Office = "founded"
	waits := func() bool { return errors.Is(m.mayBackUp(), errNotBegun) }
	if waits() {
		t.Error("an office without a file waits for one")
	}
	if m.cfg.Plan = officetest.Plan(); !waits() {
		t.Error("a backup could lack the plan")
	}
	if m.machine.state.Queue.Plan = m.cfg.Plan; waits() {
		t.Error("backups wait for a plan that is adopted")
	}
}
