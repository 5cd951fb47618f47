package sim

import (
	"math"
	"os"
	"path/filepath"
	"time"

	"okienko/cluster"
	"okienko/cluster/member"
	"okienko/office"
	"okienko/office/queue"
	"okienko/office/wire"
	"okienko/test/kit/memnet"
)

// A member notes its commit index in the file "committed", which is never flushed. After a power
// cut, it may therefore start with yesterday's state, in which yesterday is still open. The
// simulation in this file checks that a new leader does not act on that old state and close today.

// Mornings counts business days that began with a power cut.
type Mornings struct {
	Lost   int // on which the member's file "committed" lost its writes of that day
	Zeroed int // on which that file came back as zeros, over a snapshot of the day before
	Closed int // on which the office failed: it closed the day, or lost the waiting tickets
}

// morningTickets is how many people wait when the power goes.
const morningTickets = 10

// RunMorningPowerCuts plays a number of mornings with a power cut, each after an evening on which
// the office was switched off with the day open. A day that is closed by mistake is a violation.
// Call it inside a synctest bubble.
func RunMorningPowerCuts(dir string, settings Settings, days int) (Mornings, error) {
	site := newSite(dir, settings)
	site.untilMorning()
	site.foundOffice()
	site.sleep(site.votersSettleTime())
	site.blackOut()
	site.playAfternoon()

	var count Mornings
	for day := 0; day < days && site.violation() == nil; day++ {
		zeroed := day%2 == 1
		survived := site.playMorning(zeroed)
		if !survived {
			count.Closed++
			site.failf("the day was closed on morning %d", day+1)
		}
		if zeroed {
			count.Zeroed++
		} else {
			count.Lost++
		}
	}
	return count, site.close()
}

// playMorning opens a day, issues tickets and cuts the power. Each member's file "committed" then goes back to what it
// was before that day, or is zeroed. It reports whether the day survived.
func (site *Site) playMorning(zeroed bool) (survived bool) {
	site.untilMorning()
	today := time.Now().UTC().Format(time.DateOnly)
	afterPowerCut := make(map[*machine][]byte)

	// Take no snapshot this morning, so that the newest snapshot stays yesterday's. Also undo the
	// test settings of playAfternoon.
	site.raftTimes.SnapshotAfter = math.MaxUint64
	site.rehearsal = member.Rehearsal{}
	for _, m := range site.shuffled(site.machines) {
		afterPowerCut[m] = m.readCommitFile()
		m.start()
	}
	site.probeKiosk.open()

	site.waitUntil(serveTimeout, func() (open bool) {
		site.currentLedger().withState(func(s *office.State) { open = s.Queue.Day.Open && s.Queue.Day.Date == today })
		return open
	})
	for range morningTickets {
		site.mustServe("the night", 0)
	}

	site.sleep(site.upTo(5 * time.Second))
	site.blackOut()
	for _, m := range site.machines {
		if zeroed {
			afterPowerCut[m] = make([]byte, len(m.readCommitFile()))
		}
		if err := os.WriteFile(m.commitPath(), afterPowerCut[m], 0o600); err != nil {
			site.failf("the power cut cannot be made: %w", err)
		}
	}

	site.mustStartOnEarlierDay(site.anyMachine(), today)
	site.playAfternoon()
	return site.currentLedger().isDayIntact(today)
}

// mustStartOnEarlierDay checks that the power cut has done its work: on its own, a member knows only an earlier day.
func (site *Site) mustStartOnEarlierDay(m *machine, today string) {
	m.boot()
	defer m.cutPower()
	site.sleep(100 * time.Millisecond)
	if frame, ok := m.fetchState(); ok {
		s, err := wire.ReadState(cluster.UnpackState(frame.Body))
		if err != nil || !s.Queue.Day.Open || s.Queue.Day.Date >= today {
			site.failf("%s does not start with an earlier day that is open, so this morning proves nothing (%v)", m.name, err)
		}
	}
}

// playAfternoon brings the power back, and switches the office off once each member has a snapshot of the open day.
// A new leader gets every chance to act on an old state: its first commit is slow, it needs nobody to confirm
// its clock, and it looks for duties all the time.
func (site *Site) playAfternoon() {
	site.raftTimes.SnapshotAfter = 1
	site.raftTimes.SnapshotEvery = time.Second

	// OwnTime makes the leader use its own clock without asking other members. Duties are the
	// commands that a leader sends by itself, such as closing the day.
	site.rehearsal = member.Rehearsal{OwnTime: true, DutyEvery: 30 * time.Millisecond}

	for _, m := range site.shuffled(site.machines) {
		m.boot()
	}
	slowLine := memnet.Line{Delay: 20*time.Millisecond + site.upTo(60*time.Millisecond)}
	revert := site.setLinks(slowLine, func(_, _ string) bool { return true })

	site.settle()
	revert()
	site.sleep(3 * site.raftTimes.SnapshotEvery)
	site.settle()

	site.probeKiosk.close()
	for _, m := range site.machines {
		m.stop()
	}
	site.currentLedger().forget()
}

// isDayIntact reports whether a day is open, has never been closed, and the morning's people still wait.
func (l *ledger) isDayIntact(date string) (intact bool) {
	l.withState(func(s *office.State) {
		waiting := 0
		s.Queue.Live(func(queue.Ticket) { waiting++ })
		intact = s.Queue.Day.Open && s.Queue.Day.Date == date && l.lastClosedDate != date && waiting >= morningTickets
	})
	return intact
}

// commitPath returns the one file of a store that is never flushed.
func (m *machine) commitPath() string { return filepath.Join(m.dir(), "committed") }

func (m *machine) readCommitFile() []byte {
	b, err := os.ReadFile(m.commitPath())
	if err != nil {
		m.site.failf("%s has not noted its commits: %w", m.name, err)
	}
	return b
}
