//go:build unix

package lab

import (
	"os/exec"
	"syscall"
)

// setProcessGroup gives c its own process group, so that on Ctrl+C the lab can stop processes in order.
func setProcessGroup(c *exec.Cmd) { c.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} }

// Freeze suspends a process. It then answers nothing and closes no connection, like a computer
// without power.
func (p *Process) Freeze() { _ = p.cmd.Process.Signal(syscall.SIGSTOP) }
