//go:build unix

package supervisor

import (
	"os"
	"os/exec"
	"syscall"
)

// askToEnd terminates a process that has not exited.
func askToEnd(p *os.Process) error { return p.Signal(syscall.SIGTERM) }

// detach runs a command in its own session, so that neither keys in the window's terminal nor
// closing that terminal affect it.
func detach(c *exec.Cmd) { c.SysProcAttr = &syscall.SysProcAttr{Setsid: true} }
