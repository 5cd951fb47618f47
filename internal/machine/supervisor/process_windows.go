package supervisor

import (
	"os"
	"os/exec"
	"syscall"

	"golang.org/x/sys/windows"
)

// askToEnd kills a process that has not exited. Windows has no graceful signal for a process
// without a window.
func askToEnd(p *os.Process) error { return p.Kill() }

// detach gives a command its own hidden console, so that neither keys in the window's console nor
// closing that console affect it.
func detach(c *exec.Cmd) {
	c.SysProcAttr = &syscall.SysProcAttr{HideWindow: true, CreationFlags: windows.CREATE_NEW_CONSOLE}
}
