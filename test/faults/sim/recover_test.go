package sim

import (
	"testing"
	"testing/synctest"
	"time"

	"okienko/cluster"
	"okienko/office/machines"
	"okienko/test/kit/memnet"
)

// For a second after its leader's end, the kiosk still says that the office works.
func TestTheKeyIsUsedRightAfterTheLoss(t *testing.T) {
	dir := t.TempDir()
	synctest.Test(t, func(t *testing.T) {
		site := newSite(dir, Settings{Seed: 1, Members: 1, Pace: 10 * time.Second, FastVoterChanges: true})
		site.untilMorning()
		site.foundOffice()
		if c := site.newComputer(machines.Kiosk); site.mustAdmit(c, true) {
			site.install(c)
			site.settle()
			lost := site.machines[0]
			lost.cutPower()
			lost.away = true
			site.useRecoveryKey()
			site.mustServe("the recovery key", 0)
		}
		if err := site.close(); err != nil {
			t.Error(err)
		}
	})
}

// The kiosk knows only the member that is cut off with it, so it is of no use for asking what the office says.
func TestAMemberAndAKioskThatMissedTheReplacementJoinAgain(t *testing.T) {
	dir := t.TempDir()
	synctest.Test(t, func(t *testing.T) {
		site := newSite(dir, Settings{Seed: 1, Members: 2, Pace: 10 * time.Second, FastVoterChanges: true})
		site.untilMorning()
		site.foundOffice()
		first, away := site.machines[0], site.machines[1]
		isAway := func(host string) bool { return host == away.host || host == site.probeKiosk.host }
		successor := site.newComputer(first.role)
		reconnect := site.setLinks(memnet.Line{Down: true}, func(a, b string) bool { return isAway(a) != isAway(b) })
		if site.admit(successor, cluster.Wanted{Replaces: machines.ID(first.id)}) == nil {
			site.install(successor)
		}
		if !site.waitUntil(10*time.Minute, first.removed) {
			site.failf("%s was not replaced", first.name)
		}
		site.discardRemoved()
		reconnect()
		site.settle()
		site.mustServe("joining again", 0)
		if err := site.close(); err != nil {
			t.Error(err)
		}
	})
}
