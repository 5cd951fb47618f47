//go:build cgo

package main

import (
	"flag"
	"os"

	"okienko/internal/machine/config"
	"okienko/internal/machine/machinefile"
	"okienko/internal/window/appshell"
	"okienko/office/machines"
)

var isAutostart = flag.Bool("autostart", false, "start minimised; exit if the clerk has turned automatic start off, or the computer has not joined an office")

// declinesAutostart reports whether the program should exit without a window. That is so if the
// system started it at sign-in, but the computer is in no office or the clerk has turned autostart
// off.
func declinesAutostart() bool {
	if !*isAutostart {
		return false
	}

	os.Args = append([]string{os.Args[0]}, flag.Args()...) // a restart of this window must not be declined
	if _, _, isNew := appshell.NeedsFirstStart(flag.Args(), machines.Desk); isNew {
		return true
	}

	file, err := machinefile.Find(flag.Args())
	if err != nil {
		return true
	}
	m, err := config.ReadMachine(file) // if this fails, start anyway: the window explains the error
	return err == nil && openStateStore(m.Data).Read().Attention.NoAutostart
}
