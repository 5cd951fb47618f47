//go:build cgo

// Package application makes a Fyne application that ends when it is told to.
package application

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/app"
)

// New is app.NewWithID for a program without preferences.
func New(id string) fyne.App {
	a := app.NewWithID(id)
	forgetStopped(a.Lifecycle())
	return a
}

// forgetStopped removes the hook with which Fyne 2.8 saves preferences on exit. Fyne queues the hook and
// immediately closes the queue, so sometimes it never runs and the program hangs, ignoring SIGTERM.
func forgetStopped(l fyne.Lifecycle) {
	if hooked, ok := l.(interface{ SetOnStoppedHookExecuted(func()) }); ok {
		hooked.SetOnStoppedHookExecuted(nil)
	}
}
