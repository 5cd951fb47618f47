package sim

import (
	"fmt"
	"runtime/debug"
	"slices"
	"time"

	"okienko/office/calendar"
	"okienko/office/queue"
)

// settleTimeout is the virtual time allowed for everything to be current after the last fault.
// Transport timeouts take seconds, and a member that was away long must load a snapshot.
const settleTimeout = 2 * time.Minute

// roundTimeout is longer than all the waits of a round together.
const roundTimeout = 2 * time.Hour

// Run simulates an office in dir and returns the first violation as its error. Call it inside a
// synctest bubble.
func Run(dir string, settings Settings) (Totals, error) {
	site := newSite(dir, settings)
	site.untilMorning()
	began := time.Now()
	site.foundOffice()
	if !settings.NoFaults && !site.oneIn(4) { // otherwise the faults begin while the first computer has the only vote
		site.sleep(site.votersSettleTime())
	}

	site.settle()
	for site.violation() == nil && time.Since(began) < settings.Virtual {
		if settings.OnSettled != nil {
			settings.OnSettled(time.Since(began))
		}
		site.ensureManager()
		site.playRound()
		site.settle()
		site.checkAppointments()
		if !settings.NoNights && site.afterClosing() {
			site.passNight()
		}
		site.settle()
	}

	virtual := time.Since(began)
	err := site.close()
	site.collectTotals(virtual)
	if err != nil {
		site.totals.FailedRuns = 1
	}
	return site.totals, err
}

// rounds are what people and disasters do to an office that has settled.
var rounds = []func(*Site){
	func(site *Site) { site.overlap(site.anyChore, site.anyChore, site.anyChore) },
	func(site *Site) { site.overlap(site.anyFault, site.anyChore, site.anyFault, site.anyChore) },
	func(site *Site) { site.overlap(site.anyFault, site.anyChore, site.anyChore) },
	func(site *Site) { site.overlap(site.anyOutage, site.anyChore, site.anyChore) },
	func(site *Site) { site.overlap(site.anyOutage, site.removal, site.removal) },
	func(site *Site) { site.playDisaster() },
	func(site *Site) { site.playDisaster(site.anyFault) },
	func(site *Site) { site.playDisaster(site.anyChore, site.anyFault) },
	(*Site).loneNight, (*Site).loneNight, (*Site).loneNight,
	(*Site).missedSecrets,
	(*Site).anyWrongDate,
}

// playDisaster lets a disaster strike while the given faults and chores last, and recovers from it.
func (site *Site) playDisaster(before ...func() (revert func())) {
	site.overlap(append(before, site.disaster)...)
	site.recoverFromDisaster()
}

// playRound plays the next faults or actions in an office that has settled. An office of fewer than three members
// usually gets another first.
func (site *Site) playRound() {
	defer time.AfterFunc(roundTimeout, site.panicIfStuck).Stop()
	switch {
	case site.settings.NoFaults:
		site.sleep(5 * time.Minute)
	case len(site.machines) < 3 && !site.oneIn(3):
		site.mustKeepServing("adding a computer", site.addComputer)
	case !site.settings.PeopleAlwaysAct && site.oneIn(2):
		site.overlap(slices.Repeat([]func() func(){site.anyFault}, 1+site.random.IntN(3))...)
	default:
		site.nextFromDeck(&site.rounds, rounds)(site)
	}
}

// panicIfStuck shows where every goroutine is. The bubble's clock goes on while a call hangs, so nothing else would
// end the run.
func (site *Site) panicIfStuck() {
	debug.SetTraceback("all")
	panic(fmt.Sprintf("a round has not ended after %v", roundTimeout))
}

// overlap starts faults and chores in turn, each while the earlier ones last, and reverts them in random order.
func (site *Site) overlap(actions ...func() (revert func())) {
	var reverts []func()
	for _, do := range actions {
		if site.violation() != nil {
			return
		}
		reverts = append(reverts, do())
		site.sleep(site.upTo(site.anyOf([]time.Duration{time.Second, 5 * time.Second, time.Minute})))
	}

	for _, revert := range site.shuffled(reverts) {
		revert()
		site.sleep(site.upTo(5 * time.Second))
	}
	site.isDisturbed = false
	site.logf("every fault is over")
}

// anyFault injects an outage or a disturbance. Each kind of fault is equally likely.
func (site *Site) anyFault() (revert func()) {
	if site.random.IntN(len(outages)+len(disturbances)) < len(outages) {
		return site.anyOutage()
	}
	site.isDisturbed = true
	return site.inject(site.anyOf(disturbances))
}

func (site *Site) anyOutage() (revert func()) { return site.inject(site.anyOf(outages)) }

func (site *Site) inject(chosen injector) (revert func()) {
	site.totals.Faults[chosen.fault]++
	site.logf("%s", chosen.fault)
	return chosen.inject(site)
}

// sleep sleeps for d or until a violation is found.
func (site *Site) sleep(d time.Duration) {
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-t.C:
	case <-site.found:
	}
}

// waitUntil waits for a condition, and reports whether it came true in time.
func (site *Site) waitUntil(timeout time.Duration, condition func() bool) bool {
	// Poll with jitter: in virtual time, a fixed interval could always hit the same point between
	// two beats.
	pause := func() {
		site.sleep(100*time.Millisecond + time.Duration(site.jitter.Int64N(int64(100*time.Millisecond))))
	}
	for deadline := time.Now().Add(timeout); !condition(); pause() {
		if time.Now().After(deadline) || site.violation() != nil {
			return false
		}
	}
	return true
}

// settle waits until all members and windows are current, then checks them against the ledger.
func (site *Site) settle() {
	for _, m := range site.machines {
		m.start()
	}

	isSettled := func() bool {
		site.cleanUp()
		return site.describeLaggard() == ""
	}
	settled := site.waitUntil(settleTimeout, isSettled)
	if !settled {
		settled = site.readmitIsolated() && site.waitUntil(settleTimeout, isSettled)
	}
	if !settled {
		site.failf("%s after the last fault not everything is current: %s", settleTimeout, site.describeLaggard())
		return
	}

	for _, m := range site.machines {
		m.checkState()
		if m.manager != nil {
			m.manager.checkConfirmed()
		}
	}
	for _, w := range site.standaloneWindows() {
		w.checkConfirmed()
	}
}

// describeLaggard describes a running member or window that is behind the log, or returns "".
func (site *Site) describeLaggard() string {
	for _, m := range site.machines {
		if view := m.memberView(); m.uptime != nil && !view.isCurrent(site.currentLedger()) {
			return fmt.Sprintf("%s is at %d in incarnation %d (%s), and the office at %d in incarnation %d",
				m.name, view.beat.Index, view.incarnation.number, m.status(), site.currentLedger().lastIndex(), site.currentLedger().incarnation.number)
		}
	}
	for _, w := range site.standaloneWindows() {
		if !w.isCurrent() {
			return "the window " + w.status()
		}
	}
	return ""
}

// afterClosing reports whether the closing hour has been reached in UTC.
func (site *Site) afterClosing() bool { return time.Now().UTC().Hour() >= site.settings.closingHour() }

// passNight closes the windows, usually stops the members, and restarts everything in the morning.
func (site *Site) passNight() {
	site.settle()
	for _, w := range site.standaloneWindows() {
		w.close()
	}
	site.settle()
	site.currentLedger().forget()

	switchesOff := !site.oneIn(4)
	for _, m := range site.machines {
		if switchesOff {
			m.stop()
		}
	}
	slept := time.Now()
	site.untilMorning()
	if switchesOff {
		site.totals.Asleep += time.Since(slept)
	}
	site.totals.Nights++

	for _, m := range site.shuffled(site.machines) {
		m.start()
	}
	for _, w := range site.standaloneWindows() {
		w.open()
	}
}

// untilMorning lets time pass until the doors have just opened on a business day.
func (site *Site) untilMorning() {
	now := time.Now().UTC()
	morning := time.Date(now.Year(), now.Month(), now.Day(), 5, 5, 0, 0, time.UTC)
	for !morning.After(now) || !site.opensOn(morning) {
		morning = morning.AddDate(0, 0, 1)
	}
	site.sleep(time.Until(morning))
}

// opensOn reports whether the office opens on a day. A synctest bubble begins on New Year's Day,
// when the office is closed.
func (site *Site) opensOn(day time.Time) bool {
	_, open := queue.PlannedDay(&site.plan, calendar.DateOf(day, time.UTC), time.UTC)
	return open
}
