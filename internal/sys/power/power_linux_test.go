package power

import (
	"io"
	"os"
	"testing"

	"github.com/godbus/dbus/v5"

	"okienko/test/kit/privatebus"
	"okienko/test/kit/suite"
)

// logind stands in for the system's. As there, an inhibitor is one end of a pipe.
type logind struct {
	inhibitor dbus.UnixFD // 0 if it is refused
	canSleep  string
}

func (l logind) Inhibit(what, _, _, mode string) (dbus.UnixFD, *dbus.Error) {
	if l.inhibitor == 0 || what != "sleep" || mode != "block" {
		return 0, dbus.MakeFailedError(os.ErrPermission)
	}
	return l.inhibitor, nil
}

func (l logind) CanSuspend() (string, *dbus.Error) { return l.canSleep, nil }

func TestKeepingAwake(t *testing.T) {
	suite.System(t, "D-Bus")
	bus := privatebus.Start(t, "DBUS_SYSTEM_BUS_ADDRESS")
	if _, err := KeepAwake("a test"); err != nil {
		t.Errorf("without logind: got %v, want no error, since nothing puts the computer to sleep", err)
	}
	for canSleep, wantError := range map[string]bool{"challenge": true, "no": false, "na": false} {
		bus.Serve(logind{canSleep: canSleep}, logindName, logindPath, logindManager)
		if _, err := KeepAwake("a test"); (err != nil) != wantError {
			t.Errorf("refused, where CanSuspend says %q: got %v, want an error: %t", canSleep, err, wantError)
		}
	}

	watched, inhibitor, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer watched.Close()
	bus.Serve(logind{dbus.UnixFD(inhibitor.Fd()), "challenge"}, logindName, logindPath, logindManager)
	release, err := KeepAwake("a test")
	if err != nil {
		t.Fatal(err)
	}
	inhibitor.Close()
	release()
	if _, err := watched.Read(make([]byte, 1)); err != io.EOF {
		t.Errorf("after the release: got %v, want the inhibitor closed", err)
	}
}
