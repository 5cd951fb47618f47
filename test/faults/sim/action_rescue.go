package sim

import (
	"context"
	"errors"
	"fmt"
	"time"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/cluster/member"
	"okienko/office/machines"
	"okienko/office/queue"
)

// A rescue, also called a recovery, continues the office from one surviving member after most
// voters are lost. It begins a new incarnation, that is, a new continuous log. The simulation must
// announce each incarnation beforehand, with the data that has to survive. An unannounced
// incarnation is a violation.

// rescueTimeout is how long the manager's window waits for a recovery.
const rescueTimeout = 2 * time.Minute

// rescue does what Management does when most voters are silent: it continues the office from the
// member with the newest log.
func (site *Site) rescue() {
	err := site.withManager(func(_ context.Context, w *window) error {
		ctx, cancel := context.WithTimeout(context.Background(), rescueTimeout)
		defer cancel()

		// The window has only just opened, so wait until it has received the list of computers.
		var register machines.State
		site.waitUntil(stepTimeout, func() bool {
			register = w.lastRegister()
			return register.Founded()
		})

		members := append(cluster.MembersIn(&register), w.self())
		survivor := cluster.Newest(cluster.Survey(ctx, w.identity, members))
		site.expectRecovery(survivor.At)
		return cluster.Rescue(ctx, w.identity, &register, members, survivor.Machine, site.recoveryKey)
	})

	site.logf("recover: %s", outcome(err))
	if err != nil {
		site.failf("the office gives no ticket, and cannot be recovered: %w", err)
		return
	}
	site.totals.Actions[Recovered]++
}

// expectRecovery announces a new incarnation that must keep everything that happened in the current
// incarnation before keptUntil.
func (site *Site) expectRecovery(keptUntil queue.Moment) {
	site.noteHolders()
	site.expectIncarnation(promise{
		description: fmt.Sprintf("the recovery says that it keeps everything until %v", keptUntil.Time().UTC()),
		from:        site.currentLedger(),
		keeps:       func(p logPosition) bool { return p.at < keptUntil },
	})
}

// ensureManager admits a new manager's computer if none is running, for example because people have
// removed the last one.
func (site *Site) ensureManager() {
	restoresBefore := site.totals.Actions[Restored]
	site.discardRemoved()
	if len(site.managers()) == 0 && site.violation() == nil {
		site.useRecoveryKey()
	}

	// useRecoveryKey may have restored a backup instead. Computers that the backup does not list
	// may then have to join again.
	if site.totals.Actions[Restored] > restoresBefore {
		site.readmitStrays()
	}
}

// useRecoveryKey admits a new manager's computer with the recovery key, and agrees to a recovery if the office needs
// one. An office at an older feature level cannot do that, and is restored instead.
func (site *Site) useRecoveryKey() {
	c := site.newComputer(machines.Admin)
	admission := member.KeyAdmission{
		Folder:    c.folder(),
		Key:       site.recoveryKey,
		Name:      c.name,
		Addresses: []string{c.address()},
		Version:   site.version(),
		Network:   c.network(),
	}
	for _, m := range site.shuffled(site.machines) {
		admission.At = append(admission.At, m.address())
	}

	admitted, err := member.AdmitWithKey(context.Background(), admission)

	// Without a majority, the first attempt only reports the time of the newest surviving data.
	// Agree to the rescue, as a person would, and try again.
	if noMajority, ok := errors.AsType[*member.NoMajorityError](err); ok {
		site.logf("the recovery key on %s: %v", c.name, noMajority)
		site.expectRecovery(noMajority.Newest)
		admission.Rescue = true
		admitted, err = member.AdmitWithKey(context.Background(), admission)
	}
	site.logf("the recovery key on %s: %s", c.name, outcome(err))

	switch {
	case joining.CodeOf(err) == joining.OfficeTooOld && site.settings.StartsAtOldLevel:
		site.restore()
		return
	case err != nil:
		site.failf("no manager's computer is left, and the recovery key admits none: %w", err)
		return
	case admitted.Rescued:
		site.totals.Actions[Recovered]++
	}
	site.totals.Actions[RecoveryKeyUsed]++
	c.id = admitted.Credentials.Machine
	site.install(c)
}
