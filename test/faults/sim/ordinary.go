package sim

import (
	"slices"
	"time"

	"okienko/office"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/queue"
)

// ordinaryRun plays the working days of an office in which nothing is damaged, copied, restored or
// rescued. It looks for false alarms, and for promises that everyday events break.
//
// A running member costs processor time, so a day lasts only minutes. Hours pass only while
// everything is off.
type ordinaryRun struct {
	*Site
	desk       *window                  // open only while its clerk books or ends the day
	noBattery  map[*machine]bool        // their clocks stop while they are off
	timeServer map[*machine]*time.Timer // sets such a clock soon after the start
	clocksSet  time.Time                // when the last of those timers fires
	unplugged  map[*machine]bool        // on, but asleep or without a cable
	waiting    []queue.TicketIssued     // the people who must be in the queue
	booked     []booked                 // the appointments that have yet to be erased

	mayEraseLate bool // the office began at a level whose rules delay erasures until a second clock agrees
}

// RunOrdinaryDays lets an office live through a number of ordinary working days, and returns the
// first violation as its error. Call it inside a synctest bubble.
func RunOrdinaryDays(dir string, settings Settings, days int) (Totals, error) {
	return runOrdinary(dir, settings, func(l *ordinaryRun) {
		if l.oneIn(2) {
			l.removeBatteries()
		}
		l.Site.anyOf(setUps)(l)
		usual := l.Site.anyOf(evenings) // offices have habits, and some bugs need the same evening many times
		for day := 0; day < days && l.violation() == nil; day++ {
			l.playDay(l.Site.anyOf([]event{usual, usual, l.Site.anyOf(evenings)}))
		}
	})
}

// runOrdinary founds an office and calls play. In the end, the office must work with every computer
// on.
func runOrdinary(dir string, s Settings, play func(*ordinaryRun)) (Totals, error) {
	l := &ordinaryRun{
		Site:       newSite(dir, s),
		noBattery:  map[*machine]bool{},
		timeServer: map[*machine]*time.Timer{},
		unplugged:  map[*machine]bool{},
	}
	l.forbidAlarms()
	l.untilMorning()

	began := time.Now()
	for _, step := range []func(*ordinaryRun){(*ordinaryRun).begin, play, (*ordinaryRun).quietHour} {
		if l.violation() == nil {
			step(l)
		}
	}

	err := l.close()
	l.collectTotals(time.Since(began))
	return l.totals, err
}

func (l *ordinaryRun) begin() {
	l.foundOffice()
	if l.violation() != nil {
		return
	}

	// The clerk's desk has no simulated user. The run opens it whenever it needs to send a command.
	l.desk = l.newWindow(l.newComputer(machines.Desk))
	l.desk.hasNoUser = true
	l.mustAdmit(l.desk.computer, false)
	l.windows = append(l.windows, l.desk)

	l.mayEraseLate = l.currentLedger().register().Level < feature.AwayDesks
	l.quietHour()

	// Appointments can be booked only after the leader has put the rules of the plan's time zone
	// into the log.
	if !l.eventually(serveTimeout, func(s *office.State) bool { return s.Bookings.Zone.Covers(l.plan.Zone, s.Queue.Now) }) {
		l.failf("the new office takes no appointments")
	}
}

// playDay goes from one evening to the next. It books an appointment, usually empties the queue,
// and plays the evening. After one night, a weekend or a long weekend, it plays a morning and up to
// three daytime events.
func (l *ordinaryRun) playDay(evening event) {
	l.bookAppointment()
	if !l.oneIn(4) {
		l.emptyQueue()
	}
	l.play(evening)
	l.passNights(l.Site.anyOf([]int{1, 1, 3, 3, 4}))
	l.play(l.Site.anyOf(daybreaks))
	for range l.Site.anyOf([]int{1, 2, 3}) {
		l.play(l.Site.anyOf(daytime))
	}
}

// play lets an event happen, and then checks the office.
func (l *ordinaryRun) play(e event) {
	if l.violation() != nil {
		return
	}
	defer time.AfterFunc(roundTimeout, l.panicIfStuck).Stop()
	l.logf("== %s", e.name)
	e.happen(l)
	l.totals.Actions[e.name]++
	l.check()
}

// passNights waits for a later morning. The computers must be off.
func (l *ordinaryRun) passNights(count int) {
	l.probeKiosk.close()
	l.waiting = nil
	began := time.Now()
	for range count {
		l.untilMorning()
	}
	l.sleep(l.upTo(3 * time.Hour))

	l.totals.Nights += count
	l.totals.Asleep += time.Since(began)
	l.logf("it is %s", time.Now().UTC().Format(time.DateOnly))
	l.probeKiosk.open()
}

func (l *ordinaryRun) machinesThat(match func(*machine) bool) []*machine {
	return slices.DeleteFunc(slices.Clone(l.machines), func(m *machine) bool { return !match(m) })
}

func (l *ordinaryRun) isPresent(m *machine) bool { return m.uptime != nil && !l.unplugged[m] }

// present returns the machines that are on and connected.
func (l *ordinaryRun) present() []*machine { return l.machinesThat(l.isPresent) }

func (l *ordinaryRun) switchedOff() []*machine {
	return l.machinesThat(func(m *machine) bool { return m.uptime == nil })
}

// anyPresent returns a random machine that is on and connected. It prefers the leader, whose
// absence changes the most.
func (l *ordinaryRun) anyPresent() *machine {
	present := l.present()
	if i := slices.IndexFunc(present, (*machine).leads); i >= 0 && !l.oneIn(3) {
		return present[i]
	}
	return l.Site.anyOf(present)
}
