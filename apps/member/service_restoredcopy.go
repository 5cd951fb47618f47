package main

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"okienko/cluster/joining"
	"okienko/internal/machine/config"
	"okienko/internal/machine/identity"
	"okienko/internal/machine/supervisor"
	"okienko/internal/sys/durable"
)

// A backup can be restored as a copy that is isolated from the working office (see
// cluster.Identity.KeepApart). The member of such a copy is the only one that an ordinary account
// may ask the service to stop. As on a computer without the service, the member then stays off
// until a window opens, even after the computer restarts.

// stoppedFile returns the path of the empty file that marks the copy as stopped.
func stoppedFile(m config.Machine) string { return filepath.Join(m.Data, "copy-stopped") }

// isIsolatedCopy reports whether the machine holds a restored copy that is isolated from the
// working office. It returns false if the machine's identity cannot be read.
func isIsolatedCopy(m config.Machine) bool {
	id, _, err := identity.Load(&m)
	known, knownErr := joining.Known(m.Data)
	if err != nil || knownErr != nil {
		return false
	}

	id.SetIncarnation(known)
	id.RememberIn(m.Data)
	return id.Apart()
}

// copyIsStopped reports whether the service must leave the member off. The marker no longer counts
// once the copy has ceased to be isolated, as after a rescue from the terminal.
func copyIsStopped(m config.Machine) bool {
	_, err := os.Stat(stoppedFile(m))
	return err == nil && isIsolatedCopy(m)
}

// stopCopy stops the member of a restored copy, and marks it as stopped.
func stopCopy(ctx context.Context, m config.Machine) error {
	if !isIsolatedCopy(m) {
		return errors.New("this computer has no restored copy of an office; to stop its member, stop the system service")
	}
	if err := durable.WriteFile(stoppedFile(m), nil, 0o600); err != nil {
		return err
	}
	return supervisor.Stop(ctx, m.Data)
}

// startCopy removes the marker, so that the service starts the member at its next step.
func startCopy(m config.Machine) error {
	if err := os.Remove(stoppedFile(m)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}
