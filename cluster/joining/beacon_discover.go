package joining

import (
	"context"
	"crypto/x509"
	"net"
	"net/netip"
	"slices"
	"strconv"
	"sync"
	"time"

	"okienko/internal/sys/demo"
)

// Members send a [Beacon] every few seconds, so that a new computer can list the offices on its
// network without anybody typing an address. This file sends the beacons, and collects the offices
// that are heard. beacon_listen.go receives the packets.

// BeaconPort is the only UDP port used. It has the same number as the members' TCP port.
const BeaconPort = 7411

// beaconGroup is a site-local multicast address.
var beaconGroup = netip.MustParseAddr("239.255.74.11")

// BeaconEvery is the interval between a member's beacons.
const BeaconEvery = 2 * time.Second

// CallFrom sends beacons until ctx is done, on the networks that contain the member's listen
// address. The zero or unspecified address means all networks.
//
// It sends to both the multicast group and the broadcast address, because networks differ in what
// they pass. next returns the packet, or nil to skip a round. Send errors are ignored; the next
// round tries again.
func CallFrom(ctx context.Context, listenAddr netip.Addr, next func() []byte) {
	ticker := time.NewTicker(BeaconEvery)
	defer ticker.Stop()

	for {
		if packet := next(); packet != nil {
			for _, route := range beaconRoutes(BeaconPort) {
				if route.leadsTo(listenAddr) {
					sendOnce(route, packet)
				}
			}
		}

		select {
		case <-ticker.C:
		case <-ctx.Done():
			return
		}
	}
}

// beaconRoute is a route for beacons: an interface, its network, and the source and destination addresses.
type beaconRoute struct {
	iface    net.Interface
	network  netip.Prefix
	from, to netip.AddrPort
}

// leadsTo reports whether a member with the given listen address is reachable on this route.
func (route beaconRoute) leadsTo(listenAddr netip.Addr) bool {
	return !listenAddr.IsValid() || listenAddr.IsUnspecified() || route.network.Contains(listenAddr.Unmap())
}

// beaconRoutes returns the routes of all interfaces that are up.
func beaconRoutes(port uint16) []beaconRoute {
	if demo.IsActive() {
		return nil // the beacon port cannot be opened on loopback alone
	}

	var routes []beaconRoute
	interfaces, err := net.Interfaces()
	if err != nil {
		return nil
	}
	for _, iface := range interfaces {
		addresses, err := iface.Addrs()
		if err != nil || iface.Flags&net.FlagUp == 0 {
			continue
		}
		for _, a := range addresses {
			for _, route := range routesFrom(a, port) {
				route.iface = iface
				routes = append(routes, route)
			}
		}
	}
	return routes
}

// routesFrom returns the multicast and the broadcast route from an interface's address, or nil
// unless that is an IPv4 address.
func routesFrom(a net.Addr, port uint16) []beaconRoute {
	prefix, err := netip.ParsePrefix(a.String())
	if err != nil || !prefix.Addr().Is4() {
		return nil
	}

	route := beaconRoute{
		network: prefix.Masked(),
		from:    netip.AddrPortFrom(prefix.Addr(), 0),
		to:      netip.AddrPortFrom(beaconGroup, port),
	}
	routes := []beaconRoute{route}
	if to := broadcastAddress(prefix); to != prefix.Addr() {
		route.to = netip.AddrPortFrom(to, port)
		routes = append(routes, route)
	}
	return routes
}

// broadcastAddress returns the broadcast address of an IPv4 network.
func broadcastAddress(n netip.Prefix) netip.Addr {
	b := n.Addr().As4()
	for bit := n.Bits(); bit < 32; bit++ {
		b[bit/8] |= 0x80 >> (bit % 8)
	}
	return netip.AddrFrom4(b)
}

func sendOnce(route beaconRoute, packet []byte) {
	c, err := net.DialUDP("udp4", net.UDPAddrFromAddrPort(route.from), net.UDPAddrFromAddrPort(route.to))
	if err != nil {
		return
	}
	defer c.Close()
	_, _ = c.Write(packet)
}

// Seen is an office whose beacon was received recently.
type Seen struct {
	Office    string
	Name      string
	Addresses []string // of its members
	Known     bool     // signed by a certificate of a known office
	Last      time.Time
}

// Limits that keep a flood of offices, real or forged, cheap.
const (
	seenLifetime          = 15 * time.Second // how long a silent office stays listed
	maxSeen               = 32
	maxAddressesPerOffice = 8
)

// Listener collects the offices whose beacons it receives.
type Listener struct {
	roots  *x509.CertPool // of the office that is known, or nil
	cancel context.CancelFunc
	done   sync.WaitGroup

	mu   sync.Mutex // guards what follows
	seen []Seen
}

// Listen starts a Listener, which runs until Close. Beacons that are signed under roots, which may
// be nil, count as Known. The error is always nil: the Listener keeps retrying while there is no
// network or another program holds the port.
func Listen(roots *x509.CertPool) (*Listener, error) {
	l := &Listener{roots: roots}
	l.run(func(ctx context.Context) { ListenAt(ctx, netip.Addr{}, always, l.onBeacon) })
	return l, nil
}

func always() bool { return true }

func (l *Listener) run(listen func(context.Context)) {
	var ctx context.Context
	ctx, l.cancel = context.WithCancel(context.Background())
	l.done.Go(func() { listen(ctx) })
}

// Close stops listening.
func (l *Listener) Close() {
	l.cancel()
	l.done.Wait()
}

func (l *Listener) onBeacon(b Beacon, cert *x509.Certificate, from net.Addr) {
	if b.Office == "" {
		return // an office with manual keys, whose beacons are only for its own machines
	}

	now := time.Now()
	l.add(Seen{
		Office:    b.Office,
		Name:      b.Name,
		Addresses: reachableFrom(from, b.Addresses),
		Last:      now,
		Known:     l.roots != nil && VerifyBeacon(cert, l.roots, now),
	})
}

// add adds an office to the list, or updates its entry. An unverified beacon never changes a
// verified entry.
func (l *Listener) add(s Seen) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for i := range l.seen {
		old := &l.seen[i]
		if old.Office != s.Office || old.Known != s.Known {
			continue
		}

		for _, a := range s.Addresses {
			if !slices.Contains(old.Addresses, a) && len(old.Addresses) < maxAddressesPerOffice {
				old.Addresses = append(old.Addresses, a)
			}
		}
		old.Name = s.Name
		old.Last = s.Last
		return
	}

	if len(l.seen) < maxSeen {
		l.seen = append(l.seen, s)
	}
}

// reachableFrom replaces unspecified addresses with the packet's source address: a member that
// listens on all addresses does not know which one others can reach.
func reachableFrom(from net.Addr, announced []string) []string {
	u, ok := from.(*net.UDPAddr)
	if !ok {
		return announced
	}

	var all []string
	for _, a := range announced {
		at, err := netip.ParseAddrPort(a)
		if err == nil && at.Addr().IsUnspecified() {
			a = net.JoinHostPort(u.AddrPort().Addr().Unmap().String(), strconv.Itoa(int(at.Port())))
		}
		if !slices.Contains(all, a) {
			all = append(all, a)
		}
	}
	return all
}

// Offices returns the recently seen offices, verified ones first.
func (l *Listener) Offices() []Seen {
	l.mu.Lock()
	defer l.mu.Unlock()

	now := time.Now()
	l.seen = slices.DeleteFunc(l.seen, func(s Seen) bool { return now.Sub(s.Last) > seenLifetime })

	list := make([]Seen, 0, len(l.seen))
	for _, known := range []bool{true, false} {
		for _, s := range l.seen {
			if s.Known == known {
				s.Addresses = slices.Clone(s.Addresses)
				list = append(list, s)
			}
		}
	}
	return list
}

// Look listens for the given time and returns the offices seen.
func Look(ctx context.Context, during time.Duration, roots *x509.CertPool) []Seen {
	l, _ := Listen(roots) // never fails
	defer l.Close()

	select {
	case <-time.After(during):
	case <-ctx.Done():
	}
	return l.Offices()
}
