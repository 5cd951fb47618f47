package member

import (
	"context"
	"encoding/json"
	"log/slog"
	"path/filepath"
	"slices"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/cluster/member/internal/service"
	"okienko/internal/sys/statefile"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/machines"
	"okienko/office/queue"
)

// replacedData is what a member remembers of a store that gave way to a restore.
type replacedData struct {
	cluster.Replaced
	Coming []booking.Returned `json:"coming,omitempty"` // its appointments

	Removed []machines.ID `json:"removed,omitempty"` // from its register
}

func replacedIn(dir string) *statefile.File[replacedData] {
	return statefile.Open[replacedData](dir, "replaced")
}

// lacking returns the appointments that are still on offer, and that a calendar lacks.
func (r replacedData) lacking(s *booking.State, now queue.Moment) []booking.Returned {
	if now.Since(r.At) >= cluster.ReplacedFor {
		return nil
	}
	return s.Lacking(r.Coming, now)
}

// noteReplaced records that a store which gave way to a restore is newer than the backup, so that the
// manager learns of it. A store that cannot be read has nothing to report.
func noteReplaced(dir string, a Aside) error {
	known, err := joining.Known(dir)
	if err != nil || known.Backup.IsZero() || checkIncarnation(dir) == nil {
		return nil
	}
	k, err := Inspect(Config{Dir: a.Where, ID: a.Member, Log: slog.New(slog.DiscardHandler)})
	if err != nil || k.At <= queue.At(known.Backup) {
		return nil
	}
	return replacedIn(dir).Change(func(r *replacedData) {
		now, calendar := queue.At(a.When), &k.State.Bookings
		r.Coming = append(r.lacking(calendar, now), calendar.Returnable(now)...) // the office may be restored twice
		for _, entry := range k.State.Machines.Machines {
			if !entry.Belongs() && !slices.Contains(r.Removed, entry.ID) {
				r.Removed = append(r.Removed, entry.ID)
			}
		}
		r.Replaced = cluster.Replaced{Backup: queue.At(known.Backup), Until: k.At, At: now, Folder: filepath.Base(a.Where)}
	})
}

// lostBookings returns the appointments that the manager can bring back from this member.
func (m *Member) lostBookings() (list []booking.Returned) {
	now := queue.At(m.officeTime())
	m.machine.withState(func(s *office.State) { list = m.replaced.lacking(&s.Bookings, now) })
	return list
}

// reportReplaced counts the appointments only against a state that has caught up.
func (m *Member) reportReplaced() cluster.Replaced {
	r := m.replaced.Replaced
	if len(m.replaced.Coming) > 0 && m.current() {
		r.Bookings = len(m.lostBookings())
	}
	return r
}

// tellReplaced answers AboutReplaced.
func (m *Member) tellReplaced(_ context.Context, from service.Asker, _ json.RawMessage) (any, error) {
	if _, err := m.permit(from, booking.ReturnBookings{}); err != nil {
		return nil, err
	}
	return m.lostBookings(), nil
}

// awaitsRestored reports whether the office waits for the computer on which it was restored. A member
// that lacks data then needs no repair, only that computer.
func (m *Member) awaitsRestored() bool {
	name, restored := m.control.awaited.Load(), m.cfg.Identity.Incarnation().Name
	return name != nil && restored != "" && *name == restored && !m.led()
}
