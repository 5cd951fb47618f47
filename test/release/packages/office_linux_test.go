package packages

import (
	"path/filepath"
	"slices"
	"testing"
)

const (
	asOkienko   = "runuser -u okienko -- "
	machineFile = " /var/lib/okienko/machine.yaml"
	clerkThere  = "clerk /var/lib/okienko/data "
)

func exampleOffice() string { return filepath.Join(checkout, "examples", "lesznowola", "office.yaml") }

// releasedOffice returns the example as an earlier release had it, and can read it.
func releasedOffice(t *testing.T, commit string) string {
	file := filepath.Join(t.TempDir(), "office.yaml")
	sh(t, `git show "$1:examples/lesznowola/office.yaml" >"$2"`, commit, file)
	return file
}

// found creates the example office in a folder of a user.
func (m *machine) found(user, folder string) {
	m.t.Helper()
	m.foundFrom(user, folder, exampleOffice())
}

// foundFrom returns what the program prints, with the recovery key.
func (m *machine) foundFrom(user, folder, officeFile string) string {
	m.t.Helper()
	m.copyIn(officeFile, "/srv/office.yaml")
	return m.run("runuser -u " + user + " -- sh -ec 'mkdir -p " + folder + "; cd " + folder + `
		cp /srv/office.yaml .; echo data: data >machine.yaml; okienko-member new -anyway machine.yaml'`)
}

// openOffice installs the member's package, and opens an office with it.
func (m *machine) openOffice() {
	m.t.Helper()
	m.install("./okienko-member.deb")
	m.found("okienko", "/var/lib/okienko")
	m.run(clerkThere + "open")
}

// onlyIn returns the items of a that b lacks.
func onlyIn(a, b []string) []string {
	b = slices.Sorted(slices.Values(b))
	return slices.DeleteFunc(slices.Clone(a), func(s string) bool { _, has := slices.BinarySearch(b, s); return has })
}

func TestMemberFromInstallationToPurge(t *testing.T) {
	m := newMachines(t, newLab(t), "server")[0]
	m.fetch(deb(t, "member"))
	m.boot()
	m.run(`apt-get -o Debug::NoLocking=1 satisfy -y --no-install-recommends "$(dpkg-deb -f /srv/okienko-member.deb Depends)"`) // a purge leaves those
	const accounts = "cat /etc/passwd /etc/group /etc/shadow /etc/gshadow"
	files, users := m.paths(), m.run(accounts)

	m.openOffice()
	m.expect(clerkThere+"issue", "B001 waiting")
	service := "nsenter --mount --target $(systemctl show --value -p MainPID okienko-member) " + asOkienko
	m.run("install -d -o okienko /mnt/backup /opt/other; " + service + "touch /mnt/backup/probe")
	if _, err := m.try(service + "touch /opt/other/probe"); err == nil {
		t.Error("the service writes outside its data and the folders for backups")
	}
	m.run("rm -r /mnt/backup /opt/other")

	before := m.run("systemctl show --value -p MainPID okienko-member")
	m.upgrade("okienko-member")
	m.until("! systemctl show --value -p MainPID okienko-member | grep -x -e 0 -e " + before)
	m.expect(clerkThere+"list", "B001 waiting")

	m.run("apt-get remove -y okienko-member; test -d /var/lib/okienko/data/identity")
	m.expect("ls -d /proc/[0-9]*/exe -l 2>/dev/null | grep okienko-member", "")
	m.install("./okienko-member.deb")
	m.switchOff()
	m.boot()
	m.expect(clerkThere+"call", "B001 called")

	m.run("apt-get purge -y okienko-member")
	if left, lost := onlyIn(m.paths(), files), onlyIn(files, m.paths()); len(left)+len(lost) > 0 {
		t.Errorf("the purge has left %q and removed %q", left, lost)
	}
	m.expect(accounts, users)
}
