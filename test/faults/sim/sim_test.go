package sim

import (
	"cmp"
	"flag"
	"testing"
	"time"

	"okienko/test/kit/results"
	"okienko/test/kit/suite"
)

var (
	runFor  = flag.Duration("time", 0, "how long TestSimulation begins new offices; 0 runs the usual few")
	seed    = flag.Uint64("seed", 0, "of the first office; 0 takes the suite's")
	virtual = flag.Duration("virtual", 5*time.Minute, "how long each run is by its own clock")
	members = flag.Int("members", 0, "how many members an office begins with; 0 alternates")
	calm    = flag.Bool("calm", false, "break nothing")
	busy    = flag.Bool("busy", false, "people act in every round")
	keep    = flag.String("keep", "", "file to which the figures are added")
	write   = flag.String("write", "", "page whose table is made anew: of simulations from all that is kept")
)

// usualRuns meets each size of office in settingsOf.
const usualRuns = 4

func firstSeed() uint64 { return cmp.Or(*seed, suite.Seed()) }

// TestSimulation searches with faults and people. "make long-run NAME=simulation" runs it for a time.
func TestSimulation(t *testing.T) {
	suite.Search(t)
	t.Parallel()
	var all Totals
	began := time.Now()
	for run := uint64(0); !t.Failed() && (*runFor == 0 && run < usualRuns || time.Since(began) < *runFor); run++ {
		s := settingsOf(firstSeed() + run)
		s.Virtual, s.NoFaults, s.PeopleAlwaysAct = *virtual, *calm, *busy
		all.Add(simulate(t, s))
	}
	t.Log(all)
	if *keep != "" {
		if err := results.Append(*keep, all); err != nil {
			t.Error(err)
		}
	}
	if *write != "" {
		writeTable(t)
	}
}

// TestNothingThatPeopleDoStopsTheOffice searches until each action has happened, which mostly takes about six offices.
func TestNothingThatPeopleDoStopsTheOffice(t *testing.T) {
	suite.Search(t)
	t.Parallel()
	const maxRuns = 60
	var all Totals
	for run := uint64(0); run < maxRuns && len(all.Missing()) > 0 && !t.Failed(); run++ {
		s := settingsOf(firstSeed() + run)
		s.Windows, s.Virtual, s.PeopleAlwaysAct, s.FastVoterChanges = 2, 12*time.Minute, true, true
		all.Add(simulate(t, s))
	}
	t.Log(all)
	if missing := all.Missing(); !t.Failed() && (len(missing) > 0 || all.Served == 0 || all.Tickets == 0) {
		t.Errorf("never happened: %q; %d tickets, %d checks of service", missing, all.Tickets, all.Served)
	}
}

func writeTable(t *testing.T) {
	t.Helper()
	runs, err := results.Read[Totals](*keep)
	var all Totals
	for _, one := range runs {
		all.Add(one)
	}
	if err == nil {
		err = results.Rewrite(*write, "make long-run NAME=simulation WRITE=1", all.Table())
	}
	if err != nil {
		t.Error(err)
	}
}

// settingsOf returns the office of a seed.
func settingsOf(seed uint64) Settings {
	return Settings{
		Seed: seed, Members: cmp.Or(*members, []int{3, 5, 3, 2}[seed%4]), Windows: 6, Pace: 10 * time.Second,
		StartsAtOldLevel: seed%3 == 0, FastVoterChanges: seed%5 != 0,
	}
}

// simulate searches in one office.
func simulate(t *testing.T, s Settings) (totals Totals) {
	t.Helper()
	inBubble(t, s, func(dir string, s Settings) (err error) {
		totals, err = Run(dir, s)
		return err
	})
	t.Log(totals)
	return totals
}
