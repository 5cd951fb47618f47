package sim

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"okienko/cluster"
	"okienko/office"
	"okienko/office/feature"
	"okienko/office/machines"
)

// stepTimeout is how long the technician waits for one step.
const stepTimeout = 20 * time.Second

var errNoManager = errors.New("no manager's computer is on")

// managers returns the manager's computers that are on.
func (site *Site) managers() []*machine {
	return slices.DeleteFunc(slices.Clone(site.machines), func(m *machine) bool {
		return m.manager == nil || m.uptime == nil || m.isRejected()
	})
}

// withManager opens a manager's window for one step.
func (site *Site) withManager(step func(context.Context, *window) error) error {
	managers := site.managers()
	if len(managers) == 0 {
		return errNoManager
	}
	w := site.anyOf(managers).manager
	w.open()
	if w.client == nil {
		return errNoManager
	}
	defer w.close()

	ctx, cancel := context.WithTimeout(context.Background(), stepTimeout)
	defer cancel()
	return step(ctx, w)
}

// sendAsManager sends a command from a manager's window. A refusal is returned as a *queue.Refusal.
func (site *Site) sendAsManager(command office.Command) error {
	err := site.withManager(func(ctx context.Context, w *window) error {
		answer, accepted := w.do(ctx, w.client, command)
		switch {
		case accepted:
			return nil
		case answer.Refusal != nil:
			return answer.Refusal
		}
		return cluster.ErrNoAnswer
	})
	site.logf("%s %+v: %s", command.Kind(), command, outcome(err))
	return err
}

// admit invites a computer and lets it join. Nothing is started on it.
func (site *Site) admit(c *computer, wanted cluster.Wanted) error {
	wanted.Name, wanted.Role = c.name, c.role
	if c.role == machines.Hall && site.currentLedger().register().Level >= feature.PublicPlaces {
		wanted.Place = site.anyOf([]machines.Place{machines.PublicPlace, machines.StaffRoom})
	}

	err := site.withManager(func(ctx context.Context, manager *window) error {
		invited, err := manager.client.Invite(ctx, wanted)
		if err != nil {
			return fmt.Errorf("invite at %s: %w", manager.name, err)
		}
		time.Sleep(2 * time.Second) // the walk to the other computer
		return c.join(ctx, invited.Text)
	})
	site.logf("admit %s at %s (keeps %v, stays on %v, place %q, replaces %q): %s",
		c.name, c.host, wanted.Keeps, wanted.StaysOn, wanted.Place, wanted.Replaces, outcome(err))
	return err
}

// mustAdmit admits a computer to an undisturbed office, and records a violation if that cannot be done. With keepsLog,
// the computer becomes a member that stays on.
func (site *Site) mustAdmit(c *computer, keepsLog bool) bool {
	var err error
	admitted := func() bool {
		err = site.admit(c, cluster.Wanted{Keeps: keepsLog, StaysOn: keepsLog})
		return err == nil
	}
	site.ensureManager()
	if !site.waitUntil(settleTimeout, admitted) {
		site.failf("%s cannot join: %w", c.name, err)
	}
	return err == nil
}

// mustAddMember admits a computer as a member that stays on, and switches it on.
func (site *Site) mustAddMember(newcomer *computer) {
	if site.mustAdmit(newcomer, true) {
		site.install(newcomer)
	}
}

// discard takes a machine off the site for good.
func (site *Site) discard(m *machine) {
	m.kill()
	m.isLost = true
	site.setCutOff(m.host, false)
	site.machines = slices.DeleteFunc(slices.Clone(site.machines), func(other *machine) bool { return other == m })
	if m.manager != nil {
		m.manager.checkConfirmed()
	}
}

// discardRemoved discards the machines that the office has removed.
func (site *Site) discardRemoved() {
	for _, m := range site.machines {
		if m.isRemoved() {
			site.discard(m)
		}
	}
}

// cleanUp discards the removed machines. It also lets each window join again that is out of date and knows none of the
// remaining members.
func (site *Site) cleanUp() {
	site.discardRemoved()
	for _, w := range site.standaloneWindows() {
		if !w.isCurrent() && !site.knowsMember(w.computer) {
			site.rejoin(w)
		}
	}
}

// knowsMember reports whether a computer remembers any of the site's machines.
func (site *Site) knowsMember(c *computer) bool {
	creds, _ := c.folder().Credentials() // without credentials it knows nobody
	return slices.ContainsFunc(site.machines, func(m *machine) bool { return slices.Contains(cluster.MembersOf(creds), m.self()) })
}

// rejoin lets the computer of a window join again.
func (site *Site) rejoin(w *window) {
	w.close()
	if site.mustAdmit(w.computer, false) {
		w.open()
	}
}

// outcome describes a step's result for the journal.
func outcome(err error) string {
	if err != nil {
		return err.Error()
	}
	return "done"
}
