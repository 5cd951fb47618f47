//go:build !windows

package cmdline

func attachConsole() {}
