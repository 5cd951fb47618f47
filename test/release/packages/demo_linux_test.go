package packages

import (
	"context"
	"debug/buildinfo"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"okienko/test/kit/demotour"
)

func TestABuyerTriesTheDemo(t *testing.T) {
	const (
		office  = "/home/anna/.config/okienko"
		noneRun = "! pgrep -u anna ^okienko"
		// The sockets that wait for others, but not on loopback.
		exposed = `ss -Htuln | awk '$5 !~ /^127\./'`
	)
	m := newMachines(t, newLab(t), "laptop")[0]
	m.fetch(deb(t, "demo"), "xvfb", "openbox", "procps", "iproute2")
	m.boot()
	m.install("./okienko-demo.deb")
	m.expect("find /etc /usr/lib/systemd /var/lib -name '*okienko*' ! -path '/var/lib/dpkg/*'; getent passwd okienko", "")
	sh(t, `desktop-file-validate "$1"/usr/share/applications/pl.okienko.demo.desktop`, m.root)

	m.install("xvfb openbox procps iproute2")
	m.run("useradd -m anna; systemd-run -p StandardOutput=file:/run/screen-ready Xvfb :1 -displayfd 1 -noreset -nocursor -screen 0 1366x768x24 -fbdir /run")
	m.until("test -s /run/screen-ready")
	m.run("systemd-run -E DISPLAY=:1 openbox")
	m.until("DISPLAY=:1 xdotool get_num_desktops")
	screen := m.lab.Attach(":1", "/proc/"+m.init+"/root/run/Xvfb_screen0", 1366, 768)
	m.write(office+"/machine.yaml", "data: data\n")
	m.run("chown -R anna /home/anna")
	m.expect("runuser -u anna /usr/lib/okienko-demo/okienko-admin", "This program is a part of the demo. Start okienko-demo.")

	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Minute)
	defer cancel()
	// With this KillMode, systemd does not tidy up after the demo.
	start := "systemd-run --uid=anna -p KillMode=process -E DISPLAY=:1 -E LANG=pl_PL.UTF-8 okienko-demo"
	anna := demotour.Visitor{Lab: m.lab, Screen: screen, Xdotool: func(args ...string) error {
		_, err := m.try("DISPLAY=:1 xdotool " + strings.Join(args, " "))
		return err
	}}
	m.run(start)
	must(t, anna.TryDemo(ctx))
	m.expect(exposed, "") // now, with a computer off, a real office would listen for beacons
	m.expect("runuser -u anna okienko-demo", "the example is already running")
	must(t, anna.EndDemo(ctx))
	m.until(noneRun)

	m.run(start)
	m.until("pgrep -x okienko-desk")
	m.run("kill -KILL $(pgrep -x okienko-demo)")
	m.until(noneRun)

	m.run("rm /usr/lib/okienko-demo/past.gz")
	m.run(start)
	m.until("DISPLAY=:1 xdotool search --onlyvisible --name '^Okienko Demo$'") // the window of a failed start
	m.run("kill $(pgrep -x okienko-demo)")
	m.until(noneRun)

	m.run("apt-get purge -y okienko-demo")
	m.expect("find /etc /usr /var/lib -name '*okienko*'", "")
	m.expect("cd "+office+"; ls -A; cat machine.yaml", "machine.yaml\ndata: data")
}

func TestTheDemoSharesNeitherFilesNorItsClock(t *testing.T) {
	demo := deb(t, "demo")
	all, err := filepath.Glob(filepath.Join(packages(t), strings.Replace(filepath.Base(demo), "demo", "*", 1)))
	must(t, err)
	for _, file := range all {
		dir := t.TempDir()
		for program := range strings.FieldsSeq(sh(t, `dpkg-deb -x "$1" "$2"; find "$2" -type f -perm -100 -name 'okienko-*'`, file, dir)) {
			info, err := buildinfo.ReadFile(program)
			must(t, err)
			if got, want := strings.Contains(info.String(), "shiftedclock"), file == demo; got != want {
				t.Errorf("the clock of %s can be shifted: %t, want %t", program, got, want)
			}
		}
		shared := sh(t, `for f; do dpkg-deb --fsys-tarfile "$f" | tar t; done | grep okienko | sort | uniq -d`, file, demo)
		if file != demo && shared != "" {
			t.Errorf("%s and the demo both hold %s", file, shared)
		}
	}
}
