package lab

import (
	"os/exec"
	"syscall"
)

// setProcessGroup gives c its own process group, so that on Ctrl+C the lab can stop processes in order.
func setProcessGroup(c *exec.Cmd) {
	c.SysProcAttr = &syscall.SysProcAttr{CreationFlags: syscall.CREATE_NEW_PROCESS_GROUP}
}

// Freeze kills a process, since Windows has no signal that suspends one.
func (p *Process) Freeze() { p.Kill() }
