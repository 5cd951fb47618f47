package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"okienko/internal/machine/config"
	"okienko/internal/machine/supervisor"
)

// supervise runs the member on behalf of a window, and keeps running after the window closes.
func supervise(ctx context.Context, file string) error {
	signal.Ignore(syscall.SIGPIPE) // the window that reads the log may close
	m, err := config.ReadMachine(file)
	if err != nil {
		return err
	}
	self, err := os.Executable()
	if err != nil {
		return fmt.Errorf("find this program: %w", err)
	}

	s := supervisor.Supervisor{
		Program:      self,
		File:         file,
		Data:         m.Data,
		SettingsHash: supervisor.SettingsHash(file, m.Office),
		Window:       os.Stdin,
	}
	s.Moved = func() bool { return checkNotMoved(ctx, file, m) != nil }
	return s.Run(ctx)
}

// stop stops the member that a closed window has left running.
func stop(ctx context.Context, file string) error {
	m, err := config.ReadMachine(file)
	if err != nil {
		return err
	}
	if !supervisor.IsRunByWindow(m.Data) {
		fmt.Println("No member that was started by a window is running. If the member runs as a system service, stop that service.")
		return nil
	}

	if err := supervisor.Stop(ctx, m.Data); err != nil {
		return err
	}
	fmt.Println("The member has stopped. It starts again when a window is opened.")
	return nil
}
