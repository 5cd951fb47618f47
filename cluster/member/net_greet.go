package member

import (
	"context"
	"net"
	"sync"

	"github.com/hashicorp/raft"

	"okienko/cluster"
)

// greet calls every other member once, so that the leader notices at once that this one is back.
func (m *Member) greet(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, transportFor)
	defer cancel()
	var calls sync.WaitGroup
	for _, s := range m.servers() {
		if id := string(s.ID); id != m.cfg.ID {
			calls.Go(func() {
				if conn, err := m.directory.dial(ctx, id, cluster.ProtocolWindow); err == nil {
					conn.NetConn().Close()
				}
			})
		}
	}
	calls.Wait()
}

// calledBy notes where a member has called from and, as its leader, sends it a heartbeat.
func (m *Member) calledBy(id string, from net.Addr) {
	m.directory.calledFrom(id, from)
	if id != m.cfg.ID { // a window on this machine; a leader that heard its own heartbeat would step down
		go m.net.welcome(raft.ServerID(id))
	}
}
