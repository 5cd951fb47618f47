//go:build !windows

package main

import (
	"context"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"

	"okienko/examples/morning/internal/panel"
	"okienko/test/kit/lab"
)

func userLanguage() string { return systemLanguage(os.Getenv) }

// systemScale returns the factor by which the toolkit multiplies a window's own scale.
func systemScale() float64 { return 1 }

func usersScreen(l *lab.Lab) windowManager { return l.Desktop() }

// showFailure shows a message in a guide of its own, until that is closed. It needs no folder. If it fails too, only
// standard error is left.
func showFailure(ctx context.Context, s panel.State) {
	self, err := os.Executable()
	if err != nil {
		return
	}
	window := exec.CommandContext(ctx, filepath.Join(filepath.Dir(self), guideProgram))
	if states, err := window.StdinPipe(); err == nil && window.Start() == nil {
		_ = json.NewEncoder(states).Encode(s)
		_ = window.Wait()
	}
}
