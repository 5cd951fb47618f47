package member

import (
	"context"
	"crypto/tls"
	"errors"
	"slices"

	"okienko/cluster"
	"okienko/office"
	"okienko/office/machines"
)

// A newcomer in another building reaches only the member behind a forwarded port. If another member
// has made its short code, the first relays the newcomer to it (see joining.Relays). This file
// decides between which members that happens: both must be trusted.

// codeRelays implements joining.Relays.
type codeRelays struct{ m *Member }

// Number returns how many members have joined before this one. Removed members count too, so the
// number does not change.
func (r codeRelays) Number() (n int) {
	r.m.fsm.withState(func(s *office.State) {
		for _, entry := range s.Machines.Machines {
			if string(entry.ID) == r.m.cfg.ID {
				return
			}
			if entry.Keeps {
				n++
			}
		}
	})
	return n
}

// Makers returns the other trusted members, since only those can invite. A member in a public place
// gets none.
func (r codeRelays) Makers() []string {
	if !r.m.isTrusted() {
		return nil
	}
	isSelf := func(id string) bool { return id == r.m.cfg.ID }
	return slices.DeleteFunc(r.m.membersMatching(machines.Machine.Trusted), isSelf)
}

// DialMaker connects to a trusted member. It fails if that member's program cannot be relayed to.
func (r codeRelays) DialMaker(ctx context.Context, member string) (*tls.Conn, error) {
	c, err := r.m.directory.Dial(ctx, member, cluster.ProtocolRelay)
	if err == nil && !r.m.trustsPeer(cluster.PeerOf(c)) { // a member that is not registered yet
		return nil, errors.Join(errors.New("it is not trusted"), c.NetConn().Close())
	}
	return c, err
}

// serveRelay serves a newcomer that another member relays.
func (m *Member) serveRelay(c *tls.Conn) {
	if m.trustsPeer(cluster.PeerOf(c)) {
		m.reception.ServeRelayed(m.ctx, c)
	}
}
