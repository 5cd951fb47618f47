package appshell

import (
	"context"
	"log/slog"
	"slices"

	"okienko/cluster"
	"okienko/internal/feed"
	"okienko/internal/identity"
	"okienko/internal/statefile"
)

// lastKnown saves the members' addresses for the window's next start, when those in the machine
// file may be outdated or may not resolve.
type lastKnown struct {
	kept *statefile.File[[]cluster.Member]
	log  *slog.Logger
	last []cluster.Member
	next chan []cluster.Member // the newest unsaved list
}

func (s *Shell) lastKnown() *lastKnown {
	return &lastKnown{kept: identity.LastKnown(s.Machine), log: s.Log, next: make(chan []cluster.Member, 1)}
}

// news queues the register's member list for saving if it changed. It does not wait for the disk.
func (k *lastKnown) news(n feed.News) {
	now := cluster.MembersIn(&n.State.Machines)
	if len(now) == 0 || slices.Equal(now, k.last) {
		return
	}
	k.last = now
	select {
	case <-k.next:
	default:
	}
	k.next <- now
}

// run saves queued lists until ctx is done.
func (k *lastKnown) run(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case now := <-k.next:
			if err := k.kept.Change(func(all *[]cluster.Member) { *all = now }); err != nil {
				k.log.Warn("the next start will know only the addresses in the machine file", "error", err)
			}
		}
	}
}
