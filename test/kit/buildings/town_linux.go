package buildings

import (
	"net"
	"os"
	"sync/atomic"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/joining"
	"okienko/cluster/member"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/test/kit/lan"
)

// Town is two buildings with one clock, which a test may advance.
type Town struct {
	Manager *clustertest.Window
	Line    *Line
	Screens []Screen

	t           *testing.T
	clockOffset atomic.Int64
}

// Screen is a computer in the far building. It has joined the office, and runs nothing yet.
type Screen struct {
	Host   *lan.Host
	Data   string               // its data folder
	Client cluster.ClientConfig // for a client inside the test
}

// Advance moves the clock of the office, and of clients inside the test.
func (town *Town) Advance(d time.Duration) { town.clockOffset.Add(int64(d)) }

// WantOneCrossing fails the test unless the line has carried about size bytes since the last call: a file has crossed
// it once, and not once for each screen.
func (town *Town) WantOneCrossing(what string, size int64) {
	town.t.Helper()
	times := float64(town.Line.carried.Swap(0)) / float64(size)
	town.t.Logf("%s: the line has carried %.2f times its size", what, times)
	if times < 0.8 || times > 1.5 { // pieces travel compressed
		town.t.Errorf("%s: the line has carried %.2f times its size, want 0.8 to 1.5", what, times)
	}
}

func (town *Town) now() time.Time { return time.Now().Add(time.Duration(town.clockOffset.Load())) }

// machineAt returns a machine that uses a host's network and the town's clock.
func (town *Town) machineAt(host *lan.Host) *clustertest.Formed {
	machine := clustertest.Machine(town.t)
	machine.Address = net.JoinHostPort(host.Address.String(), "7411")
	machine.Tune = func(cfg *member.Config) {
		cfg.Identity.Network = clustertest.Place{Host: host}
		cfg.Plan = officetest.Plan()
		cfg.Clock = town.now
		cfg.Rehearsal.OwnTime = true
	}
	return machine
}

// clientAt returns the configuration of a client with the identity of a machine that has joined.
func (town *Town) clientAt(machine *clustertest.Formed, host *lan.Host) cluster.ClientConfig {
	identity, credentials, err := cluster.LoadJoined(machine.Folder)
	if err != nil {
		town.t.Fatal(err)
	}
	identity.Network = clustertest.Place{Host: host}
	return cluster.ClientConfig{Identity: identity, Members: cluster.MembersOf(credentials), Clock: town.now}
}

// join makes the machine at a host join the office by invitation. extraAddresses are the addresses
// that a person adds to the invitation.
func (town *Town) join(host *lan.Host, keepsLog bool, extraAddresses ...string) *clustertest.Formed {
	t := town.t
	machine := town.machineAt(host)
	invitation, err := joining.ParseInvitation(town.Manager.Invite(host.Name, machines.Hall, keepsLog).Text)
	if err != nil {
		t.Fatal(err)
	}

	newcomer := machine.Newcomer()
	newcomer.Dial = clustertest.Place{Host: host}.Dial
	clustertest.Eventually(t, host.Name+" has joined", func() bool { // the member that it reaches may not know the invitation yet
		credentials, err := newcomer.ByInvitation(t.Context(), invitation, extraAddresses...)
		return err == nil && machine.Folder.Keep(credentials) == nil
	})
	return machine
}

// New returns an office of two members, and three screens that reach only the second one,
// through a forwarded port.
func New(t *testing.T) *Town {
	if os.Getuid() != 0 {
		t.Skip("only root can make network namespaces")
	}

	near, err := lan.New(1, "a", "b", "router")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(near.Close)

	far, err := near.SecondNetwork(2, "router", "s1", "s2", "s3")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(far.Close)

	town := &Town{t: t}
	a := town.machineAt(near.Host("a"))
	if _, err := cluster.Found(a.Folder, cluster.Founding{Machine: "a", Addresses: []string{a.Address}}, time.Now()); err != nil {
		t.Fatal(err)
	}
	a.Start()
	town.Manager = clustertest.Watch(t, town.clientAt(a, near.Host("a")))

	b := town.join(near.Host("b"), true)
	b.Start()

	town.Line = Forward(t, far.Host("router"), b.Address)
	for _, host := range far.Hosts[1:] {
		machine := town.join(host, false, town.Line.address)
		town.Screens = append(town.Screens, Screen{Host: host, Data: machine.Dir, Client: town.clientAt(machine, host)})
	}
	return town
}
