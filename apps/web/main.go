// Command okienko-web serves the office's public pages: a ticket's page, the office now, and
// appointments. It is a client of the office that gets only what is public.
//
//	okienko-web -join 123-456-789 -at 10.0.0.5:7411 [MACHINE-FILE]
//	okienko-web [MACHINE-FILE]
//
// The pages themselves are in package site. This package joins the office (join.go), connects to it
// (connection.go), and runs the public port (publicport.go, server.go) with the settings from the
// machine file or from the manager (remotesettings.go).
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	_ "time/tzdata" // Windows brings no time zones

	"okienko/internal/machine/config"
	"okienko/internal/machine/machinefile"
	"okienko/internal/sys/cmdline"
	"okienko/internal/sys/logfile"
	"okienko/internal/sys/service"
	"okienko/internal/sys/upgradewatch"
	"okienko/internal/sys/version"
	"okienko/office/machines"
)

// program is this program's name in its log file, its slot and its reports to the manager.
const program = string(machines.Web)

func main() {
	code := flag.String("join", "", "join an office with this `code` or invitation, and exit")
	at := flag.String("at", "", "with -join, comma-separated `addresses` (host:port) of the office's members")
	aside := flag.Bool("set-aside", false, "with -join, leave the current office first; its data folder is renamed and kept")
	installed := flag.Bool("service", false, "exit when an upgrade replaces the program, so that the service manager starts the new version")
	cmdline.Parse("okienko-web", "[MACHINE-FILE]", "Serves the office's public web pages. The default machine file is "+machinefile.Web()+".")
	if flag.NArg() > 1 {
		flag.Usage()
		os.Exit(2)
	}

	file := cmp.Or(flag.Arg(0), machinefile.Web())
	err := service.Run(func(ctx context.Context) error {
		if *code != "" {
			return joinByHand(ctx, file, *code, *at, *aside)
		}
		if self, err := os.Executable(); *installed && err == nil {
			ctx = upgradewatch.Until(ctx, self)
		}
		return run(ctx, file)
	}, func(error) int { return 1 })
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// errRestart ends a run on the manager's order.
var errRestart = errors.New("the manager has ordered a restart")

// run serves until ctx is done. A restart reads the machine file again.
func run(ctx context.Context, file string) error {
	for {
		m, err := readMachine(file)
		if err != nil {
			// A Windows service has no standard error.
			logfile.Logger(logfile.Open(machinefile.DataBeside(file), program)).Error("cannot start", "error", err)
			return err
		}
		if err := os.MkdirAll(m.Data, 0o700); err != nil {
			return fmt.Errorf("create the data folder: %w. Set a folder that this user can write to under \"data\" in %s", err, file)
		}

		log := logfile.New(m.Data, program)
		log.Info("started", "version", version.Text())
		err = runOnce(ctx, file, m, log)
		switch {
		case ctx.Err() != nil:
			return nil
		case !errors.Is(err, errRestart):
			logfile.Logger(logfile.Open(m.Data, program)).Error("cannot serve", "error", err)
			return err
		}
	}
}

// runOnce waits until the machine has joined, and then serves the pages. It returns errRestart if
// the manager orders a restart.
func runOnce(ctx context.Context, file string, m config.Machine, log *slog.Logger) error {
	if err := awaitJoining(ctx, m, filepath.Dir(file), log); err != nil {
		return err
	}

	port, err := openPublicPort(file, m, log)
	if err != nil {
		return err
	}
	defer port.close()

	ctx, end := context.WithCancelCause(ctx)
	defer end(nil)
	conn, err := connect(ctx, m, port, log, end)
	if err != nil {
		return err
	}
	defer conn.close()

	return port.run(ctx)
}

// readMachine reads the machine file, and checks that it has a section "web".
func readMachine(file string) (config.Machine, error) {
	if _, err := os.Stat(file); errors.Is(err, fs.ErrNotExist) {
		return config.Machine{}, fmt.Errorf("the web pages are not installed here: %s is missing. "+
			"Install the package okienko-web, which creates it, or pass a machine file that contains \"web: {}\"", file)
	}
	m, err := config.ReadMachine(file)
	if err == nil && m.Web == nil {
		err = fmt.Errorf("%s has no section \"web\": give the web program a machine file of its own, with \"web: {}\" at least", file)
	}
	return m, err
}
