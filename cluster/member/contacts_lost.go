package member

import (
	"context"
	"slices"

	"okienko/cluster"
	"okienko/cluster/member/internal/service"
	"okienko/internal/sys/clock"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/queue"
)

// Pauses between searches for lost contacts, in checks.
const (
	lostEvery   = 5
	slowestLost = 60
)

// lostAtOnce keeps a report within the size of a command.
const lostAtOnce = 1000

// watchContacts has the log say which contacts no computer can read, so that nobody counts on them.
func (m *Member) watchContacts(ctx context.Context) {
	every := m.cfg.Rehearsal.DutyEvery
	searching := service.Backoff{First: lostEvery * every, Longest: slowestLost * every}
	for ; ctx.Err() == nil; clock.Sleep(ctx, lostEvery*every) {
		if m.holdsKeys() && m.current() && m.level() >= queue.WayBackLevel && searching.Over() {
			searching.After(m.reportContacts(ctx))
		}
	}
}

// reportContacts reports whether the fate of every key is known. A key counts as lost only once all
// other holders have answered: one that is off may have it, until it is removed from the office.
func (m *Member) reportContacts(ctx context.Context) (settled bool) {
	var report booking.ReportContacts
	var missing []booking.ID
	var keys []string
	m.machine.withState(func(s *office.State) {
		for _, b := range s.Bookings.Bookings {
			switch {
			case b.Contact.IsZero() || b.Lost == m.lacksKey(b.Contact.Key) || len(missing)+len(report.Found) == lostAtOnce:
			case b.Lost:
				report.Found = append(report.Found, b.ID)
			default:
				missing, keys = append(missing, b.ID), append(keys, b.Contact.Key)
			}
		}
	})
	settled = m.fetchKeys(ctx, keys)
	for i, id := range missing {
		if settled && m.lacksKey(keys[i]) {
			report.Lost = append(report.Lost, id)
		}
	}
	if len(report.Lost) > 0 {
		m.cfg.Log.Warn("no computer has the keys of some contacts; the manager's window lists their appointments", "contacts", len(report.Lost))
	}
	if len(report.Lost)+len(report.Found) > 0 {
		ctx, cancel := context.WithTimeout(ctx, service.SubmitFor)
		defer cancel()
		_, _ = m.submitAndApply(ctx, m.order(report)) // otherwise the next search reports it
	}
	return settled
}

// canSeal reports whether a member that could store a contact is on, as far as is known.
func (m *Member) canSeal(ctx context.Context) bool {
	if m.holdsKeys() {
		return true
	}
	told, err := m.tellHealth(ctx, service.Asker{}, nil)
	health, known := told.(cluster.Health)
	holders := m.keyHolders()
	return err != nil || !known || slices.ContainsFunc(health.Machines, func(h cluster.MachineHealth) bool {
		return h.Reachable && slices.Contains(holders, string(h.Machine))
	})
}
