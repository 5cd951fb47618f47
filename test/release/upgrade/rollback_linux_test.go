package upgrade

import (
	"slices"
	"testing"

	"okienko/cluster"
	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/machines"
)

// snapshotAfter is how many entries a member waits for before a snapshot, and keeps after one.
const snapshotAfter = 4096

func TestGoingBackBeforeTheLevelRises(t *testing.T) {
	s := newMixedSite(t, 3)
	s.upgradeFollower()
	s.upgradeFollower()
	away := s.leader()
	away.stop()
	had := away.newestSnapshot()
	s.load.nextDay()
	s.awaitSnapshots(s.running()...)

	s.step("an old member gets a new leader's snapshot", func() { away.install(older) })
	if away.newestSnapshot() == had {
		t.Fatal("the old member has caught up without a snapshot")
	}
	back := s.follower(newer)
	s.step("one goes back, with a snapshot and a log of the new", func() { back.install(older); s.crossChecksum() })
	s.levelStays()
	s.step("it is upgraded again", func() { back.install(newer) })
	s.levelStays()
	s.verify()
}

func TestGoingBackAfterTheLevelHasRisen(t *testing.T) {
	s := newMixedSite(t, 3)
	if s.founded == office.Level {
		t.Skipf("the old program has level %d too, so none can rise", s.founded)
	}
	window := s.openOldWindow()
	s.upgradeFollower()
	s.upgradeFollower()
	s.leader().install(newer)
	s.crossChecksum()
	s.levelStays()
	s.load.lanes[0].do(machines.ReportMachine{Machine: window, Level: office.Level})
	s.levelRises()

	back := s.follower(newer)
	s.step("the old program starts from the log", back.needsUpdate)
	s.load.nextDay()
	s.step("it is upgraded again", func() { back.install(newer); s.crossChecksum() })

	s.awaitSnapshots(back)
	s.step("the old program starts from a snapshot", back.needsUpdate)
	s.step("it is upgraded again", func() { back.install(newer); s.crossChecksum() })
	s.verify()
}

// openOldWindow makes the terminal, which the old program has registered, a machine that has run a
// window.
func (s *site) openOldWindow() machines.ID {
	s.t.Helper()
	window, id := *s.terminal, machines.ID(s.terminal.ID)
	window.loadIdentity()
	window.identity.Process = cluster.NewProcess("desk-1")
	client := cluster.Open(cluster.ClientConfig{Identity: window.identity, Members: []cluster.Member{s.leader().Member}})
	defer client.Close()
	s.until("the register has the window", func() bool {
		var entry machines.Machine
		s.load.lanes[0].read(func(o *office.State) { entry, _ = o.Machines.Machine(id) })
		return entry.RunsProgram()
	})
	return id
}

// needsUpdate starts the old program in an office that has outgrown it. It must say so, keep
// running, and not be taken for damaged at the next checksum.
func (m *machine) needsUpdate() {
	m.site.t.Helper()
	m.stop()
	m.start(older)
	m.site.until(m.name+" asks for the update", func() bool {
		b := m.beat()
		return b.Stopped != "" && !b.Current && slices.ContainsFunc(m.site.health().Machines, func(h cluster.MachineHealth) bool {
			return string(h.Machine) == m.ID && h.Trouble == feed.UpdateNeeded
		})
	})
	m.site.crossChecksum(m)
}

// awaitSnapshots waits until each of the members has written a snapshot that drops the log so far.
// The load rests while only a member's timer is awaited.
func (s *site) awaitSnapshots(members ...*machine) {
	s.t.Helper()
	began := s.leader().beat().Index
	for _, m := range members {
		for had := m.newestSnapshot(); had <= began+snapshotAfter; had = m.newestSnapshot() {
			enough := max(began, had) + snapshotAfter + comparedAfter
			s.until("the log is long enough", func() bool { return s.leader().beat().Index > enough })
			s.load.pause()
			s.until(m.name+" has written a snapshot", func() bool { return m.newestSnapshot() > had })
			s.load.resume()
		}
	}
}
