package site

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"okienko/cluster"
	"okienko/office/booking"
	"okienko/office/queue"
)

// uptime is what the site tells the office about its own service: the rules count the hour to confirm
// by it, and the manager learns of nights without booking. Only Run changes it.
type uptime struct {
	report booking.ReportPages // Since is zero during a break
	heard  queue.Moment        // the office's last answer
	broke  time.Time           // when the first question failed, if none has been answered yet

	sending  atomic.Bool
	reported atomic.Int64 // the Since that the office has
}

// interrupt notes that the office has not answered.
func (u *uptime) interrupt() {
	if u.report.Since = 0; u.broke.IsZero() {
		u.broke = time.Now()
	}
}

// noteService follows what the office asks of the web program, after each of its answers.
func (s *Site) noteService(ctx context.Context, told cluster.Public) {
	s.booker.reopen(told.Reopened)
	u := &s.uptime
	if u.report.Since == 0 {
		u.report = booking.ReportPages{Since: told.At, Down: u.heard}
		if u.heard == 0 && !u.broke.IsZero() {
			u.report.Down = told.At.Add(-time.Since(u.broke))
		}
	}
	u.heard = told.At
	report := u.report
	untold := told.Setup.Office.Bookable() && u.reported.Load() != int64(report.Since)
	if (untold || told.Lapsed) && u.sending.CompareAndSwap(false, true) {
		go func() {
			defer u.sending.Store(false)
			if _, err := s.cfg.Client.Do(ctx, report); err == nil || errors.Is(err, cluster.ErrLevelTooLow) {
				u.reported.Store(int64(report.Since))
			}
		}()
	}
}
