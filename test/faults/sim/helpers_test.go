package sim

import (
	"flag"
	"fmt"
	"os"
	"testing"
	"testing/synctest"
	"time"

	"okienko/office/machines"
)

var logs = flag.String("logs", "", "folder in which a failed run leaves its log; by default the system's temporary folder")

// inBubble runs one office in virtual time. Since no run can be repeated, its log is written as it goes, and is removed
// only if the run passes. So a panic leaves the log too.
func inBubble(t *testing.T, s Settings, run func(dir string, s Settings) error) {
	t.Helper()
	dir := t.TempDir()
	defer os.RemoveAll(dir) // now, not with the test: an hour of offices fills a disk
	log, err := os.CreateTemp(*logs, "okienko-sim-*.log")
	if err != nil {
		t.Fatal(err)
	}
	fmt.Fprintf(log, "*** %s with %+v\n", t.Name(), s)
	s.Log = log
	synctest.Test(t, func(*testing.T) { err = run(dir, s) })
	log.Close()
	if err == nil {
		os.Remove(log.Name())
		return
	}
	t.Errorf("%v\nThe settings, this history and the programs' logs are in %s.", err, log.Name())
	if !s.Scripted {
		t.Logf("Seed %d will not repeat this history. Write it as a script in regressions_test.go or ordinary_regressions_test.go, and commit that with the fix.", s.Seed)
	}
}

// script is a fixed case. Where a search would draw a machine, a script gets the first, which has founded the office and
// leads it.
type script struct {
	quick    bool            // "make test-all" plays it too
	roles    []machines.Role // of the members that join the first, which is a manager's computer
	oldLevel bool            // the office begins at the previous feature level
	noUsers  bool            // the only window is the probe kiosk
	play     func(*Site)
	want     []Action // each must happen once
}

var (
	twoDesks    = []machines.Role{machines.Desk, machines.Desk}
	twoManagers = []machines.Role{machines.Admin, machines.Admin}
)

// run plays the script as a subtest. Afterwards the office must give tickets, and agree with the ledger.
func (c script) run(t *testing.T, name string) {
	t.Run(name, func(t *testing.T) {
		t.Parallel()
		s := Settings{
			Scripted: true, Members: 1 + len(c.roles), Roles: c.roles, Windows: 2, Pace: 10 * time.Second,
			StartsAtOldLevel: c.oldLevel, FastVoterChanges: true,
		}
		if c.noUsers {
			s.Windows = 0
		}
		inBubble(t, s, func(dir string, s Settings) error {
			site := newSite(dir, s)
			site.untilMorning()
			defer time.AfterFunc(roundTimeout, site.panicIfStuck).Stop()
			for _, step := range []func(*Site){(*Site).foundOffice, c.prepare, c.play, c.check} {
				if site.violation() == nil {
					step(site)
				}
			}
			return site.close()
		})
	})
}

func (c script) prepare(site *Site) {
	site.mustSee("the voters have settled", func() bool {
		site.sleep(time.Second)
		return site.health().Settled && len(site.currentVoters()) >= 1+len(c.roles)/2*2
	})
	site.mustServe("the founding", 0) // a ticket that all voters have
	site.settle()
	site.mustSee("the first computer leads", site.machines[0].leads)
}

func (c script) check(site *Site) {
	site.settle()
	site.checkAppointments()
	site.mustServe("the script", 0)
	site.sleep(confirmTimeout + time.Second) // younger answers and states would go unchecked
	site.settle()
	for _, action := range c.want {
		if n := site.totals.Actions[action]; n != 1 {
			site.failf("%q happened %d times, want once", action, n)
		}
	}
}

// mustSee records a violation unless a condition comes true.
func (site *Site) mustSee(what string, condition func() bool) {
	if !site.waitUntil(settleTimeout, condition) {
		site.failf("it does not come true that %s", what)
	}
}
