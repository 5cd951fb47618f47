package sim

import "slices"

// Disaster is the fault after which people have to rescue the office or restore it from a backup.
const Disaster Fault = "computers lost, as it seems for good"

// disaster loses all machines, all but one, or a random number of them. It reverts nothing, so
// [Site.recoverFromDisaster] must follow it.
func (site *Site) disaster() (revert func()) {
	site.book() // no backup has this appointment yet
	n := len(site.machines)
	order := site.shuffled(site.machines)
	count := site.anyOf([]int{n, max(1, n-1), 1 + site.random.IntN(n)})
	site.lose(order[:count]...)
	return noop
}

// lose cuts the power of machines, and keeps them from being switched on.
func (site *Site) lose(lost ...*machine) {
	site.totals.Faults[Disaster]++
	site.logf("%s", Disaster)
	for _, m := range lost {
		m.cutPower()
		m.isLost = true
	}
}

// recoverFromDisaster brings the office back after a disaster, with the recovery key and a survivor or a backup. Some of
// the lost machines then turn up again, and the others are removed.
func (site *Site) recoverFromDisaster() {
	site.discardRemoved()
	lost := slices.DeleteFunc(slices.Clone(site.machines), func(m *machine) bool { return !m.isLost })
	restoresBefore := site.totals.Actions[Restored]

	// Choose the way back as people would. Without any surviving log, only a backup helps. Without
	// a manager's computer, the recovery key must admit a new one. If the survivors give no ticket,
	// they lack a majority and need a rescue. Otherwise the office has survived by itself.
	hasSurvivingLog := slices.ContainsFunc(site.machines, func(m *machine) bool { return !m.isLost && m.memberView().index > 0 })
	switch {
	case !hasSurvivingLog:
		site.restore()
	case len(site.managers()) == 0:
		site.useRecoveryKey()
	case !site.serves(serveTimeout):
		site.rescue()
	}

	// Each lost machine is gone for good or turns up again, with equal chance.
	for _, m := range lost {
		m.isLost = site.oneIn(2)
		if m.isLost {
			site.discard(m)
		} else {
			site.logf("%s turns up again", m.name)
			m.boot()
		}
	}

	// The count shows whether the office was restored, which useRecoveryKey may also have done. A
	// restored office knows only the computers in its backup, so the others may have to join again.
	if site.totals.Actions[Restored] > restoresBefore {
		site.readmitStrays()
	}
	site.settle()

	// Remove the members that are gone for good from the register.
	for _, entry := range site.registeredMembers() {
		if !slices.ContainsFunc(site.machines, func(m *machine) bool { return m.id == string(entry.ID) }) {
			_ = site.revoke(entry.ID) // a refusal does no harm
		}
	}
	site.mustServe("the way back", site.randomWait())
}
