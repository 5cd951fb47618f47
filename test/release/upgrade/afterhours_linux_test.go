package upgrade

import (
	"path/filepath"
	"slices"
	"sync"
	"testing"

	"okienko/office"
	"okienko/office/history"
	"okienko/office/machines"
	"okienko/office/queue"
)

func TestAfterHoursAllAtOnce(t *testing.T) {
	s := newSite(t, 5)
	s.load.closeDay()
	s.upgradeTogether(s.members...)
	s.worksNextMorning()
	s.leaderSealsDay()
}

// The leader's building, which has the majority, comes first, and the other one a day later.
func TestAfterHoursBuildingByBuilding(t *testing.T) {
	s := newMixedSite(t, 3)
	s.load.closeDay()
	s.upgradeTogether(s.leader(), s.follower(older))
	s.openMorning()
	s.levelStays()
	s.load.closeDay()
	s.upgradeTogether(slices.DeleteFunc(s.running(), func(m *machine) bool { return m.runs == newer })...)
	s.worksNextMorning()
}

// The only voter is upgraded while the others are off. They come back with the old program.
func TestAfterHoursTheComputerForTheNightFirst(t *testing.T) {
	s := newMixedSite(t, 3)
	night, others := s.members[0], s.members[1:]
	s.load.lanes[0].do(machines.SetNight{Machine: machines.ID(night.ID)})
	s.load.closeDay()
	for _, m := range others {
		m.stop()
	}
	night.install(newer)
	for _, m := range others {
		m.install(older)
	}
	s.upgradeTogether(others...)
	s.worksNextMorning()
}

// upgradeTogether stops the members at the same moment, and starts the new program on all of them.
func (s *site) upgradeTogether(members ...*machine) {
	s.t.Helper()
	var stopping sync.WaitGroup
	for _, m := range members {
		stopping.Go(m.proc.Stop)
	}
	stopping.Wait()
	for _, m := range members {
		m.stop() // checks how it ended
		m.start(newer)
	}
	for _, m := range s.running() {
		s.until(m.name+" is current", func() bool { return m.beat().Current })
	}
}

// openMorning waits until all members vote again, and works until their states have been compared.
func (s *site) openMorning() {
	s.t.Helper()
	s.until("all members vote", func() bool { return s.health().Tolerated == len(s.members)/2 })
	s.load.openDay()
	s.load.resume()
	s.step("the next morning", func() { s.crossChecksum() })
}

// clockFile returns the file that holds the offset of the new programs' clocks.
func (s *site) clockFile() string { return filepath.Join(s.Dir, "clock") }

// leaderSealsDay closes the day, and checks that the leader seals it unasked a day later. All members must
// run the new program. It is a test's last step, since the test's own clients keep the real time.
func (s *site) leaderSealsDay() {
	s.t.Helper()
	count := s.load.finish()
	s.load.lanes[0].do(queue.CloseDay{})

	var seal history.Seal
	s.load.lanes[0].read(func(o *office.State) { seal, _, _ = history.File(&o.Queue) })
	if seal.Count != count {
		s.t.Fatalf("%d tickets were served, and the day to be sealed is %+v", count, seal)
	}

	s.write(s.clockFile(), "25h")
	for _, m := range s.members {
		s.until(m.name+" has the day that the leader sealed", func() bool { return m.hasDay(seal) })
	}
	s.checkLogs()
}

func (s *site) worksNextMorning() {
	s.t.Helper()
	s.levelRises()
	s.openMorning()
	s.verify()
}
