package filecache

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"math/rand/v2"
	"net"
	"net/netip"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"okienko/cluster"
	"okienko/cluster/internal/blob"
	"okienko/internal/sys/sleep"
)

// Screens find each other through the office: each tells a member where it listens, and gets the
// list of the other screens in return. A screen then asks each neighbour directly for a report of
// the files that it has.

const (
	listInterval      = 30 * time.Second // how often a screen tells the office where it listens
	askTimeout        = 3 * time.Second  // one question to the office or to a neighbour
	neighbourLifetime = 24 * time.Hour   // how long a neighbour is remembered after the office last listed it
	maxReportSize     = 8 << 20
	maxInterfaces     = 8 // addresses of this machine that are used
)

// neighbourhood finds the other screens in this screen's network, and exchanges files with them.
type neighbourhood struct {
	client   *cluster.Client
	store    *blob.Store
	port     atomic.Uint32 // zero while it does not listen
	ownClaim atomic.Pointer[claim]

	// These fields belong to the goroutine of Cache.Run.
	progress map[string]progress          // of each neighbour's claim, by machine ID
	timedOut map[cluster.Member]time.Time // skipped for listInterval, or each file would wait for them
	timeout  time.Duration                // claimTimeout, and shorter in tests

	mu    sync.Mutex           // guards known
	known map[string]neighbour // by machine ID
}

// neighbour is a screen with an address in one of this machine's networks. A screen in another building may have
// such an address too; dialling it then fails, because whoever answers has another certificate.
type neighbour struct {
	address  netip.AddrPort
	listedAt time.Time // when the office last listed it
}

func newNeighbourhood(c *cluster.Client, store *blob.Store) *neighbourhood {
	n := &neighbourhood{
		client:   c,
		store:    store,
		timeout:  claimTimeout,
		known:    make(map[string]neighbour),
		timedOut: make(map[cluster.Member]time.Time),
	}
	n.release()
	return n
}

// networks returns this machine's IPv4 addresses on its local networks. It leaves out interfaces
// without broadcast, such as tunnels.
func (n *neighbourhood) networks() (all []netip.Prefix) {
	if n.client.OnThisMachine() {
		return []netip.Prefix{netip.PrefixFrom(loopback, 8)}
	}

	n.client.Identity().Beside(func() {
		interfaces, _ := net.Interfaces() // without any there are no neighbours
		for _, iface := range interfaces {
			if iface.Flags&net.FlagUp == 0 || iface.Flags&net.FlagBroadcast == 0 {
				continue
			}

			addresses, _ := iface.Addrs()
			for _, a := range addresses {
				if p, err := netip.ParsePrefix(a.String()); err == nil && p.Addr().Is4() && len(all) < maxInterfaces {
					all = append(all, p)
				}
			}
		}
	})
	return all
}

var loopback = netip.AddrFrom4([4]byte{127, 0, 0, 1})

// stayListed keeps this screen on the office's list.
func (n *neighbourhood) stayListed(ctx context.Context) {
	for ; ctx.Err() == nil; sleep.For(ctx, listInterval) {
		n.refresh(ctx)
	}
}

// refresh tells the office where this screen listens, and returns the screen's neighbours. While
// the office is unreachable, it returns the neighbours that it knew before.
func (n *neighbourhood) refresh(ctx context.Context) []cluster.Member {
	networks := n.networks()
	var own cluster.Neighbour
	if port := uint16(n.port.Load()); port != 0 {
		for _, p := range networks {
			own.Addresses = append(own.Addresses, netip.AddrPortFrom(p.Addr(), port))
		}
	}

	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	var listed []cluster.Neighbour
	_ = n.client.Ask(ctx, cluster.AboutNeighbours, own, &listed) // on failure, listed stays empty
	return n.learn(listed, networks)
}

// learn records the listed screens that are in this machine's networks, and returns all known
// neighbours.
func (n *neighbourhood) learn(listed []cluster.Neighbour, networks []netip.Prefix) (all []cluster.Member) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, screen := range listed {
		for _, at := range screen.Addresses {
			if isNear(at.Addr(), networks) {
				n.known[screen.Machine] = neighbour{address: at, listedAt: time.Now()}
				break
			}
		}
	}

	for id, known := range n.known {
		if time.Since(known.listedAt) > neighbourLifetime {
			delete(n.known, id)
		} else {
			all = append(all, cluster.Member{ID: id, Address: known.address.String()})
		}
	}
	return all
}

// isNear reports whether an address is in one of the networks, and belongs to another machine. This
// machine's own address does not count, because a virtual network card has the same address on
// every machine. Loopback is the exception, for an office on one computer.
func isNear(at netip.Addr, networks []netip.Prefix) bool {
	return slices.ContainsFunc(networks, func(p netip.Prefix) bool {
		return p.Contains(at) && (p.Addr() != at || at.IsLoopback())
	})
}

// A report says which files a screen has and is fetching.
type report struct {
	Claim claim            `json:"claim,omitzero"`
	Whole []string         `json:"whole,omitempty"` // addresses of its complete files
	Begun map[string]int64 `json:"begun,omitempty"` // bytes that it has of each partial file

	from cluster.Member // the screen that sent it
}

// survey asks all neighbours at once, and returns the reports of the neighbours that answer. The
// order of the reports is random, to spread the load.
func (n *neighbourhood) survey(ctx context.Context) []report {
	// Skip the neighbours that have timed out within listInterval.
	maps.DeleteFunc(n.timedOut, func(_ cluster.Member, at time.Time) bool { return time.Since(at) > listInterval })
	all := slices.DeleteFunc(n.refresh(ctx), func(m cluster.Member) bool { return !n.timedOut[m].IsZero() })

	reports := make([]report, len(all))
	failed := make([]error, len(all))
	var asked sync.WaitGroup
	for i, m := range all {
		asked.Go(func() { reports[i], failed[i] = n.fetchReport(ctx, m) })
	}
	asked.Wait()

	for i, err := range failed {
		if netErr, ok := errors.AsType[net.Error](err); ok && netErr.Timeout() {
			n.timedOut[all[i]] = time.Now()
		}
	}

	// A neighbour that has failed to answer has left a zero report.
	reports = slices.DeleteFunc(reports, func(r report) bool { return r.from.ID == "" })
	rand.Shuffle(len(reports), func(i, j int) { reports[i], reports[j] = reports[j], reports[i] })
	n.noteProgress(reports)
	return reports
}

func (n *neighbourhood) fetchReport(ctx context.Context, m cluster.Member) (report, error) {
	conn, err := n.client.DialFiles(ctx, m, protocolReport)
	if err != nil {
		return report{}, err
	}
	defer conn.NetConn().Close()

	_ = conn.SetDeadline(time.Now().Add(askTimeout))
	r := report{from: m}
	if err := json.NewDecoder(io.LimitReader(conn, maxReportSize)).Decode(&r); err != nil {
		return report{}, err
	}
	return r, nil
}
