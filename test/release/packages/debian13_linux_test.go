package packages

import (
	"testing"

	"okienko/test/kit/label"
)

func TestAnOfficeOnDebian13FromAnUpgradeThroughANight(t *testing.T) {
	const (
		oldRelease = "8e8842c26" // 0.3.4172; only the previous release can be upgraded one by one
		status     = asOkienko + "okienko-member status" + machineFile
		voters     = status + " | awk '$1 == \"voters:\" { print NF - 1 }' | grep -x "
	)
	all := newMachinesOf(t, newLab(t), "trixie", "first", "second", "third", "desk")
	members, first, desk := all[:3], all[0], all[3]
	for _, m := range members {
		m.fetch(deb(t, "member"), releasedPackage(t, oldRelease, "member"), "polkitd")
		m.write("/etc/systemd/system.conf.d/hurry.conf", "[Manager]\nDefaultEnvironment=OKIENKO_SETTLE=3s\n")
		m.boot()
	}
	first.expect("cut -d. -f1 /etc/debian_version", "13")

	t.Log("install the previous release, and join")
	first.install("./released.deb polkitd")
	first.foundFrom("okienko", "/var/lib/okienko", releasedOffice(t, oldRelease))
	first.run(clerkThere + "open")
	answers := first.run(asOkienko + "okienko-member invite -name members -role desk -places 2" + machineFile)
	for _, m := range members[1:] {
		m.write("/etc/okienko/answers.yaml", answers+"\n")
		m.install("./released.deb")
	}
	first.until(voters + "3")
	first.expect(clerkThere+"issue", "B001 waiting")

	t.Log("upgrade one by one")
	for _, m := range members {
		before := m.run("systemctl show --value -p MainPID okienko-member")
		m.install("./okienko-member.deb")
		m.until("! systemctl show --value -p MainPID okienko-member | grep -x -e 0 -e " + before)
		m.until(status + " | grep -x 'current: true'")
	}
	first.until(voters + "3")
	members[2].expect(clerkThere+"list", "B001 waiting")
	first.until("systemd-inhibit --list --no-pager | grep 'Okienko.*sleep.*block'")

	t.Log("add a desk")
	desk.fetch(deb(t, "desk"), "xvfb")
	desk.write("/etc/okienko/answers.yaml", first.run(asOkienko+"okienko-member invite -name desks -role desk -keeps-log=false -places 1"+machineFile)+"\n")
	desk.boot()
	desk.install("./okienko-desk.deb")
	desk.until(`grep -q '"keys"' ` + forAccounts + "/offer.json")
	screen := desk.plugsScreen()
	desk.run("useradd -m jan; systemd-run --uid=jan -E DISPLAY=:1 okienko-desk")
	must(t, screen.WaitForText(soon(t), "desk", label.Of("desk.title_sign_in")))

	t.Log("shut two down for the night")
	first.run(clerkThere + "call") // while people wait for a clerk, one may go on alone unasked
	first.until(clerkThere + "night")
	members[1].switchOff()
	members[2].switchOff()
	first.until(voters + "1")
	first.expect(clerkThere+"list", "B001 called")
	members[1].boot()
	members[2].boot()
	members[2].until(status + " | grep -x 'current: true'")
	members[2].expect(clerkThere+"list", "B001 called")

	t.Log("purge")
	for _, m := range all {
		m.run("apt-get purge -y 'okienko-*'")
		m.expect("find /etc /usr /var/lib -name '*okienko*'; getent passwd okienko", "")
	}
}
