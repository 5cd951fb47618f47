package packages

import (
	"path/filepath"
	"strings"
	"testing"

	"okienko/test/lab"
)

// opensWindow starts a window on a machine that has not joined, and waits for its first question.
func opensWindow(t *testing.T, l *lab.Lab, program string, args ...string) {
	t.Helper()
	computers, unplug, err := l.Computers("new")
	must(t, err)
	defer unplug()
	c := computers["new"]
	must(t, c.Connect(soon(t), 1280, 800))
	script := filepath.Join(t.TempDir(), "start")
	sh(t, `printf '#!/bin/sh\nexec %s\n' "$2" >"$1"; chmod +x "$1"`, script, program+" "+strings.Join(args, " "))
	window, err := c.Begin(script)
	must(t, err)
	defer window.Stop()
	must(t, c.Shows(soon(t), "welcome", polish("welcome.way_join")))
}

func TestARM64(t *testing.T) {
	l, dir := newLab(t), t.TempDir()
	sh(t, `dpkg-deb -x "$1" "$2"`, built(t, "okienko-admin_*_arm64.deb"), dir)
	programs := filepath.Join(dir, "usr/lib/okienko/admin")
	version := sh(t, `dpkg-deb -f "$1" Version`, built(t, "okienko-admin_*_arm64.deb"))
	for _, name := range []string{"okienko-admin", "okienko-member"} {
		if said := sh(t, `qemu-aarch64-static "$1" --version`, filepath.Join(programs, name)); !strings.Contains(said, name+" "+version) {
			t.Errorf("%s --version prints %q, want version %s", name, said, version)
		}
	}
	opensWindow(t, l, "qemu-aarch64-static", filepath.Join(programs, "okienko-admin"))
}

// Debian's rpm runs the scripts as any other does, but cannot resolve the dependencies.
func TestRPM(t *testing.T) {
	m := newMachines(t, newLab(t), "server")[0]
	m.fetch("rpm")
	m.copyIn(built(t, "okienko-member-*.x86_64.rpm"), "/srv/member.rpm")
	m.boot()
	m.install("rpm")
	m.run("rpm --install --nodeps /srv/member.rpm; rpm --verify --nodeps okienko-member")
	m.found("okienko", "/var/lib/okienko")
	m.run(clerkThere + "open")
	m.expect(clerkThere+"issue", "B001 waiting")
	m.run("rpm --upgrade --replacepkgs --nodeps /srv/member.rpm")
	m.expect(clerkThere+"call", "B001 called")
	m.run("rpm --erase --nodeps okienko-member")
	m.expect("systemctl is-active okienko-member", "inactive")
	m.expect("find /etc /usr /var/lib -name '*okienko*' -prune | sort", "/etc/okienko\n/var/lib/okienko")
}
