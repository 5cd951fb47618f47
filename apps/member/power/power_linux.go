package power

import (
	"context"
	"fmt"
	"syscall"
	"time"

	"github.com/godbus/dbus/v5"
)

// logind puts a Linux desktop to sleep.
const (
	logindName    = "org.freedesktop.login1"
	logindPath    = "/org/freedesktop/login1"
	logindManager = logindName + ".Manager"

	callTimeout = 5 * time.Second
)

// keepAwake holds an inhibitor of sleep. GNOME does not heed one of idleness, although that would need no permission.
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
	if err = logind.CallWithContext(ctx, logindManager+".Inhibit", 0, "sleep", "Okienko", why, "block").Store(&inhibitor); err == nil {
		syscall.CloseOnExec(int(inhibitor))
		return func() { _ = syscall.Close(int(inhibitor)) }, nil
	}
	if !canSleep(ctx, logind) && ctx.Err() == nil {
		return func() {}, nil
	}
	return nil, fmt.Errorf("ask logind to keep the computer awake: %w", err)
}

// canSleep is false without logind, where sleep is turned off, and without polkit, which a desktop needs to ask for it.
func canSleep(ctx context.Context, logind dbus.BusObject) bool {
	var answer string
	err := logind.CallWithContext(ctx, logindManager+".CanSuspend", 0).Store(&answer)
	return err == nil && answer != "no" && answer != "na"
}

func fastStartup() bool { return false }
