package power

import (
	"context"
	"fmt"
	"syscall"
	"time"

	"github.com/godbus/dbus/v5"
)

// The D-Bus names of logind, the service that puts a Linux desktop to sleep.
const (
	logindName    = "org.freedesktop.login1"
	logindPath    = "/org/freedesktop/login1"
	logindManager = logindName + ".Manager"

	callTimeout = 5 * time.Second
)

// keepAwake takes a "sleep" inhibitor lock from logind, which lasts while its file descriptor is
// open. An "idle" lock would need no permission, but GNOME ignores it.
func keepAwake(why string) (release func(), err error) {
	ctx, cancel := context.WithTimeout(context.Background(), callTimeout)
	defer cancel()
	bus, err := dbus.ConnectSystemBus(dbus.WithContext(ctx))
	if err != nil { // without a bus, no desktop can ask for sleep
		return func() {}, nil
	}
	defer bus.Close()

	logind := bus.Object(logindName, logindPath)
	var inhibitor dbus.UnixFD
	err = logind.CallWithContext(ctx, logindManager+".Inhibit", 0, "sleep", "Okienko", why, "block").Store(&inhibitor)
	if err == nil {
		syscall.CloseOnExec(int(inhibitor))
		return func() { _ = syscall.Close(int(inhibitor)) }, nil
	}

	if !canSleep(ctx, logind) && ctx.Err() == nil {
		return func() {}, nil
	}
	return nil, fmt.Errorf("ask logind to keep the computer awake: %w", err)
}

// canSleep reports whether a desktop could suspend the computer. It returns false without logind,
// if sleep is turned off, or without polkit, which a desktop needs to ask for sleep.
func canSleep(ctx context.Context, logind dbus.BusObject) bool {
	var answer string
	err := logind.CallWithContext(ctx, logindManager+".CanSuspend", 0).Store(&answer)
	return err == nil && answer != "no" && answer != "na"
}

func fastStartup() bool { return false }
