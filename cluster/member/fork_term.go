package member

import (
	"context"
	"fmt"
	"sync"

	"okienko/cluster"
)

// An old copy of a lone voter wins the terms that its original has had. raft takes two entries with the same index and
// term for the same entry, and the others would take the copy for their leader. So before a member that started alone
// sends another anything, it makes sure that the other has no entry of a term after its start.

// loneStart is what a member remembers if it has started as the only voter.
type loneStart struct {
	term  uint64   // the newest that it knew then
	peers sync.Map // *peerCheck by the member's ID
}

type peerCheck struct {
	asking chan struct{} // full while the member is asked, so that nothing is sent meanwhile
	passed bool
}

// checkOlderTerm returns an error if this member may not send entries to another yet, or at all.
func (t *filterTransport) checkOlderTerm(id string) error {
	m, start := t.m, t.m.loneStart
	if start == nil || m.forks.matchingLeader() != (leaderTerm{}) { // once it has followed a leader, it knows the later terms
		return nil
	}
	stored, _ := start.peers.LoadOrStore(id, &peerCheck{asking: make(chan struct{}, 1)})
	check := stored.(*peerCheck)
	check.asking <- struct{}{}
	defer func() { <-check.asking }()
	if check.passed {
		return nil
	}
	ctx, cancel := context.WithTimeout(m.ctx, probeTimeout)
	defer cancel()
	var addresses []cluster.Member
	for _, address := range m.directory.addresses(id) {
		addresses = append(addresses, cluster.Member{ID: id, Address: address})
	}
	for _, other := range cluster.Survey(ctx, m.cfg.Identity, addresses) {
		if other.Incarnation == m.cfg.Identity.Incarnation().Number && other.Term > start.term {
			m.refuseFork(id, "")
			return errForked
		}
		check.passed = true
		return nil
	}
	return fmt.Errorf("the member %s has not said how far its log goes", id)
}
