//go:build unix

package main

import (
	"context"
	"os"
	"os/signal"
	"syscall"
)

// asService runs do with a context that is cancelled by SIGTERM, which systemd sends, or by an
// interrupt.
func asService(do func(context.Context) error) error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	return do(ctx)
}

func installerSteps() []subcommand { return nil }
