package member_test

import (
	"context"
	"log/slog"
	"net"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/joining"
	"okienko/cluster/member"
	"okienko/cluster/member/voters"
	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/test/kit/lan"
	"okienko/test/kit/suite"
)

// computer is a machine of an office formed by joining, with its own network stack.
type computer struct {
	*clustertest.Formed
	host    *lan.Host
	clock   func() time.Time
	trouble *atomic.Value // the feed.Trouble that its window reports for its certificate
}

// moveTo changes the computer's address while it is off, as DHCP may do overnight.
func (c computer) moveTo(n int) {
	c.T.Helper()
	if err := c.host.Move(lan.Address(n)); err != nil {
		c.T.Fatal(err)
	}
	c.Address = net.JoinHostPort(c.host.Address.String(), "7411")
}

// watch opens a window on the computer, configured from its credentials.
func (c computer) watch() *clustertest.Window {
	c.T.Helper()
	identity, creds, err := cluster.LoadJoined(c.Folder)
	if err != nil {
		c.T.Fatal(err)
	}
	identity.Network, identity.Clock = clustertest.Place{Host: c.host}, c.clock
	r := &cluster.Renewal{Folder: c.Folder, Identity: identity, Log: slog.New(slog.DiscardHandler), Tell: func(t feed.Trouble) { c.trouble.Store(t) }}
	ctx, cancel := context.WithCancel(context.Background())
	var renewing sync.WaitGroup
	renewing.Go(func() { r.Run(ctx) })
	c.T.Cleanup(func() { cancel(); renewing.Wait() })
	return clustertest.Watch(c.T, cluster.ClientConfig{
		Identity: identity, Members: cluster.MembersOf(creds), Beacon: true, Clock: c.clock, News: r.News, Contact: r.Contact,
	})
}

// routed is an office behind a router: voters, and a clerk's computer with an open window and no
// member.
type routed struct {
	members []computer
	clerk   *clustertest.Window
	trouble *atomic.Value // the clerk's
	later   *atomic.Int64 // clock offset added overnight
}

func newRouted(t *testing.T) routed {
	t.Helper()
	if os.Getuid() != 0 {
		t.Skip("only root can make network namespaces")
	}

	names := []string{"a", "b", "c", "clerk"}
	net, err := lan.New(1, names...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(net.Close)

	later := new(atomic.Int64)
	clock := func() time.Time { return time.Now().Add(time.Duration(later.Load())) }
	var all []computer
	for i, name := range names {
		c := computer{clustertest.Machine(t), net.Host(name), clock, new(atomic.Value)}
		c.moveTo(i + 1)
		c.Tune = func(cfg *member.Config) {
			cfg.Identity.Network, cfg.Beacon, cfg.Plan = clustertest.Place{Host: c.host}, true, officetest.Plan()
			cfg.Clock, cfg.Identity.Clock = clock, clock
			member.GoodDisk(cfg)
			cfg.Voters = voters.Times{Settle: time.Millisecond, Silent: time.Hour, Healthy: time.Millisecond}
		}
		all = append(all, c)
	}

	first := all[0]
	if _, err := cluster.Found(first.Folder, cluster.Founding{Machine: "a", Addresses: []string{first.Address}}, time.Now()); err != nil {
		t.Fatal(err)
	}
	first.Start()
	w := first.watch()

	for i, c := range all[1:] {
		c.join(w, names[i+1], i < 2)
		if i < 2 {
			c.Start()
		}
	}

	until(t, "three vote", func() bool {
		var h cluster.Health
		return w.Client.Ask(t.Context(), cluster.AboutHealth, nil, &h) == nil && h.Tolerated == 1
	})
	o := routed{all[:3], all[3].watch(), all[3].trouble, later}
	o.clerk.UntilContact("the clerk's window is current", isCurrent)
	return o
}

func (c computer) join(w *clustertest.Window, name string, keeps bool) {
	c.T.Helper()
	i, err := joining.ParseInvitation(w.Invite(name, machines.Admin, keeps).Text)
	if err != nil {
		c.T.Fatal(err)
	}
	w.Until("the member knows whom it has invited", func(s *office.State) bool {
		_, known := s.Machines.Invitation(i.ID())
		return known
	})
	n := c.Newcomer()
	n.Dial = clustertest.Place{Host: c.host}.Dial
	creds, err := n.ByInvitation(c.T.Context(), i)
	if err == nil {
		err = c.Folder.Keep(creds)
	}
	if err != nil {
		c.T.Fatal(err)
	}
}

// registered waits until the register has the current addresses. This requires every member to be
// connected.
func (o routed) registered(t *testing.T) {
	t.Helper()
	o.clerk.Until("the register has the new addresses", func(s *office.State) bool {
		for _, c := range o.members {
			m, _ := s.Machines.Machine(machines.ID(c.Credentials().Machine))
			if len(m.Addresses) != 1 || m.Addresses[0] != c.Address {
				return false
			}
		}
		return true
	})
	o.clerk.UntilContact("the clerk's window is current", isCurrent)
}

// movedOverNight restarts some computers with new addresses.
func (o routed) movedOverNight(t *testing.T, first int, some ...computer) {
	t.Helper()
	for _, c := range some {
		c.Stop()
	}
	for i, c := range some {
		c.moveTo(first + i)
		c.Start()
	}
	o.registered(t)
}

// All cases share one office, because forming it is the slowest part.
func TestTheOfficeIsFoundAgain(t *testing.T) {
	suite.System(t, "root")
	o := newRouted(t)
	t.Run("one member has a new address", func(t *testing.T) { o.movedOverNight(t, 77, o.members[2]) })
	t.Run("all have", func(t *testing.T) { o.movedOverNight(t, 87, o.members...) })
	t.Run("and all certificates have ended", func(t *testing.T) {
		for _, c := range o.members {
			c.Stop()
		}
		o.later.Store(int64(400 * 24 * time.Hour)) // a long closure
		until(t, "the clerk's window says so", func() bool { return o.trouble.Load() == feed.CertificateExpired })
		o.movedOverNight(t, 97, o.members...)
		o.clerk.Until("all have new certificates", func(s *office.State) bool {
			return !slices.ContainsFunc(s.Machines.Machines, func(m machines.Machine) bool {
				return m.Expires.Time().Before(time.Now().Add(joining.MachineFor + 300*24*time.Hour))
			})
		})
		until(t, "the clerk's window says so no more", func() bool { return o.trouble.Load() == feed.NoTrouble })
	})
}
