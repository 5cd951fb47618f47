//go:build !windows

package background

import "syscall"

func noConsole() *syscall.SysProcAttr { return nil }
