// Command okienko-watchdog runs the window of a kiosk or display, and restarts it when it crashes
// or its picture freezes. In Okienko's own Linux session it also manages monitors, touch screens
// and loudspeakers.
//
//	okienko-watchdog [-windowed] kiosk|hall [MACHINE-FILE]
//
// It exits with code 0 only when staff have closed the window.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"okienko/cluster"
	"okienko/internal/devices/outputs"
	"okienko/internal/machine/identity"
	"okienko/internal/machine/machinefile"
	"okienko/internal/machine/supervisor"
	"okienko/internal/machine/watchdog"
	"okienko/internal/status/remote"
	"okienko/internal/sys/cmdline"
	"okienko/internal/sys/logfile"
	"okienko/internal/window/devicesetup/record"
	"okienko/office/machines"
)

func main() {
	windowed := flag.Bool("windowed", false, "run in a window instead of full screen")
	cmdline.Parse("okienko-watchdog", "kiosk|hall [MACHINE-FILE]", "Runs a kiosk or display, and restarts it if it crashes or freezes.")

	role := machines.Role(flag.Arg(0))
	if role != machines.Kiosk && role != machines.Hall {
		flag.Usage()
		os.Exit(2)
	}
	program, err := supervisor.SiblingPath("okienko-" + string(role))
	if err != nil {
		fmt.Fprintf(os.Stderr, "%v. Install the package okienko-%s.\n", err, role)
		os.Exit(2)
	}

	files := flag.Args()[1:]
	data := machinefile.Data(files)
	log := logfile.New(data, remote.Watchdog)
	windowArgs := append([]string{fmt.Sprintf("-windowed=%t", *windowed)}, files...)
	dog := watchdog.New(program, windowArgs, log)

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()

	devices := outputs.Manager{
		Log:     log,
		IsKiosk: role == machines.Kiosk,
		Settings: func() (rotation, loudspeaker string) {
			settings := record.Open(data, role).Read()
			return settings.Rotation, settings.Loudspeaker
		},
	}
	go devices.Run(ctx)

	// Report the window's status to the manager, who can also order a restart.
	reporter := &cluster.Reporter{
		Ask:  identity.Asker(func() (string, error) { return machinefile.Find(files) }),
		Data: data,
		Status: func() remote.Status {
			status := dog.Status()
			status.NoMonitor = devices.NoMonitor()
			return status
		},
		Restart: dog.Restart,
	}
	go reporter.Run(ctx)

	closedByStaff := dog.Run(ctx)
	if !closedByStaff {
		os.Exit(1)
	}
}
