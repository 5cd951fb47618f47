package packages

import (
	"strings"
	"testing"
)

func TestWebFromInstallationToPurge(t *testing.T) {
	all := newMachines(t, newLab(t), "server", "outer")
	server, m := all[0], all[1]
	server.fetch(deb(t, "member"))
	server.boot()
	server.openOffice()
	m.fetch(deb(t, "web"), "curl", "openssl")
	m.boot()
	m.install("curl openssl ca-certificates") // a purge leaves what the package depends on
	const accounts = "cat /etc/passwd /etc/group /etc/shadow /etc/gshadow"
	files, users := m.paths(), m.run(accounts)

	m.install("./okienko-web.deb")
	if said, err := m.try("okienko-web -join 123-456-789"); err == nil || !strings.Contains(said, "sudo -u okienko-web") {
		t.Errorf("joining as root: %q, %v, want a refusal that names sudo", said, err)
	}
	m.write("/etc/okienko-web/copied", server.run(asOkienko+"okienko-member invite -name pages -role web -places 1"+machineFile))
	m.run("cd /etc/okienko-web && chmod 0600 copied && mv copied okienko-answers-web.yaml") // as a file manager leaves it
	m.until("curl -sf http://127.0.0.1:8411/ | grep Lesznowol")

	m.run(`cd /etc/okienko-web
		openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -keyout privkey.pem -out fullchain.pem
		chmod 0640 privkey.pem
		sed -i -e '/8411/d' -e 's/# \(listen\|certificate\|key\):/\1:/' machine.yaml
		systemctl restart okienko-web`)
	const page = "curl -sf --cacert /etc/okienko-web/fullchain.pem https://localhost/ | grep Lesznowol"
	m.until(page)

	before := m.run("systemctl show --value -p MainPID okienko-web")
	m.upgrade("okienko-web")
	m.until("! systemctl show --value -p MainPID okienko-web | grep -x -e 0 -e " + before)
	m.until(page)

	m.run("apt-get purge -y okienko-web")
	if left, lost := onlyIn(m.paths(), files), onlyIn(files, m.paths()); len(left)+len(lost) > 0 {
		t.Errorf("the purge has left %q and removed %q", left, lost)
	}
	m.expect(accounts, users)
}
