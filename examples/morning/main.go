package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"
	_ "time/tzdata" // Windows has none

	"okienko/internal/sys/lock"
)

// The example replaces one of these subfolders of its own folder at each start.
const (
	runFolder  = "run"
	demoFolder = "demo" // with -headless
)

var errOpenAlready = errors.New("the example is already running")

func main() {
	headless := flag.Bool("headless", false, "save screenshots instead of opening windows")
	folder := flag.String("folder", "", "store the example in this `folder`, replacing its subfolders run and demo; the default is okienko-demo in the user's cache")
	flag.Parse()

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	ctx, cancel := withLongDeadline(ctx)
	defer cancel()

	if err := run(ctx, *folder, *headless); err != nil && ctx.Err() == nil {
		fmt.Fprintln(os.Stderr, err)
		if !*headless {
			showFailure(ctx, failureState(err, userLanguage())) // there may be no terminal
		}
		os.Exit(1)
	}
}

// run runs the example in folder, or in the user's cache if folder is empty. It returns
// errOpenAlready if another example is using the folder.
func run(ctx context.Context, folder string, headless bool) error {
	if folder == "" {
		cache, err := os.UserCacheDir()
		if err != nil {
			return err
		}
		folder = filepath.Join(cache, "okienko-demo")
	}
	if err := os.MkdirAll(folder, 0o700); err != nil {
		return err
	}

	held, err := lock.File(filepath.Join(folder, "example.lock"))
	if errors.Is(err, lock.ErrTaken) {
		return errOpenAlready
	}
	if err != nil {
		return err
	}
	defer held.Close()

	if headless {
		return runHeadless(ctx, filepath.Join(folder, demoFolder), userLanguage())
	}
	return runOnScreen(ctx, filepath.Join(folder, runFolder), userLanguage())
}
