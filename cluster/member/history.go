package member

import (
	"crypto/tls"
	"os"
	"path/filepath"
	"strings"
	"time"

	"okienko/cluster/internal/blob"
	"okienko/cluster/member/internal/erasing"
	"okienko/cluster/member/internal/fault"
	"okienko/cluster/member/internal/summary"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/history"
	"okienko/office/queue"
)

// A finished business day is sealed: it moves from the state into a file, which keeps the state
// small. Every member builds the same file, and the log has only its content address. The files are
// the "blobs" of this package. history_sync.go fetches those that a member lacks.

// blobFolder holds the sealed days, in the data folder.
const blobFolder = "blobs"

// Timing and limits for maintaining sealed days. Nobody waits for this work, so it yields to
// everything else.
const (
	historyInterval = 10 * time.Second
	fetchTimeout    = 2 * time.Minute // one attempt at one day
	blobByteRate    = 2 << 20         // bytes a second, each way
	recheckInterval = time.Minute     // verifies one stored day, in rotation
)

// openBlobs opens the store of sealed days.
func openBlobs(cfg Config) (*blob.Store, error) {
	s, err := blob.Open(filepath.Join(cfg.Dir, blobFolder), cfg.FreeSpace)
	if err != nil {
		return nil, fault.Storage(cfg.Dir, err)
	}

	// Remove the temporary files of a crash. They may contain clerks' names that nothing else would
	// erase.
	files, _ := os.ReadDir(filepath.Join(cfg.Dir, blobFolder))
	for _, f := range files {
		if strings.HasPrefix(f.Name(), ".new-") {
			_ = os.Remove(filepath.Join(cfg.Dir, blobFolder, f.Name()))
		}
	}
	return s, nil
}

// newEraser returns the service that erases clerks' names from old days.
func (m *Member) newEraser() *erasing.Eraser {
	return erasing.New(serviceHost{m}, erasing.Config{
		Days:      m.blobs,
		Summaries: m.summaries,
		Interval:  m.cfg.History,
		Idle:      m.cfg.Rehearsal.Idle,
		Log:       m.cfg.Log,
	})
}

// openSummaries opens the store of summaries of sealed days.
func openSummaries(cfg Config) (*summary.Store, error) {
	s, err := summary.Open(cfg.Dir)
	if err != nil {
		return nil, fault.Storage(cfg.Dir, err)
	}
	return s, nil
}

// sealDuty returns the command, if any, that seals the oldest finished day. It waits until the date has passed,
// because until then a closed day can be reopened. A day that was closed only on a later date may have been cut
// short by a wrong clock, and all clocks may share one source. So it also waits 24 hours, in which the day can return.
func sealDuty(s *office.State, now time.Time, zone *time.Location) office.Command {
	past, found := s.Queue.Unsealed()
	if !found || zone == nil || !s.Machines.Founded() {
		return nil
	}
	if today := calendar.DateOf(now, zone).String(); past.Day.Date >= today {
		return nil
	}

	closed := past.Day.Closed.Time()
	wasClosedLate := calendar.DateOf(closed, zone).String() > past.Day.Date
	if wasClosedLate && now.Sub(closed) < 24*time.Hour {
		return nil
	}
	if past.Day.Expired && now.Sub(closed) < queue.CorrectionTime { // a wrong clock may have jumped to just before midnight
		return nil
	}

	seal, _, ok := history.File(&s.Queue)
	if !ok {
		return nil
	}
	return history.SealDay(seal)
}

// storeSealedDay reports whether c seals a day and, if so, builds and stores that day's file. The file
// must be on disk before the state drops the day, since a snapshot may follow. The caller holds
// mu.
func (f *fsm) storeSealedDay(c office.Command) (seals bool) {
	command, seals := c.(history.SealDay)
	if !seals || f.blobs == nil {
		return seals
	}

	seal, file, ok := history.File(&f.state.Queue)
	if !ok || history.SealDay(seal) != command {
		return true // refused by the rules, or a fork that the state checksum will reveal
	}

	if _, err := f.blobs.Put(file); err != nil {
		f.stuckErr = err
		f.onBroken(err)
	}
	return true
}

// serveBlobs gives another member the files that it asks for.
func (m *Member) serveBlobs(c *tls.Conn) {
	_ = m.blobs.Serve(m.ctx, c, blobByteRate) // an interrupted peer retries
}
