//go:build cgo

// Package application makes a Fyne application that ends when it is told to.
package application

import (
	"fmt"
	"os"
	"runtime"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/app"
)

// New is app.NewWithID for a program without preferences.
func New(id string) fyne.App {
	if runtime.GOOS == "linux" {
		nameSessionBus()
	}
	a := app.NewWithID(id)
	forgetStopped(a.Lifecycle())
	return a
}

const busVariable = "DBUS_SESSION_BUS_ADDRESS"

// nameSessionBus gives the session's bus its usual address if it has none. Where no bus runs, Fyne would
// otherwise launch one at each start, which outlives the program.
func nameSessionBus() {
	if address := os.Getenv(busVariable); address == "" || address == "autolaunch:" {
		os.Setenv(busVariable, fmt.Sprintf("unix:path=/run/user/%d/bus", os.Getuid()))
	}
}

// forgetStopped removes the hook with which Fyne 2.8 saves preferences on exit. Fyne queues the hook and
// immediately closes the queue, so sometimes it never runs and the program hangs, ignoring SIGTERM.
func forgetStopped(l fyne.Lifecycle) {
	if hooked, ok := l.(interface{ SetOnStoppedHookExecuted(func()) }); ok {
		hooked.SetOnStoppedHookExecuted(nil)
	}
}
