package upgrade

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/office"
	"okienko/test/kit/lab"
)

// site is an office that the old program has founded.
type site struct {
	*lab.Lab
	t        *testing.T
	members  []*machine
	terminal *machine // keeps no log; the test's clients run on it
	load     *load
	founded  int // the feature level of the old program
}

// newMixedSite is like newSite, for a test that runs two releases side by side or goes back. Only
// the previous release supports that.
func newMixedSite(t *testing.T, members int) *site {
	if older.isBuilt() && !*isPrevious {
		t.Skip("an office that skips a release upgrades all computers at once")
	}
	return newSite(t, members)
}

// newSite founds an office, and returns when all members vote and the load runs.
func newSite(t *testing.T, members int) *site {
	if !older.isBuilt() {
		t.Skip(`it needs the programs of two releases; "make test-upgrade" builds them`)
	}
	t.Parallel()
	s := &site{t: t}
	dir, err := os.MkdirTemp("", "okienko-upgrade-")
	s.must(err)
	s.Lab, err = lab.New(dir)
	s.must(err)
	t.Cleanup(s.close)
	s.write(filepath.Join(dir, "office.yaml"), officeFile())

	first := s.newMachine("m1")
	first.command(older, "new", "-anyway", "-name", first.name)
	first.loadIdentity()
	first.start(older)
	s.members = append(s.members, first)
	s.terminal = s.newMachine("terminal")
	s.terminal.join(first, "false")
	for n := 2; n <= members; n++ {
		m := s.newMachine(fmt.Sprint("m", n))
		m.join(first, "true")
		m.start(older)
		s.members = append(s.members, m)
	}
	s.load = startLoad(s)
	s.step("all old", func() {})
	s.load.nextDay()
	s.load.pause()
	s.until("all members vote", func() bool { return s.health().Tolerated == members/2 })
	s.load.resume()
	s.founded = s.level()
	return s
}

// officeFile gives each lane a service and a desk. The opening hours are days away, so that only
// the test opens and closes days.
func officeFile() string {
	var departments, services, desks, menu string
	for _, l := range lanes {
		departments += fmt.Sprintf("  %s: {name: %s}\n", l.service, l.series)
		services += fmt.Sprintf("  %s: {department: %[1]s, name: %s, series: %[2]s, minutes: 5}\n", l.service, l.series)
		desks += fmt.Sprintf("  %d: {department: %s}\n", l.number, l.service)
		menu += fmt.Sprintf("  - %s\n", l.service)
	}
	weekday := strings.ToLower(time.Now().AddDate(0, 0, 3).Format("Mon"))
	return "revision: 1\nname: Upgrade\nstatus_address: https://queue.example.pl/t/\n" +
		"hours: {" + weekday + ": \"08:00-08:15\"}\nseries: [A, B, C]\n" +
		"departments:\n" + departments + "services:\n" + services + "halls:\n  main: {name: Hol}\n" +
		"desks:\n" + desks + "kiosks:\n  door:\nmenu:\n" + menu
}

// close ends everything. It keeps the folder of a failed test.
func (s *site) close() {
	if s.load != nil {
		s.load.close()
	}
	s.Close()
	if s.t.Failed() {
		s.t.Logf("logs and data are in %s", s.Dir)
		return
	}
	s.must(os.RemoveAll(s.Dir))
}

func (s *site) must(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

// timeout exceeds two of a member's longest intervals between snapshots.
const timeout = 9 * time.Minute

// until waits for a state. It fails at once if a member ends unasked or the load has failed.
func (s *site) until(what string, ok func() bool) {
	s.t.Helper()
	for end := time.Now().Add(timeout); !ok(); time.Sleep(300 * time.Millisecond) {
		for _, m := range s.running() {
			select {
			case <-m.proc.Ended():
				s.t.Fatalf("waiting until %s: the %s program of %s has ended:\n%s", what, m.runs, m.name, s.output(m.name))
			default:
			}
		}
		if s.t.Failed() || time.Now().After(end) {
			s.t.Fatalf("timed out waiting until %s", what)
		}
	}
}

func (s *site) output(log string) string {
	text, _ := os.ReadFile(s.Log(log)) // no file means no output
	return string(text)
}

func (s *site) running() []*machine {
	return slices.DeleteFunc(slices.Clone(s.members), func(m *machine) bool { return m.proc == nil })
}

// health returns the leader's view, or none if there is no leader.
func (s *site) health() (h cluster.Health) {
	for _, m := range s.running() {
		if m.ask(cluster.AboutHealth, &h) {
			break
		}
	}
	return h
}

// leader waits for a member that leads and is current.
func (s *site) leader() (leader *machine) {
	s.t.Helper()
	s.until("a member leads", func() bool {
		for _, leader = range s.running() {
			if b := leader.beat(); b.Current && b.Leader == leader.ID {
				return true
			}
		}
		return false
	})
	return leader
}

// follower returns a member that does not lead and runs the given release.
func (s *site) follower(r release) *machine {
	s.t.Helper()
	leader := s.leader()
	for _, m := range s.running() {
		if m != leader && m.runs == r {
			return m
		}
	}
	s.t.Fatalf("no follower runs the %s program", r)
	return nil
}

// elect kills and restarts leaders until one of the given release is elected. A clean shutdown
// would not do: two members can hand over to each other for ever.
func (s *site) elect(r release) {
	s.t.Helper()
	for m := s.leader(); m.runs != r; m = s.leader() {
		m.kill()
		s.leader()
		m.install(m.runs)
	}
}

// level returns the office's feature level after everything that was answered so far.
func (s *site) level() (level int) {
	s.t.Helper()
	s.load.lanes[0].read(func(o *office.State) { level = o.Machines.Level })
	return level
}

var harm = regexp.MustCompile(`(?m)^.*(differ|damaged|set aside|quarantin|repair|mended|panic|duty was refused).*$`)

// verify stops the load, and checks its tickets, the sealed days and the members' logs.
func (s *site) verify() {
	s.t.Helper()
	s.checkData()
	s.checkLogs()
}

func (s *site) checkData() {
	s.t.Helper()
	s.load.finish()
	for _, m := range s.members {
		for _, seal := range s.load.sealed {
			s.until(m.name+" has the day "+seal.Date, func() bool { return m.hasDay(seal) })
		}
	}
}

func (s *site) checkLogs() {
	s.t.Helper()
	for _, m := range s.members {
		for _, line := range harm.FindAllString(s.output(m.name), -1) {
			// The first release warns when another member was quicker to make the day's key.
			if !strings.Contains(line, "refusal=secret_kept") {
				s.t.Errorf("%s: %s", m.name, line)
			}
		}
	}
}
