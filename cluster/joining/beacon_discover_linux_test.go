package joining

import (
	"context"
	"net/netip"
	"os"
	"slices"
	"sync"
	"testing"

	"okienko/test/kit/lan"
	"okienko/test/kit/suite"
)

// cable is two directly connected computers: a network without a router.
type cable struct {
	*lan.Lan
	t      *testing.T
	packet []byte
}

func newCable(t *testing.T) cable {
	t.Helper()
	if os.Getuid() != 0 {
		t.Skip("only root can make network namespaces")
	}
	l, err := lan.New(1, "office", "kiosk")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(l.Close)
	c := newCaller(must(NewAuthority(officeID, noon)))
	return cable{l, t, must(EncodeBeacon(c.beacon(), c.cert.Raw, c.key))}
}

// listen starts a beacon listener on the kiosk.
func (c cable) listen(wanted func() bool) *Listener {
	l := &Listener{}
	l.run(func(ctx context.Context) {
		if err := c.Host("kiosk").Inside(func() error { ListenAt(ctx, netip.Addr{}, wanted, l.onBeacon); return nil }); err != nil {
			c.t.Error(err)
		}
	})
	c.t.Cleanup(l.Close)
	return l
}

// heard sends beacons until the kiosk has received one.
func (c cable) heard(l *Listener) {
	c.t.Helper()
	once, cancel := context.WithCancel(c.t.Context())
	cancel()
	until(c.t, l, func() {
		_ = c.Host("office").Inside(func() error { CallFrom(once, netip.Addr{}, func() []byte { return c.packet }); return nil })
	}, func(list []Seen) bool { return len(list) == 1 })
}

func TestDiscoveryWithoutARouter(t *testing.T) {
	suite.System(t, "root")
	c := newCable(t)
	c.heard(c.listen(always))
}

// The program of a new computer often starts before its network does.
func TestDiscoveryWhenTheNetworkStartsLate(t *testing.T) {
	suite.System(t, "root")
	c := newCable(t)
	kiosk := c.Host("kiosk")
	if err := kiosk.Unplug(); err != nil {
		t.Fatal(err)
	}
	begun := make(chan struct{})
	begin := sync.OnceFunc(func() { close(begun) })
	l := c.listen(func() bool { begin(); return true })
	<-begun
	if err := kiosk.Move(kiosk.Address); err != nil {
		t.Fatal(err)
	}
	c.heard(l)
}

// Some networks pass only multicast, and without a router no route selects the interface on which
// to join the group.
func TestMulticastIsReceivedOnEveryInterface(t *testing.T) {
	suite.System(t, "root")
	c := newCable(t)
	other, err := c.SecondNetwork(2, "hall", "kiosk")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(other.Close)
	l := c.listen(always)
	for _, from := range []*lan.Host{c.Host("office"), other.Host("hall")} {
		to := beaconRoute{from: netip.AddrPortFrom(from.Address, 0), to: netip.AddrPortFrom(beaconGroup, BeaconPort)}
		at := netip.AddrPortFrom(from.Address, BeaconPort).String()
		until(t, l, func() {
			_ = from.Inside(func() error { sendOnce(to, c.packet); return nil })
		}, func(list []Seen) bool { return len(list) == 1 && slices.Contains(list[0].Addresses, at) })
	}
}
