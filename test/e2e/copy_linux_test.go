package e2e

import (
	"strings"
	"syscall"
	"testing"
)

// TestARestoredCopyIsStopped restores a backup while the running office cannot be reached. The copy's window
// says so once it meets the office, and the manager stops it.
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
	manager.sees("To przywrócona kopia")
	manager.sees(words("restore.do_stop_copy"), "F6")
	manager.points(words("restore.do_stop_copy"))
	manager.until("the copy's window and member to end", func() bool {
		return ended(manager.window) && !isCurrent(o.ctx, o.program, spare)
	})
	o.servesATicket(o.file, 1)
}
