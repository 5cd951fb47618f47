package e2e

import (
	"strings"
	"syscall"
	"testing"

	"okienko/test/kit/label"
)

// TestARestoredCopyIsStopped restores a backup while the running office cannot be reached. The copy's window
// says so once it meets the office, and the manager stops it. It stays off, and joins the working office.
func TestARestoredCopyIsStopped(t *testing.T) {
	t.Parallel()
	o := newTroubled(t, "")
	o.addsFront(o.file)
	lines := strings.Fields(backsUp(t, o.ctx, o.program, o.file))
	o.sitsDown()

	spare := o.emptyComputer("spare", "")
	must(t, syscall.Kill(o.member.Pid(), syscall.SIGSTOP))
	does(t, o.ctx, o.program, "restore", "-from", lines[len(lines)-1], "-key", o.paper, "-name", "Zapasowy", spare)
	must(t, syscall.Kill(o.member.Pid(), syscall.SIGCONT))

	manager := o.manages(spare)
	manager.isTold(label.Start(3, "twice.runs"))
	manager.sees(label.End(4, "rejoin.offer")) // that offer moves the buttons
	manager.follows("restore.do_stop_copy")
	manager.sees(label.Of("stopped.title"))
	manager.window.Stop()
	manager.start()
	manager.sees(label.Of("stopped.title"))
	if isCurrent(o.ctx, o.program, spare) {
		t.Fatal("the copy still runs, want it stopped")
	}
	manager.sees(label.Start(4, "welcome.code_lead"), "Return")
	manager.types(o.invitation(o.file, "Nowy", "admin", "-keeps-log=false"))
	manager.presses("Return")
	manager.putsOffFirstPIN()
	manager.sees("Nowy", "F6")
	o.servesATicket(o.file, 1)
}
