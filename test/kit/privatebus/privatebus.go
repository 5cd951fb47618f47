// Package privatebus runs a D-Bus for one test, on which it can stand in for a service of the desktop.
package privatebus

import (
	"bufio"
	"os/exec"
	"strings"
	"testing"

	"github.com/godbus/dbus/v5"
)

// Bus is the test's own connection.
type Bus struct {
	*dbus.Conn
	t *testing.T
}

// Start starts a bus, and puts its address into an environment variable.
func Start(t *testing.T, variable string) Bus {
	t.Helper()
	daemon := exec.CommandContext(t.Context(), "dbus-daemon", "--session", "--print-address", "--address=unix:dir="+t.TempDir())
	out, _ := daemon.StdoutPipe()
	if err := daemon.Start(); err != nil {
		t.Skipf("make test-system installs dbus: %v", err)
	}
	t.Cleanup(func() { _ = daemon.Wait() })

	address, _ := bufio.NewReader(out).ReadString('\n')
	address = strings.TrimSpace(address)
	t.Setenv(variable, address)

	conn, err := dbus.Connect(address)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close() })
	return Bus{conn, t}
}

// Serve exports the methods of a value at an object path and interface, and claims a bus name.
func (b Bus) Serve(value any, name string, path dbus.ObjectPath, iface string) {
	b.t.Helper()
	if err := b.Export(value, path, iface); err != nil {
		b.t.Fatal(err)
	}
	if _, err := b.RequestName(name, 0); err != nil {
		b.t.Fatal(err)
	}
}
