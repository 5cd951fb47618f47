package member

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/hashicorp/raft"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/cluster/member/internal/fault"
	"okienko/cluster/member/internal/peers"
	"okienko/cluster/member/internal/service"
	"okienko/cluster/member/internal/store"
	"okienko/internal/status/feed"
)

// A machine that has lost its store has no record of its entries and votes. It may rejoin under
// its name only after the others have demoted it: a majority without it then holds every committed
// entry, and nothing relies on what it has lost. It reloads everything and is promoted again like
// any stand-by.

// errOnlyVote refuses to readmit the only voter, since no other member is sure to have every
// entry.
var errOnlyVote = &cluster.RefusedError{Code: "only_vote"}

// answerReadmit demotes a machine that has lost its store, and replies once that is committed
// without it.
func (m *Member) answerReadmit(_ context.Context, from service.Asker, _ json.RawMessage) (any, error) {
	id := raft.ServerID(from.Machine)
	switch {
	case !m.isLeader():
		return nil, service.ErrRetry // the asker will try the others
	case id == raft.ServerID(m.cfg.ID):
		return nil, errOnlyVote // the leader has lost nothing; the asker is a clone
	}

	for _, s := range m.servers() {
		if s.ID != id || s.Suffrage != raft.Voter {
			continue
		}
		if err := m.raft.DemoteVoter(id, 0, changeTimeout).Error(); err != nil {
			return nil, service.ErrRetry
		}
	}

	m.cfg.Log.Warn("a machine has lost its store and loads it anew, without a vote", "machine", id)
	return struct{}{}, nil
}

// Readmit asks the office to readmit this machine after its store was quarantined, and prepares
// the folder for a new store. It does nothing if no store was quarantined. It returns a Fault if
// no member could be asked yet.
func Readmit(ctx context.Context, cfg Config) error {
	quarantine, isQuarantined := WasSetAside(cfg.Dir)
	if !isQuarantined {
		return nil
	}

	known, err := joining.Known(cfg.Dir)
	if err != nil {
		return fault.Storage(cfg.Dir, err)
	}
	cfg.Identity.AdvanceIncarnation(known) // members of an older incarnation cannot readmit it

	if err := askReadmission(ctx, cfg); err != nil {
		cause := fmt.Errorf("the store was set aside in %s: %s: %w", quarantine.Where, quarantine.Why, err)
		return fault.New(feed.BeingRepaired, cfg.Dir, cause,
			"Leave the member running. It reloads its data as soon as the other members answer.")
	}
	return store.BeginWaiting(cfg.Dir, cfg.ID)
}

// askReadmission asks each known member in turn until the leader has demoted this one.
func askReadmission(ctx context.Context, cfg Config) error {
	directory := peers.NewDirectory(cfg.Identity, discoverMembers(ctx, cfg))
	var failed error
	for _, id := range directory.ListedOthers() {
		err := readmitBy(ctx, directory, id)
		if err == nil {
			return nil
		}
		failed = errors.Join(failed, fmt.Errorf("%s: %w", id, err))
	}

	if failed == nil {
		failed = errors.New("no other member is known")
	}
	return fmt.Errorf("be taken in again: %w", failed)
}

// readmitBy asks one member. Only the leader can do it.
func readmitBy(ctx context.Context, d *peers.Directory, id string) error {
	ctx, cancel := context.WithTimeout(ctx, 2*changeTimeout)
	defer cancel()
	peer := peers.Conn{ID: id}
	defer peer.Close()
	return peer.Ask(ctx, d, cluster.AboutReadmit, nil, nil)
}
