package sim

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"okienko/cluster/backup"
	"okienko/office/machines"
)

// TestEachNight plays every trouble of a night once, in an office of three staff computers.
func TestEachNight(t *testing.T) {
	atNight := func(trouble func(*Site, night)) func(*Site) {
		return func(site *Site) {
			site.mustServe("the founding", 0) // a ticket that all voters have
			if n, alone := site.beginNight(); alone {
				trouble(site, n)
			}
		}
	}
	for action, round := range map[Action]func(*Site){
		OldCopyPutBack: atNight((*Site).putOldCopyBack), ClockJumped: atNight((*Site).clockJump), BookingReturned: atNight((*Site).deadInTheMorning),
		LoneVoterRemoved: atNight((*Site).removedInTheMorning), BackFromRepair: atNight((*Site).backFromRepair), RescuedWithOldSecrets: (*Site).missedSecrets,
	} {
		t.Run(string(action), func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			synctest.Test(t, func(t *testing.T) {
				site := smallSite(dir, machines.Admin, machines.Admin)
				round(site)
				site.settle()
				if err := site.close(); err != nil || site.totals.Actions[action] != 1 {
					t.Errorf("it happened %d times, want once: %v\n%s", site.totals.Actions[action], err, strings.Join(site.journal, "\n"))
				}
			})
		})
	}
}

// The restored office knows that computer's address, under the name that it had before it joined again.
func TestAComputerThatIsNewerThanTheBackupComesBackFromRepair(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	synctest.Test(t, func(t *testing.T) {
		site := smallSite(dir, machines.Admin, machines.Admin)
		site.mustServe("the founding", 0)
		site.backUp()
		older, _ := backup.In(site.backupDir()) // a restore fails without them
		for _, m := range slices.Clone(site.machines) {
			site.waitUntil(settleTimeout, func() bool { return site.revoke(machines.ID(m.id)) == nil || m.removed() })
			if site.discard(m); site.mustAdmit(m.computer, true) {
				site.install(m.computer)
			}
			site.sleep(site.votersSettleTime())
			site.settle()
		}
		if n, alone := site.beginNight(); alone {
			all, _ := backup.In(site.backupDir())
			site.outdatedBackups = all[:len(all)-len(older)]
			site.restoreDuringRepair(n)
		}
		site.settle()
		if err := site.close(); err != nil || site.totals.Actions[BackFromRepair] != 1 {
			t.Errorf("it happened %d times, want once: %v\n%s", site.totals.Actions[BackFromRepair], err, strings.Join(site.journal, "\n"))
		}
	})
}

func TestTheRecoveryKeyRescuesOnAKioskAfterAChangeOfSecrets(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	synctest.Test(t, func(t *testing.T) {
		site := smallSite(dir, machines.Admin, machines.Kiosk)
		site.missedSecrets()
		site.sleep(10 * time.Second)
		for _, m := range site.managers() {
			site.discard(m)
		}
		site.sleep(20 * time.Second)
		site.useRecoveryKey()
		if err := site.close(); err != nil || site.totals.Actions[RescuedWithOldSecrets] != 1 || site.totals.Actions[Recovered] != 1 {
			t.Errorf("the actions are %v, want a missed change and a rescue: %v", site.totals.Actions, err)
		}
	})
}

// smallSite returns a settled office of a manager's computer and further members.
func smallSite(dir string, roles ...machines.Role) *Site {
	site := newSite(dir, Settings{Seed: 1, Members: 1, Windows: 2, Pace: time.Minute, FastVoterChanges: true})
	site.untilMorning()
	site.foundOffice()
	for _, role := range roles {
		if c := site.newComputer(role); site.mustAdmit(c, true) {
			site.install(c)
		}
	}
	site.sleep(site.votersSettleTime())
	site.settle()
	return site
}
