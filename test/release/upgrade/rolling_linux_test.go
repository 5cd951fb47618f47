package upgrade

import (
	"net"
	"strings"
	"testing"

	"okienko/internal/status/trial"
	"okienko/office"
	"okienko/office/machines"
)

func TestFiveMembersAreUpgradedUnderLoad(t *testing.T) {
	s := newMixedSite(t, 5)
	s.step("upgrade the first", s.upgradeFollower)
	s.step("upgrade the second", s.upgradeFollower)
	s.mixed("3 old, 2 new", older)
	s.mixed("3 old, 2 new", newer)

	third := s.follower(older)
	s.step("the third fails to start", func() { third.failToStart(); s.crossChecksum() })
	s.step("the third starts", func() { third.install(newer) })
	s.mixed("2 old, 3 new", newer)
	s.mixed("2 old, 3 new", older)
	s.step("upgrade the fourth", s.upgradeFollower)

	s.levelStays()
	s.step("upgrade the leader", func() {
		s.leader().install(newer)
		s.levelRises()
	})
	s.step("all new", func() { s.crossChecksum() })
	s.load.nextDay()
	s.verify()
}

func (s *site) upgradeFollower() {
	s.t.Helper()
	s.follower(older).install(newer)
}

// mixed works under a leader of the given release: past a checksum, and into the next day.
func (s *site) mixed(members string, leader release) {
	s.t.Helper()
	for held := false; !held; held = s.leader().runs == leader { // a busy machine may cause an election
		if s.leader().runs != leader {
			s.step("kill leaders until one is "+leader.String(), func() { s.elect(leader) })
		}
		s.load.nextDay()
		s.step(members+", the leader is "+leader.String(), func() { s.crossChecksum() })
	}
	s.levelStays()
	for _, m := range s.members {
		if m.runs == newer {
			m.servesOldClient()
			break
		}
	}
}

// servesOldClient runs a subcommand of the old program, which follows the local member with the
// client of an old window: it loads the state, sends a command and applies the log.
func (m *machine) servesOldClient() {
	m.site.t.Helper()
	list := m.command(older, "machines")
	for _, other := range m.site.members {
		if !strings.Contains(list, other.ID) {
			m.site.t.Errorf("the old client on %s does not list %s:\n%s", m.name, other.name, list)
		}
	}
}

// failToStart installs the new program while another holds its port.
func (m *machine) failToStart() {
	m.site.t.Helper()
	m.stop()
	taken, err := net.Listen("tcp", m.Address)
	m.site.must(err)
	defer taken.Close()
	if m.spawn(m.name, newer, "run").ExitCode() == 0 {
		m.site.t.Fatalf("%s has run on a port that was taken", m.name)
	}
}

func (s *site) levelStays() {
	s.t.Helper()
	if level := s.level(); level != s.founded {
		s.t.Fatalf("the level is %d while the office may go back, want %d", level, s.founded)
	}
}

// endTrial checks that the level waits although every computer is upgraded, and then ends the trial as a manager does.
func (s *site) endTrial() {
	s.t.Helper()
	s.until("the trial begins", func() bool {
		var status trial.Status
		s.leader().ask(trial.Topic, &status)
		s.levelStays()
		return status.Ends != 0
	})
	s.load.lanes[0].do(machines.RaiseLevel{Level: office.Level})
}

// levelRises waits for today's level. After a jump of several releases it must come unasked.
func (s *site) levelRises() {
	s.t.Helper()
	if s.founded == trial.PreviousLevel {
		s.endTrial()
	}
	s.until("the level rises", func() bool { return s.level() == office.Level })
}
