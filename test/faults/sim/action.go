package sim

import (
	"context"
	"errors"
	"slices"
	"time"

	"okienko/cluster"
	"okienko/cluster/member/voters"
	"okienko/internal/status/trial"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/queue"
)

// This file has the chores: the changes that a technician makes to the office's computers. The
// register is the office's replicated list of its computers. A member is a computer that stores the
// log (Keeps), and the mark StaysOn says that people leave it switched on. A chore may run during a
// fault, so most chores accept a refusal or a missing answer.

// Action is something that people do to an office. It is counted only when it has had its effect.
type Action string

// The actions.
const (
	ComputerAdded         Action = "a computer added"
	ComputerRemoved       Action = "a computer removed"
	RemovalRefused        Action = "a removal refused"
	ComputerReplaced      Action = "a computer replaced"
	StaysOnToggled        Action = "marked as staying on, or not"
	LoneNight             Action = "all but one switched off for a night"
	OldCopyPutBack        Action = "a night's copy of the lone voter put back"
	ClockJumped           Action = "the lone voter's clock weeks ahead"
	DateCorrected         Action = "all clocks on a wrong date for a minute"
	BookingReturned       Action = "a night's appointment brought back after a rescue"
	LoneVoterRemoved      Action = "the lone voter removed in the morning"
	BackFromRepair        Action = "the old office back from the repairer's after a restore"
	RescuedWithOldSecrets Action = "a rescue on a computer that missed the new secrets"
	Upgraded              Action = "every member upgraded"
	LevelRaised           Action = "the feature level raised"
	RestoreRefused        Action = "a restore refused beside the running office"
	CopyRunBeside         Action = "a restored copy run beside the office"
	Restored              Action = "the office restored from a backup"
	Recovered             Action = "the office recovered on a survivor"
	RecoveryKeyUsed       Action = "a manager's computer admitted with the recovery key"
)

// Actions lists every action.
func Actions() []Action {
	return []Action{
		ComputerAdded, ComputerRemoved, RemovalRefused, ComputerReplaced, StaysOnToggled, LoneNight,
		OldCopyPutBack, ClockJumped, BookingReturned, LoneVoterRemoved, BackFromRepair, RescuedWithOldSecrets,
		DateCorrected,
		Upgraded, LevelRaised, RestoreRefused, CopyRunBeside, Restored, Recovered, RecoveryKeyUsed,
	}
}

// maxMembers is the most members that a run adds by choice. It leaves room below the product's
// limit for computers that join after a disaster.
const maxMembers = voters.MaxKeep - 3

// chore is something that the technician does on an ordinary day, whatever else is going on.
type chore struct {
	what string
	do   func(*Site)
}

var chores = []chore{
	{"adding a computer", (*Site).addComputer},
	{"removing a computer", (*Site).removeComputer},
	{"replacing a computer", func(o *Site) { o.replace(o.anyOf(o.registeredMembers())) }},
	{"a restore beside the office", func(o *Site) { o.restoreBeside(o.oneIn(2)) }},
	{"marking a computer", func(o *Site) { o.toggleStaysOn(o.anyOf(o.registeredMembers())) }},
	{"an upgrade", (*Site).upgrade},
	{"a backup", (*Site).backUp},
}

// anyChore does the next chore, and checks that an office that gave tickets before it still gives
// them. The chores come in shuffled order, and none repeats until all have been done. anyChore has
// the signature of a fault, so that [Site.overlap] can take it, but reverts nothing.
func (site *Site) anyChore() (revert func()) {
	c := site.nextFromDeck(&site.chores, chores)
	site.mustKeepServing(c.what, func() { c.do(site) })
	return noop
}

// removal is like [Site.anyChore], but always removes a computer.
func (site *Site) removal() (revert func()) {
	site.mustKeepServing("removing a computer", site.removeComputer)
	return noop
}

// registeredMembers returns the members that the office's register lists, including computers that
// the simulation has discarded.
func (site *Site) registeredMembers() []machines.Machine {
	register := site.currentLedger().register()
	return slices.DeleteFunc(register.Present(), func(m machines.Machine) bool { return !m.Keeps })
}

// addComputer lets a new member join, or removes one instead if the office already has maxMembers.
// One new member in eight is never switched on.
func (site *Site) addComputer() {
	if len(site.registeredMembers()) >= maxMembers {
		site.removeComputer()
		return
	}

	c := site.newComputer(site.anyRole())
	if site.admit(c, cluster.Wanted{Keeps: true, StaysOn: !site.oneIn(4)}) != nil {
		return
	}
	site.totals.Actions[ComputerAdded]++
	if !site.oneIn(8) {
		site.install(c)
	}
}

// removeComputer removes any computer that keeps the log: one that leads, runs, is off, or is gone.
func (site *Site) removeComputer() {
	_ = site.revoke(site.anyOf(site.registeredMembers()).ID) // a refusal does no harm
}

// replace lets a new computer take the place of a member, and checks that the office then removes
// the old member by itself.
func (site *Site) replace(old machines.Machine) {
	c := site.newComputer(old.Role)
	if len(site.registeredMembers()) > maxMembers {
		return
	}
	if err := site.admit(c, cluster.Wanted{Replaces: old.ID}); err != nil {
		return
	}
	site.install(c)

	var oldEntry, newEntry machines.Machine
	timeout := site.votersSettleTime() + 2*time.Minute // the office retries a refused removal after a minute
	done := site.waitUntil(timeout, func() bool {
		register := site.currentLedger().register()
		oldEntry, _ = register.Machine(old.ID)
		newEntry, _ = register.Machine(machines.ID(c.id))
		return !oldEntry.Belongs()
	})

	switch {
	case done && (newEntry.Name != old.Name || !newEntry.Keeps):
		site.failf("the replacement is %+v, want a keeper with the name of %+v", newEntry, old)
	case done:
		site.totals.Actions[ComputerReplaced]++
	case site.isOffWithOnlyCopy(old.ID):
		_ = site.revoke(old.ID) // Management asks for this, and a refusal does no harm
	case !site.isDisturbed && !slices.ContainsFunc(site.machines, func(m *machine) bool { return m.uptime == nil }):
		// The replacement has to finish in time only if nothing disturbs the office and all are on.
		site.failf("%s still belongs to the office, %v after %s has begun to replace it", old.ID, timeout, c.name)
	}
}

// isOffWithOnlyCopy reports whether a member is off, and may have keys or files that no running member has. The office
// never removes such a member by itself, since that would erase them.
func (site *Site) isOffWithOnlyCopy(id machines.ID) bool {
	return slices.ContainsFunc(site.health().Machines, func(h cluster.MachineHealth) bool {
		return h.Machine == id && !h.Reachable && (h.OnlyKeys || h.OnlyFiles)
	})
}

// revoke removes a machine from the office as the manager would, and counts the removal or the refusal.
func (site *Site) revoke(id machines.ID) error {
	err := site.sendAsManager(machines.RevokeMachine{Machine: id})
	if err == nil {
		site.totals.Actions[ComputerRemoved]++
	} else if _, ok := errors.AsType[*queue.Refusal](err); ok {
		site.totals.Actions[RemovalRefused]++
	}
	return err
}

// toggleStaysOn marks a member as staying on, or takes that mark away.
func (site *Site) toggleStaysOn(entry machines.Machine) {
	if site.sendAsManager(machines.MarkStaysOn{Machine: entry.ID, StaysOn: !entry.StaysOn}) == nil {
		site.totals.Actions[StaysOnToggled]++
	}
}

// upgrade restarts the members in turn with the next release, and removes the computer that still has the previous one.
// The same code stands in for every release, so only the version and the office's level change.
func (site *Site) upgrade() {
	site.release++
	site.logf("upgrade to %s", site.version())
	for _, m := range site.shuffled(site.machines) {
		if m.uptime != nil {
			m.stop()
			site.sleep(site.upTo(5 * time.Second))
			m.start()
			site.sleep(site.upTo(10 * time.Second))
		}
	}

	if site.waitUntil(stepTimeout, site.isUpgraded) {
		site.totals.Actions[Upgraded]++
	}
	if site.currentLedger().register().Level < office.Level {
		site.raiseLevel()
	}
}

// raiseLevel removes the computer that has the previous release, and raises the office's feature
// level, the version of its log's rules. That ends the trial: the days after an upgrade in which
// the office keeps its old level, so that it can go back to the previous release.
func (site *Site) raiseLevel() {
	// Either command may be refused: an earlier upgrade may have removed the computer, and a restored office has no trial.
	_ = site.sendAsManager(machines.RevokeMachine{Machine: oldReleaseID})
	if !site.waitUntil(stepTimeout, func() bool { return trial.AllUpgraded(site.currentLedger().register().Machines) }) {
		return
	}
	_ = site.sendAsManager(machines.RaiseLevel{Level: office.Level})
	if site.waitUntil(stepTimeout, func() bool { return site.currentLedger().register().Level == office.Level }) {
		site.totals.Actions[LevelRaised]++
	}
}

// isUpgraded reports whether the register lists every machine with the current release.
func (site *Site) isUpgraded() bool {
	register := site.currentLedger().register()
	return !slices.ContainsFunc(site.machines, func(m *machine) bool {
		entry, _ := register.Machine(machines.ID(m.id))
		return entry.Version != site.version()
	})
}

// backUp asks any member for a backup.
func (site *Site) backUp() {
	m := site.anyMachine()
	ctx, cancel := context.WithTimeout(context.Background(), stepTimeout)
	defer cancel()

	var made cluster.BackupMade
	identity, _, err := m.loadIdentity()
	if err == nil {
		err = cluster.AskMember(ctx, identity, m.self(), cluster.AboutBackup, nil, &made)
	}
	site.logf("backup on %s: %s %s", m.name, outcome(err), made.Problem)
}
