package sim

import (
	"errors"
	"os"
	"slices"
	"time"

	"okienko/cluster"
	"okienko/office/feature"
	"okienko/office/machines"
)

// An office can name one computer for the night. When all other members are shut down, that
// computer, the lone voter, keeps serving. It then holds entries that no other member has, which
// the scenarios in this file put at risk.

// night is a time in which only one member is on.
type night struct {
	loneVoter *machine // the one that stays on
	others    []*machine
}

// nights are the things that can happen while one computer votes alone. Each ends with the office running again.
var nights = []func(*Site, night){
	(*Site).quietNight,
	(*Site).putOldCopyBack,
	(*Site).clockJump,
	(*Site).deadInTheMorning,
	(*Site).removedInTheMorning,
	(*Site).backFromRepair,
}

// loneNight shuts down every machine but one. If that machine then serves alone, it plays the next
// of the scenarios in nights.
func (site *Site) loneNight() {
	n, alone := site.beginNight()
	if alone {
		site.nextFromDeck(&site.nights, nights)(site, n)
	} else {
		site.quietNight(n)
	}
}

// beginNight picks the machine that stays on, and shuts the others down. It first names that
// machine for the night if it is suitable (SuitsNights): a member that is marked as staying on and
// does not stand in public. alone reports whether the machine was named, and now serves while the
// others are off.
func (site *Site) beginNight() (n night, alone bool) {
	all := site.shuffled(site.machines)

	// Three times in four, prefer a suitable machine. Otherwise the night may also test that an
	// untrusted machine, such as a kiosk, never votes alone.
	if i := slices.IndexFunc(all, func(m *machine) bool { return m.registerEntry().SuitsNights() }); i > 0 && !site.oneIn(4) {
		all[0], all[i] = all[i], all[0]
	}
	n = night{loneVoter: all[0], others: all[1:]}

	site.sleep(site.voters.Healthy + 5*time.Second) // votes go only to a member that has run for so long
	if n.loneVoter.registerEntry().SuitsNights() && site.currentLedger().register().Level >= feature.NightComputer {
		alone = site.sendAsManager(machines.SetNight{Machine: machines.ID(n.loneVoter.id)}) == nil
	}

	hadSeveralVoters := len(site.currentVoters()) > 1
	site.logf("a night for %s, which is named: %v", n.loneVoter.name, alone)
	for _, m := range n.others {
		m.stop()
		site.sleep(site.upTo(site.anyOf([]time.Duration{time.Second, 30 * time.Second})))
	}

	switch {
	case alone:
		site.mustServe("switching off all but "+n.loneVoter.name, 0)
	case hadSeveralVoters && !n.loneVoter.registerEntry().Trusted() && site.serves(5*time.Second):
		site.failf("%s stands in public, and votes alone", n.loneVoter.name)
	}
	return n, alone && len(n.others) > 0 && site.violation() == nil
}

// quietNight only waits, for longer than the leader lets a silent voter keep its vote.
func (site *Site) quietNight(n night) {
	site.sleep(site.voters.Silent + site.voters.Settle)
	site.endNight(n)
	site.totals.Actions[LoneNight]++
}

// endNight switches the others on. The votes must come back, even to a computer whose clock is wrong.
func (site *Site) endNight(n night) {
	slowClock := site.anyOf(site.machines).clock
	slowClock.step(-5 * time.Second)
	defer slowClock.reset()
	for _, m := range site.shuffled(n.others) {
		m.start()
		site.sleep(site.upTo(30 * time.Second))
	}
	site.mustServe("a night in which only "+n.loneVoter.name+" was on", 0)

	alwaysOn := slices.DeleteFunc(slices.Clone(site.machines), func(m *machine) bool { return !m.registerEntry().StaysOn || !m.registerEntry().Belongs() })
	timeout := site.votersSettleTime() + site.voters.Silent + time.Minute
	hasThreeVoters := func() bool { return len(site.currentVoters()) >= 3 }
	if len(alwaysOn) >= 3 && !site.waitUntil(timeout, hasThreeVoters) {
		site.failf("%d computers stay on, and only %v vote after the night", len(alwaysOn), site.currentVoters())
	}
}

// putOldCopyBack copies the lone voter's data at night, puts the copy back on the next day, and starts that machine
// while it is still cut off from the network. The ledger notices if any member gives up an entry.
func (site *Site) putOldCopyBack(n night) {
	m := n.loneVoter
	copyDir := m.dir() + "-copy"
	m.kill()
	err := os.CopyFS(copyDir, os.DirFS(m.dir()))
	m.boot()
	site.endNight(n)
	site.settle()

	if len(site.currentVoters()) < 3 { // no other member could lead without a rescue
		_ = os.RemoveAll(copyDir) // the site's folder goes at the end anyway
		return
	}

	m.cutPower()
	err = errors.Join(err, os.RemoveAll(m.dir()), os.Rename(copyDir, m.dir()))
	if err != nil {
		site.failf("the copy cannot be put back: %w", err)
	}

	// Forget the old watcher's position. The member's log has really gone back, and the next
	// watcher would otherwise continue after entries that the copy lacks.
	m.watcher.Store(nil)

	site.logf("%s is put back", m.name)
	m.start()
	site.sleep(site.upTo(time.Minute))
	m.boot()
	site.mustServe("putting a copy back", site.votersSettleTime())
	site.totals.Actions[OldCopyPutBack]++
}

// clockJump sets the lone voter's clock days ahead for a while. No appointment may be lost.
func (site *Site) clockJump(n night) {
	appointment := site.book()
	jump := time.Duration(site.anyOf([]int{40, 14, 9})) * 24 * time.Hour
	site.logf("the clock of %s is %v ahead", n.loneVoter.name, jump)

	for _, w := range site.windows {
		w.close() // nobody comes at night
	}
	n.loneVoter.clock.step(jump)
	site.sleep(30*time.Second + site.upTo(time.Minute))
	n.loneVoter.clock.reset()
	site.sleep(time.Minute)

	for _, w := range site.windows {
		w.open()
	}

	// Make the probe kiosk reconnect. Unlike the other windows it has stayed open, so it still
	// remembers what it saw before the jump.
	site.lan.Reset(func(a, b string) bool { return a == site.probeKiosk.host || b == site.probeKiosk.host })
	site.mustServe("a wrong clock, to a kiosk that remembers the day from before it", 0)
	site.endNight(n)
	if site.mustFindBooking(appointment, "a wrong clock") {
		site.totals.Actions[ClockJumped]++
	}
}

// deadInTheMorning rescues the office without the lone voter, which then comes back with its data.
// The rescue continues from another member's log, which lacks the appointment of that night. The
// lone voter must then set its data aside and return the appointment by itself.
func (site *Site) deadInTheMorning(n night) {
	appointment := site.book()
	n.loneVoter.cutPower()
	n.loneVoter.isLost = true
	for _, m := range n.others {
		m.start()
	}
	site.serves(serveTimeout) // only gives the others time to start; they need not serve

	if len(site.managers()) == 0 {
		site.useRecoveryKey()
	} else {
		site.rescue()
	}

	n.loneVoter.isLost = false
	n.loneVoter.boot()
	site.settle()

	if site.mustFindBooking(appointment, "a rescue") {
		site.totals.Actions[BookingReturned]++
	}
}

// removedInTheMorning removes the lone voter as soon as the office allows. The telephone number of an appointment made
// that night must not be lost with it.
func (site *Site) removedInTheMorning(n night) {
	appointment := site.book()
	for _, m := range n.others {
		m.start()
	}

	removed := site.waitUntil(site.votersSettleTime()+settleTimeout, func() bool {
		site.sleep(time.Second)
		// A window that removes its own computer may get no answer.
		return site.revoke(machines.ID(n.loneVoter.id)) == nil || !n.loneVoter.registerEntry().Belongs()
	})
	if removed {
		site.discard(n.loneVoter)
	}

	site.ensureManager()
	site.settle()
	if site.mustFindBooking(appointment, "a removal") && removed {
		site.totals.Actions[LoneVoterRemoved]++
	}
}

// health returns the leader's view of the members, or the zero value if no leader answers.
func (site *Site) health() cluster.Health { return site.probeKiosk.health() }

func (site *Site) currentVoters() (ids []machines.ID) {
	for _, h := range site.health().Machines {
		if h.Votes {
			ids = append(ids, h.Machine)
		}
	}
	return ids
}
