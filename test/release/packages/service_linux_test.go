package packages

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"okienko/test/kit/lab"
	"okienko/test/kit/label"
)

const (
	// homeRelease is 0.3.882, the last release whose member kept its data in an account's home.
	homeRelease = "cb8109a6"

	ofService   = "/var/lib/okienko-service"
	forAccounts = "/var/lib/okienko-accounts"
)

// releasedPackage returns a package of an earlier release, which stays between runs. A machine has it as released.deb.
func releasedPackage(t *testing.T, commit, role string) string {
	file := filepath.Join(checkout, "build", "test-packages", "released_"+commit+"_"+role+".deb")
	sh(t, `[ -e "$1" ] && exit; git clone -q . "$2"; cd "$2"; git checkout -q "$3"
		make packages FOR=linux-amd64 ROLES="$4"; install -D build/packages/*.deb "$1"`, file, t.TempDir(), commit, role)
	return file
}

// plugsScreen starts the display :1.
func (m *machine) plugsScreen() *lab.Display {
	m.t.Helper()
	m.install("xvfb")
	m.run("systemd-run --unit=screen -p StandardOutput=file:/run/screen-ready Xvfb :1 -displayfd 1 -screen 0 1280x800x24 -fbdir /run")
	m.until("test -s /run/screen-ready")
	return m.lab.Attach(":1", "/proc/"+m.init+"/root/run/Xvfb_screen0", 1280, 800)
}

func TestTheServiceFromAnUpgradeToARestore(t *testing.T) {
	const (
		annas, jans   = "/home/anna/.config/okienko", "/home/jan/.config/okienko"
		asAnna, asJan = "runuser -u anna -- ", "runuser -u jan -- "
		jansClerk     = asJan + "clerk " + jans + "/data "
	)
	packages(t)
	m := newMachines(t, newLab(t), "manager")[0]
	m.fetch(deb(t, "admin"), deb(t, "desk"), releasedPackage(t, homeRelease, "admin"), "libpam-systemd", "xvfb", "xdotool")
	m.boot()
	m.install("./released.deb libpam-systemd ca-certificates") // dpkg alone would not fetch the last for the upgrade
	m.run("useradd -m anna; useradd -m jan; systemd-run --unit=signed-in --uid=anna -p PAMName=login sleep infinity")
	key := regexp.MustCompile(`AGE-SECRET-KEY-1.+`).FindString(m.foundFrom("anna", annas, releasedOffice(t, homeRelease)))
	m.run("clerk " + annas + "/data open")
	m.expect("clerk "+annas+"/data issue", "B001 waiting")
	const register = " | awk 'NR > 1 { print $1, $2, $3 }'"
	known := m.run(asAnna + "okienko-member machines " + annas + "/machine.yaml" + register)
	m.until("test -e /var/lib/systemd/linger/anna")

	t.Log("upgrade under the running member, and restart")
	// Among many packages, minutes pass between unpacking and setting up.
	const member = "grep -als 'okienko-member.[r]un' /proc/[0-9]*/cmdline | grep ."
	before := m.until(member)
	m.run("dpkg --unpack /srv/okienko-admin.deb")
	m.until(member + " | grep -vF '" + before + "'")
	m.expect("clerk "+annas+"/data list", "B001 waiting")
	m.run("dpkg --configure okienko-admin")
	m.until("test -e " + annas + "/data/identity/open")
	m.expect("clerk "+annas+"/data list", "B001 waiting")
	openAuthority := m.run(`grep -A1 '"authorities"' ` + annas + `/data/identity/papers.json | grep -o 'MII[^"]*'`)
	m.switchOff()
	m.boot()
	m.until(`grep -q '"pass"' ` + forAccounts + "/offer.json")
	// The office now replaces the secrets that anna could read. A window follows that, and the clerk does not.
	m.until("! grep -qF " + openAuthority + " " + forAccounts + "/offer.json")
	id, _, _ := strings.Cut(known, " ")
	m.until(asOkienko + "okienko-member status " + ofService + "/machine.yaml | grep -x 'voters: " + id + "'")
	m.expect(asOkienko+"okienko-member machines "+ofService+"/machine.yaml"+register, known)
	m.expect("find /home -name log.db", "")

	t.Log("work under another account")
	m.install("./okienko-desk.deb")
	screen := m.plugsScreen()
	m.run("systemd-run --unit=window --uid=jan -E DISPLAY=:1 okienko-desk")
	must(t, screen.WaitForText(soon(t), "desk", label.Of("desk.title_sign_in")))
	m.run("systemctl stop window")
	m.expect(jansClerk+"list", "B001 waiting")
	m.expect("for user in anna jan; do runuser -u $user -- find "+ofService+" -readable 2>/dev/null || true; done", "")

	t.Log("choose a disk for backups, mounted after the service has started")
	m.run("mkdir /mnt/disk; mount -t tmpfs tmpfs /mnt/disk; install -d -o okienko /mnt/disk/backups /home/backups")
	if said, _ := m.try(jansClerk + "backups /home/backups"); !strings.Contains(said, "backup_folder_missing") {
		t.Errorf("a folder in /home is answered with %q, want backup_folder_missing", said)
	}
	m.run(jansClerk + "backups /mnt/disk/backups")

	t.Log("remove, install again and purge")
	m.run("apt-get remove -y okienko-admin okienko-desk; test -e " + ofService + "/data/log.db")
	m.expect("ls -d /proc/[0-9]*/exe -l 2>/dev/null | grep okienko-member", "")
	m.install("./okienko-admin.deb")
	m.run("apt-get purge -y okienko-desk")
	m.expect(jansClerk+"list", "B001 waiting")
	if said := m.run("apt-get purge -y okienko-admin"); !strings.Contains(said, "Deleting "+ofService) {
		t.Errorf("the purge does not say what it deletes:\n%s", said)
	}
	m.expect("find /etc /usr /var/lib -name '*okienko*'; getent passwd okienko", "")

	t.Log("go a version back and forth")
	m.run("rm -r " + annas + " " + jans)
	m.install("./okienko-admin.deb")
	m.until("test -e " + forAccounts + "/offer.json")
	m.install("--allow-downgrades ./released.deb")
	m.until("systemctl show --value -p ActiveState okienko-admin | grep -x inactive")
	m.install("./okienko-admin.deb")
	m.expect("systemctl is-active okienko-admin", "active")

	t.Log("restore from a home, which the service cannot read")
	m.run(asJan + "cp -r /mnt/disk/backups /home/jan/")
	m.until(jansClerk + "restore /home/jan/backups/*.backup '" + key + "'")
	m.run("systemd-run --unit=manager --uid=jan -E DISPLAY=:1 okienko-admin")
	m.seesOneWaiting(screen, "restored")
}

func TestADeskJoinsByAnswersWithNobodySignedIn(t *testing.T) {
	all := newMachines(t, newLab(t), "server", "desk")
	server, m := all[0], all[1]
	server.fetch(deb(t, "member"))
	server.boot()
	server.openOffice()
	answers := server.run(asOkienko + "okienko-member invite -name desks -role desk -places 2" + machineFile)

	m.fetch(deb(t, "desk"), "xvfb")
	m.write("/etc/okienko/answers.yaml", answers+"\n")
	m.boot()
	m.run("chmod 600 /etc/okienko/answers.yaml")
	m.install("./okienko-desk.deb")
	m.until(asOkienko + "okienko-member status " + ofService + "/machine.yaml | grep -x 'current: true'")
	screen := m.plugsScreen()
	m.run("useradd -m jan; systemd-run --uid=jan -E DISPLAY=:1 okienko-desk")
	must(t, screen.WaitForText(soon(t), "desk", label.Of("desk.title_sign_in")))
}
