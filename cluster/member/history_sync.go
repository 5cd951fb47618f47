package member

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"okienko/cluster"
	"okienko/cluster/internal/blob"
	"okienko/cluster/member/internal/peers"
	"okienko/office/manifest"
)

// daySyncer makes sure that this member's disk has an intact file of every sealed day (see
// history.go). A member lacks files if it was loaded from a snapshot, or if one was damaged. A member
// in a public place may instead leave the days to others (history_public.go).
type daySyncer struct {
	self      string // this member's ID
	fsm       *fsm
	blobs     *blob.Store
	directory *peers.Directory
	interval  time.Duration // between searches for missing days
	log       *slog.Logger

	keepers  func() []string                             // Member.dayKeepers
	dropKept func(ctx context.Context, keepers []string) // Member.dropKeptDays

	missing atomic.Int64 // days that the last search could not fetch
}

func (m *Member) newDaySyncer() *daySyncer {
	return &daySyncer{
		self:      m.cfg.ID,
		fsm:       m.fsm,
		blobs:     m.blobs,
		directory: m.directory,
		interval:  m.cfg.History,
		log:       m.cfg.Log,
		keepers:   m.dayKeepers,
		dropKept:  m.dropKeptDays,
	}
}

// run fetches missing sealed days and verifies the stored ones in rotation, since unread
// files can be corrupted unnoticed.
func (k *daySyncer) run(ctx context.Context) {
	lastCheckAt := time.Now()
	nextToCheck := 0
	for {
		days := k.fsm.sealedDays()
		if keepers := k.keepers(); keepers != nil {
			k.missing.Store(0)
			k.dropKept(ctx, keepers)
		} else {
			k.fetchMissing(ctx, days)
		}

		if len(days) > 0 && time.Since(lastCheckAt) > recheckInterval {
			if address := days[nextToCheck%len(days)]; k.blobs.Has(address) {
				if err := k.blobs.Check(address); err != nil {
					k.log.Error("a sealed day is damaged on this disk, and is fetched anew", "error", err)
				}
			}
			lastCheckAt = time.Now()
			nextToCheck = nextToCheck + 1
		}

		select {
		case <-ctx.Done():
			return
		case <-time.After(k.interval):
		}
	}
}

// fetchMissing fetches the days that are not on this disk, and counts those that remain missing.
func (k *daySyncer) fetchMissing(ctx context.Context, days []manifest.Sum) {
	missing := slices.DeleteFunc(slices.Clone(days), k.blobs.Has)
	for _, id := range k.directory.RegisteredMembers() {
		if id == k.self {
			continue
		}

		for untried := missing; len(untried) > 0 && ctx.Err() == nil; {
			untried = k.fetchFrom(ctx, id, untried)
		}
		missing = slices.DeleteFunc(missing, k.blobs.Has)
	}
	k.missing.Store(int64(len(missing)))
}

// fetchFrom asks a member for days over one connection, since years of days may be missing on all
// members after a rescue. If a day breaks the connection, it returns the days after that day.
func (k *daySyncer) fetchFrom(ctx context.Context, id string, days []manifest.Sum) (untried []manifest.Sum) {
	dialCtx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()
	conn, err := k.directory.Dial(dialCtx, id, cluster.ProtocolBlob)
	if err != nil {
		k.log.Debug("sealed days were not fetched", "from", id, "error", err)
		return nil
	}
	defer conn.NetConn().Close()

	for i, address := range days {
		fetchCtx, cancel := context.WithTimeout(ctx, fetchTimeout)
		err := k.blobs.Fetch(fetchCtx, conn, address, blobByteRate)
		cancel()

		switch {
		case err == nil:
			k.log.Info("a sealed day was fetched", "from", id, "blob", address.String())
		case !errors.Is(err, blob.ErrMissing):
			k.log.Debug("a sealed day was not fetched", "from", id, "error", err)
			return days[i+1:]
		}
	}
	return nil
}
