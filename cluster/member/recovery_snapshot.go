package member

import (
	"io"

	"okienko/cluster"
	"okienko/cluster/member/internal/store"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/queue"
)

// A snapshot does not show from which entries it was made, so a fork inside it goes unnoticed. If a
// computer was put back from an old disk image, a snapshot may thus overwrite the last good copy of
// the office's data. The member first saves the appointments that would vanish, as it does after a
// rescue. Normally there are none, and nothing is saved.

// saveBeforeSnapshot adds the coming appointments that a leader's snapshot lacks to this member's
// replacedData. The snapshot must not be installed if that fails.
func (m *Member) saveBeforeSnapshot(body io.Reader) error {
	var hasBookings bool
	m.fsm.withState(func(s *office.State) { hasBookings = len(s.Bookings.Bookings) > 0 })
	if !hasBookings {
		return nil
	}

	index, next, err := store.DecodeSnapshot(body)
	if err != nil {
		return nil // raft fails on it too, and reports that
	}

	m.replacedMu.Lock()
	defer m.replacedMu.Unlock()

	r := *m.replaced.Load()
	now := next.Queue.Now
	var lost []booking.Returned
	var until queue.Moment
	m.fsm.withState(func(own *office.State) {
		// After booking.KeepFor, an appointment may also be missing because it was rightly erased.
		until = own.Queue.Now
		if now.Since(until) < booking.KeepFor {
			lost = next.Bookings.Lacking(own.Bookings.Returnable(now), now)
			r.addComing(r.lacking(&next.Bookings, now), lost, own, m.cfg.ID)
		}
	})
	if len(lost) == 0 {
		return nil
	}

	// This member's calendar is not saved, since it may just be outdated.
	if r.hasExpired(now) {
		r.Calendar = queue.LostCalendar{}
	}
	r.Replaced = cluster.Replaced{Backup: until, Until: until, At: now, Rescued: true}
	r.Undated = true
	r.Older = now <= until // the entries after the snapshot may bring the appointments
	r.Ticket = ""
	r.snapshotIndex = index

	m.cfg.Log.Warn("the leader's snapshot lacks appointments that this member has, so they are set aside", "appointments", len(lost))
	return replacedReporter{m}.save(r)
}
