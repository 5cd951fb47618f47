package packages

import (
	"path/filepath"
	"testing"

	"okienko/test/kit/lab"
	"okienko/test/kit/label"
)

// firstRelease is the oldest commit from which an office can upgrade.
const firstRelease = "bcc9c14"

// firstPackage wraps the first release's member, which alone writes the office's data. That
// release had no packages.
func firstPackage(t *testing.T) string {
	dir := t.TempDir()
	sh(t, `mkdir -p "$1/source" "$1/root/DEBIAN"; git archive "$2" | tar -x -C "$1/source"; cd "$1"
		CGO_ENABLED=0 go -C source build -trimpath -tags "$3" -o ../root/usr/bin/okienko-member ./apps/member
		printf 'Package: okienko-admin\nVersion: 0.3\nArchitecture: amd64\nMaintainer: Okienko\nDescription: first release\n' >root/DEBIAN/control
		dpkg-deb -Znone --build root first_0.3.deb`, dir, firstRelease, *tags)
	return filepath.Join(dir, "first_0.3.deb")
}

func TestDeskAndManagerUpgradedFromTheFirstRelease(t *testing.T) {
	const (
		home      = "/home/anna/.config/okienko"
		file      = " " + home + "/machine.yaml"
		papers    = "data/identity/papers.json"
		asAnna    = "runuser -u anna -- "
		clerkHere = "clerk " + home + "/data "
		units     = asAnna + "env XDG_RUNTIME_DIR=/run/user/$(id -u anna) systemctl --user is-active okienko-admin-member okienko-desk-member"
	)
	packages(t)
	m := newMachines(t, newLab(t), "manager")[0]
	m.fetch(deb(t, "admin"), deb(t, "desk"), "libpam-systemd", "polkitd", "xvfb", "xdotool")
	m.copyIn(firstPackage(t), "/srv/first.deb")
	m.boot()
	m.install("./first.deb libpam-systemd polkitd")
	m.run("useradd -m anna; systemd-run --unit=signed-in --uid=anna -p PAMName=login sleep infinity")
	m.foundFrom("anna", home, releasedOffice(t, firstRelease))
	m.run("systemd-run --unit=first --uid=anna okienko-member run" + file)
	m.run(clerkHere + "open")
	m.expect(clerkHere+"issue", "B001 waiting")
	m.run("systemctl stop first")

	m.install("./okienko-admin.deb ./okienko-desk.deb")
	m.expect(units, "active\nactive")
	m.expect(clerkHere+"list", "B001 waiting")
	m.expect("find "+home+" -iname '*damaged*' -o -iname '*aside*'", "")
	m.expect("readlink -f /usr/bin/okienko-member /usr/share/applications/pl.okienko.handbook.desktop",
		"/usr/lib/okienko/admin/okienko-member\n/usr/lib/okienko/admin/handbook.desktop")
	sh(t, `desktop-file-validate "$1"/usr/lib/okienko/*/*.desktop "$1"/usr/share/applications/pl.okienko.[ad]* \
		"$1"/etc/xdg/autostart/pl.okienko.desk.desktop`, m.root)

	screen := m.plugsScreen()
	m.run("systemd-run --unit=window --uid=anna -E DISPLAY=:1 okienko-admin")
	m.seesOneWaiting(screen, "manager")

	// The member is back after a boot, with nobody signed in, and has moved to the system's service.
	m.until("test -e /var/lib/systemd/linger/anna")
	m.until("test -e " + home + "/data/identity/open")
	m.switchOff()
	m.boot()
	m.until("grep -q '\"pass\"' /var/lib/okienko-accounts/offer.json")
	m.run("test ! -e " + home + "/data/log.db; ! " + asAnna + "ls /var/lib/okienko-service")
	// The office then changes its secrets. The status takes the window's new keys, as the test's clerk cannot.
	m.until("journalctl -b -q --grep 'the certificate was renewed'")
	m.until(asAnna + "okienko-member status" + file + " && cmp /var/lib/okienko-service/" + papers + " " + home + "/" + papers)
	m.expect(clerkHere+"list", "B001 waiting")

	m.run("apt-get purge -y okienko-admin; test -d /etc/okienko")
	m.expect(clerkHere+"call", "B001 called")
	m.run(asAnna + "okienko-member status" + file)
	m.run("apt-get purge -y okienko-desk; test -d " + home + "/data/identity")
	m.expect(units, "inactive\ninactive")
	m.expect("find /etc /usr /var/lib -name '*okienko*'", "")
}

// seesOneWaiting waits until Management shows that one person waits. It puts off the first PIN, for
// which the window asks once the office has reached the present feature level.
func (m *machine) seesOneWaiting(screen *lab.Display, name string) {
	m.t.Helper()
	m.install("xdotool") // the display takes keys only from inside its machine

	ctx := soon(m.t)
	must(m.t, lab.Until(ctx, "Management to show the queue", func() bool {
		if asks, _ := screen.HasText(ctx, name, label.Of("firstpin.do_later")); asks {
			m.run("DISPLAY=:1 xdotool key Escape")
		}
		shows, _ := screen.HasText(ctx, name, label.Of("now.waiting_lead", "Count", "1"))
		return shows
	}))
}
