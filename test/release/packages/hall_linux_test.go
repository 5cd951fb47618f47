package packages

import (
	"strings"
	"testing"

	"okienko/test/kit/label"
)

func TestHallStartsAtOnceAndJoinsUnderItsFirstPage(t *testing.T) {
	all := newMachines(t, newLab(t), "server", "hall")
	server, m := all[0], all[1]
	server.fetch(deb(t, "member"))
	server.boot()
	server.openOffice()
	server.run(clerkThere + "issue")

	m.fetch(deb(t, "member"))
	m.fetch(deb(t, "hall"), "xvfb")
	m.write("/etc/systemd/system/okienko-hall.service.d/screen.conf", strings.Replace(virtualScreen, "540x960", "1280x720", 1))
	m.boot()
	m.install("./okienko-hall.deb xvfb")
	m.until("grep -qx okienko-hall /proc/*/comm") // X has written its whole screen by then
	screen := m.lab.Attach(":7", "/proc/"+m.init+"/root/run/okienko/Xvfb_screen0", 1280, 720)
	must(t, screen.WaitForText(soon(t), "welcome", label.Start(4, "welcome.code_lead")))

	answers := server.run(asOkienko + "okienko-member invite -name halls -role hall -keeps-log=true -places 2" + machineFile)
	m.write("/etc/okienko/answers.yaml", answers+"\nhall:\n  hall: main\n  diagonal_inch: 43\n  viewing_distance_mm: 5000\n")
	must(t, screen.WaitForText(soon(t), "hall", "Lesznowola"))
	server.expect(clerkThere+"call", "B001 called")
	must(t, screen.WaitForText(soon(t), "call", label.Of("answer.room", "Rooms", "3")))

	// A package that takes the hall's place keeps the data, also through the hall's purge.
	m.install("./okienko-member.deb")
	m.run("apt-get purge -y okienko-hall; id okienko")
	m.expect("systemctl is-active okienko-hall okienko-member", "inactive\nactive")
	m.until(asOkienko + "okienko-member status" + machineFile)
}
