package member

import (
	"context"
	"time"

	"okienko/cluster/member/internal/fault"
	"okienko/cluster/member/internal/store"
)

// openStore opens a member's data folder. Later store errors are passed to failed.
func openStore(cfg Config, failed func(error)) (*store.Store, error) {
	return store.Open(store.Config{
		ID:          cfg.ID,
		Dir:         cfg.Dir,
		JournalSize: cfg.JournalSize,
		Preloaded:   cfg.Preloaded,
		FreeSpace:   cfg.FreeSpace,
		Log:         cfg.Log,
		BeforeStore: cfg.beforeStore,
	}, failed)
}

// storeFailed reports a fatal store error. On a full disk it frees the reserve, so that the store
// can close cleanly.
func (m *Member) storeFailed(err error) {
	if fault.IsDiskFull(err) {
		releaseReserve(m.cfg.Dir)
	}
	m.fail(fault.Storage(m.cfg.Dir, err))
}

// commitRecordInterval is how often a member records its applied index.
const commitRecordInterval = time.Second

// recordCommitIndex periodically saves the applied index, up to which the next start replays the
// log, and flushes the record of acknowledged entries. It does so once more when ctx is done.
func (m *Member) recordCommitIndex(ctx context.Context) {
	ticker := time.NewTicker(commitRecordInterval)
	defer ticker.Stop()

	var recorded uint64
	for ctx.Err() == nil {
		select {
		case <-ctx.Done():
		case <-ticker.C:
		}

		m.store.FlushAcknowledged()
		index, _ := m.fsm.applied()
		if index <= recorded {
			continue
		}
		if err := m.store.NoteCommit(index); err != nil {
			m.cfg.Log.Warn("how far the log is committed was not noted", "error", err)
			continue
		}
		recorded = index
	}
}
