package packages

import "testing"

func TestFirewallsOpenAndCloseThePort(t *testing.T) {
	for name, firewall := range map[string]struct{ start, rules string }{
		// A container may not change the kernel's settings.
		"ufw":       {"sed -i /^IPT_SYSCTL/d /etc/default/ufw; ufw logging off; ufw --force enable", "ufw status verbose"},
		"firewalld": {"systemctl start firewalld", "nft list ruleset"},
	} {
		t.Run(name, func(t *testing.T) {
			m := newMachines(t, newLab(t), "server")[0]
			m.fetch(deb(t, "member"), name, "procps", "netbase", "nftables")
			m.boot()
			m.install(name + " procps netbase nftables")
			m.run(firewall.start)
			m.install("./okienko-member.deb")
			m.expect(firewall.rules+" | grep 7411 | grep -o -e tcp -e udp | sort -u", "tcp\nudp")
			m.run("apt-get remove -y okienko-member")
			m.expect(firewall.rules+" | grep -e 7411 -e okienko", "")
		})
	}
}
