package sim

import (
	"slices"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/backup"
	"okienko/office/machines"
	"okienko/test/kit/memnet"
	"okienko/test/kit/suite"
)

// finds are histories in which a search has met a fault, of the product or of the simulation. A find that a test of
// cluster/member or the script of an action holds is not repeated here.
var finds = map[string]script{
	"the key right after the loss": {
		quick: true, roles: []machines.Role{machines.Kiosk}, noUsers: true, play: keyRightAfterTheLoss, want: []Action{RecoveryKeyUsed, Recovered},
	},
	"the key on a kiosk after new secrets": {
		roles: []machines.Role{machines.Admin, machines.Kiosk}, play: keyAfterNewSecrets, want: []Action{RescuedWithOldSecrets, Recovered},
	},
	"a restore after new secrets": {
		roles: twoManagers, noUsers: true, play: restoreAfterNewSecrets, want: []Action{RescuedWithOldSecrets, Restored},
	},
	"a member and a kiosk miss a replacement": {roles: []machines.Role{machines.Desk}, noUsers: true, play: kioskMissesAReplacement},
	"three members miss a replacement":        {noUsers: true, play: membersMissAReplacement},
	"a hand-over that gets no answer":         {roles: []machines.Role{machines.Desk}, noUsers: true, play: unansweredHandOver},
	"two managers that the backup lacks":      {noUsers: true, play: managersThatTheBackupLacks, want: []Action{Restored}},
	"back from repair and known by address":   {roles: twoManagers, noUsers: true, play: repairedAndKnownByAddress, want: []Action{BackFromRepair}},
	"back from repair and unknown":            {noUsers: true, play: repairedAndUnknown, want: []Action{Restored}},
	"a dead computer may have the only key":   {play: replacedAfterARestore, want: []Action{Restored, ComputerRemoved}},
}

func TestEachFind(t *testing.T) {
	t.Parallel()
	whole := suite.Whole()
	for name, c := range finds {
		if whole || c.quick {
			c.run(t, name)
		}
	}
}

// For a second after its leader's end, the kiosk still says that the office works.
func keyRightAfterTheLoss(site *Site) {
	site.lose(site.machines[0])
	site.useRecoveryKey()
	site.mustServe("the recovery key", 0)
	site.discard(site.machines[0])
}

func keyAfterNewSecrets(site *Site) {
	site.missedSecrets()
	site.sleep(10 * time.Second)
	for _, m := range site.managers() {
		site.discard(m)
	}
	site.sleep(20 * time.Second)
	site.useRecoveryKey()
}

// The members follow only a restore from a backup that has the new secrets, so even the oldest one in use must have them.
func restoreAfterNewSecrets(site *Site) {
	site.missedSecrets()
	site.lose(site.machines...)
	site.useOnlyBackups(site.backups()[max(0, len(site.backups())-1):])
	site.recoverFromDisaster()
}

// The kiosk knows only the member that is cut off with it, so it is of no use for asking what the office says.
func kioskMissesAReplacement(site *Site) {
	first, away := site.machines[0], site.machines[1]
	isAway := func(host string) bool { return host == away.host || host == site.probeKiosk.host }
	successor := site.newComputer(first.role)
	reconnect := site.setLinks(memnet.Line{Down: true}, func(a, b string) bool { return isAway(a) != isAway(b) })
	if site.admit(successor, cluster.Wanted{Replaces: machines.ID(first.id)}) == nil {
		site.install(successor)
	}
	site.mustSee("the first computer is replaced", first.isRemoved)
	site.discardRemoved()
	reconnect()
	site.mustJoinAgain(site.settle, away)
}

// Two of them know each other, which helps neither. The third has an empty store, and so sends no state.
func membersMissAReplacement(site *Site) {
	for range 2 {
		site.mustAddMember(site.newComputer(machines.Desk))
	}
	site.settle()
	for _, m := range site.machines[1:] {
		m.kill() // before it gets a vote
	}
	empty := site.newComputer(machines.Desk)
	site.mustAdmit(empty, true)
	lost := slices.Clone(site.machines[1:])
	site.replace(site.machines[0].registerEntry())
	site.discardRemoved()
	site.mustJoinAgain(site.settle, append(lost, site.install(empty))...)
}

// Neither follows the restored office, so neither can invite the other.
func managersThatTheBackupLacks(site *Site) {
	older := site.backups()
	for _, role := range twoManagers {
		site.mustAddMember(site.newComputer(role))
	}
	site.settle()
	site.lose(site.machines...)
	site.discard(site.machines[0])
	site.useOnlyBackups(older)
	site.mustJoinAgain(site.recoverFromDisaster, site.machines...)
}

// The restored office knows that computer's address, under the name that it had before it joined again.
func repairedAndKnownByAddress(site *Site) {
	older := site.backups()
	for _, m := range slices.Clone(site.machines) {
		site.mustSee(m.name+" is removed", func() bool { return site.revoke(machines.ID(m.id)) == nil || m.isRemoved() })
		site.discard(m)
		site.mustAddMember(m.computer)
		site.sleep(site.votersSettleTime())
		site.settle()
	}
	atNight(func(site *Site, n night) {
		site.useOnlyBackups(older)
		site.restoreDuringRepair(n)
	})(site)
}

// Only beacons would bring the two offices together, so the simulation must not expect them to report each other.
func repairedAndUnknown(site *Site) {
	older := site.backups()
	site.replace(site.machines[0].registerEntry())
	site.settle()
	site.useOnlyBackups(older)
	old := site.machines[0]
	site.restoreDuringRepair(night{loneVoter: old})
	if old.registerEntry().ID != "" {
		site.failf("the restored office knows %s", old.name)
	}
}

// A backup has no keys to contacts, so the restored office lacks one that the dead computer may have. That computer
// outlasts its replacement until the manager removes it.
func replacedAfterARestore(site *Site) {
	dead := site.machines[0]
	old := dead.registerEntry()
	site.mustSee("an appointment is booked", func() bool {
		site.sleep(time.Second)
		return site.book().id != ""
	})
	site.backUp()
	site.lose(dead)
	site.restore()
	site.discard(dead)
	site.readmitStrays()
	site.mustServe("a restore", 0)

	site.replace(old)
}

// mustJoinAgain checks that a step gives each of some machines a new ID.
func (site *Site) mustJoinAgain(step func(), lost ...*machine) {
	before := make(map[*machine]string)
	for _, m := range lost {
		before[m] = m.id
	}
	step()
	for m, id := range before {
		if m.id == id {
			site.failf("%s has not joined again", m.name)
		}
	}
}

// backups returns the usable backups, the newest first.
func (site *Site) backups() []backup.File {
	all, _ := backup.In(site.backupDir()) // a restore fails without them
	return site.usableBackups(all)
}

// useOnlyBackups keeps a restore from taking any other of the present backups.
func (site *Site) useOnlyBackups(wanted []backup.File) {
	for _, file := range site.backups() {
		if !slices.ContainsFunc(wanted, func(one backup.File) bool { return one.Path == file.Path }) {
			site.outdatedBackups = append(site.outdatedBackups, file)
		}
	}
}

// The only voter refuses entries during the hand-over, and must not take that for a hung disk.
func unansweredHandOver(site *Site) {
	voter, other := site.machines[0], site.machines[1]
	for pause := range time.Duration(4) { // the watchdog tests the disk within two seconds of an entry
		site.mustServe("the network's return", 0)
		site.settle()
		reconnect := site.setLinks(memnet.Line{Down: true}, func(from, _ string) bool { return from == voter.host })
		site.sleep(pause * time.Second / 2)
		if voter.running.Load().HandOver(other.id) == nil {
			site.failf("a member that is cut off has taken over")
		}
		site.sleep(20 * time.Second)
		reconnect()
	}
}
