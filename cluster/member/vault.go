package member

import (
	"context"
	"slices"

	"okienko/cluster/member/internal/service"
	"okienko/cluster/vault"
	"okienko/internal/sys/clock"
	"okienko/office"
	"okienko/office/queue"
)

// holdsKeys reports whether this member may have keys of contact data.
func (m *Member) holdsKeys() bool { return m.trusted() }

// slowestFetch is the longest pause between searches for keys that nobody had, in checks.
const slowestFetch = 300

// keepVault makes the vault follow the state: it destroys spent keys and fetches missing ones.
func (m *Member) keepVault(ctx context.Context) {
	every := m.cfg.Rehearsal.DutyEvery
	fetching := service.Backoff{First: every, Longest: slowestFetch * every}
	destroying := fetching
	for ; m.holdsKeys() && ctx.Err() == nil; clock.Sleep(ctx, every) {
		if !m.current() {
			continue
		}
		m.contacts.forget(m.officeTime())
		review := m.reviewVault()
		if len(review.Spent) > 0 && destroying.Over() {
			destroying.After(m.destroyKeys(ctx, review.Spent))
		}
		if len(review.Missing) > 0 && fetching.Over() {
			m.fetchKeys(ctx, review.Missing)
			fetching.After(len(m.reviewVault().Missing) < len(review.Missing))
		}
	}
}

func (m *Member) reviewVault() vault.Review {
	var needed []string
	now := m.officeTime()
	m.machine.withState(func(s *office.State) {
		needed = s.Bookings.Keys()
		for _, r := range m.replaced.lacking(&s.Bookings, queue.At(now)) { // the manager may bring them back
			if !r.Contact.IsZero() {
				needed = append(needed, r.Contact.Key)
			}
		}
	})
	return m.vault.Review(needed, now)
}

// destroyKeys destroys those keys that are still spent once this member has applied a command sent
// after it found them so. Being current is not enough: a follower may be a heartbeat behind.
func (m *Member) destroyKeys(ctx context.Context, spent []string) (done bool) {
	ctx, cancel := context.WithTimeout(ctx, service.SubmitFor)
	defer cancel()
	if _, err := m.submitAndApply(ctx, m.order(queue.PassTime{})); err != nil {
		return false
	}
	slices.Sort(spent)
	err := m.vault.Destroy(slices.DeleteFunc(m.reviewVault().Spent, func(name string) bool {
		_, found := slices.BinarySearch(spent, name)
		return !found
	}))
	if err != nil {
		m.cfg.Log.Error("contact data stays readable until its key can be removed; check the folder's permissions", "error", err)
	}
	return err == nil
}

// eraseVault destroys all keys, when the machine has been removed from the office.
func (m *Member) eraseVault() {
	if err := vault.Erase(m.cfg.Dir); err != nil {
		m.cfg.Log.Error("keys of contact data are left; delete the folder "+vault.Folder, "error", err)
	}
}
