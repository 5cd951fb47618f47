//go:build unix

package lab

import (
	"os/exec"
	"syscall"
)

// apart gives c its own process group, so that on Ctrl+C the lab can stop processes in order.
func apart(c *exec.Cmd) { c.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} }
