package chaos

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"go.uber.org/goleak"

	"okienko/test/kit/namespace"
	"okienko/test/kit/results"
	"okienko/test/kit/suite"
)

var (
	runFor  = flag.Duration("time", 0, "how long TestChaos begins new histories; 0 runs one short history")
	seed    = flag.Uint64("seed", 0, "of a long run's faults; 0 takes the suite's")
	members = flag.Int("members", 3, "how many members the office has")
	size    = flag.Int("operations", 20000, "of one history")
	think   = flag.Duration("think", 100*time.Millisecond, "how long workers wait, at most, before each thing that they do; more spares the machine, and a history meets more faults")
	only    = flag.String("only", "", "the faults that may come, with commas between; empty: all")
	soak    = flag.Duration("soak", 12*time.Second, "how long TestSoak works")
	keep    = flag.String("keep", "", "file to which the figures are added")
	write   = flag.String("write", "", "page whose table is made anew: of chaos from all that is kept, of the soak from this run")
)

// TestMain runs everything in namespaces of its own where that is possible.
func TestMain(m *testing.M) {
	flag.Parse()
	if !namespace.Is() {
		code, err := namespace.Reexec()
		if err == nil {
			os.Exit(code)
		}
		fmt.Println("not in namespaces of its own:", err)
	} else if err := namespace.PrivateMounts(); err != nil {
		fmt.Println(err)
		os.Exit(1)
	}
	goleak.VerifyTestMain(m)
}

// programs returns the folder of the programs under test.
func programs(t *testing.T) string {
	t.Helper()
	dir := os.Getenv("OKIENKO_PROGRAMS")
	if dir == "" {
		t.Skip("OKIENKO_PROGRAMS does not name the folder of the programs; \"make test-system\" does")
	}
	return dir
}

// folder returns a test's working folder, which is kept if the test fails.
func folder(t *testing.T) string {
	t.Helper()
	dir, err := os.MkdirTemp("", "okienko-chaos-")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if t.Failed() {
			t.Log("kept for a look: ", dir)
			return
		}
		os.RemoveAll(dir)
	})
	return dir
}

// usualSteps is the number of steps, each of one to three faults, in a short history.
const usualSteps = 3

// TestChaos injects faults into an office and checks its guarantees. "make long-run NAME=chaos" runs it for a time.
func TestChaos(t *testing.T) {
	suite.System(t, "root")
	s := Settings{Programs: programs(t), Members: *members, Time: *runFor, Operations: *size, MaxPause: *think, Only: chosen(t), Log: os.Stdout}
	if !namespace.Is() {
		t.Skip("only root can make the namespaces of a network with faults")
	}
	if s.Time > 0 {
		runChaos(t, s, cmp.Or(*seed, suite.Seed()))
		return
	}
	s.Steps = usualSteps
	suite.EachSeed(t, 1, func(seed uint64) { runChaos(t, s, seed) })
}

func runChaos(t *testing.T, s Settings, seed uint64) {
	s.Dir, s.Seed = folder(t), seed
	fmt.Printf("chaos: seed %d, %d members\n", seed, s.Members)
	totals, err := Run(t.Context(), s)
	fmt.Printf("chaos: seed %d: %v\n", seed, totals)
	if *keep != "" && totals.Histories > 0 {
		if err := results.Append(*keep, totals); err != nil {
			t.Error(err)
		}
	}
	if *write != "" {
		writeTable(t)
	}
	if err != nil {
		t.Fatal(err)
	}
	if totals.Violations > 0 || totals.Diverged > 0 {
		t.Errorf("an answer fits no order of the commands, or the members differ: %v", totals)
	}
}

// chosen returns the faults selected by the flag.
func chosen(t *testing.T) []Fault {
	t.Helper()
	if *only == "" {
		return nil
	}
	var list []Fault
	for name := range strings.SplitSeq(*only, ",") {
		f := Fault(strings.TrimSpace(name))
		if !slices.Contains(weightedFaults, f) {
			t.Fatalf("%q is no fault of a step; these are: %q", f, weightedFaults)
		}
		list = append(list, f)
	}
	return list
}

// Allowed growth between the first quarter of a soak and its end. Go releases memory late.
// Descriptors are summed over all processes, because on a busy machine clients switch members, and
// raft's connections stay open: three from each of three members to each other one, with two ends.
const (
	noise      = 12 << 20
	noisePart  = 0.25
	noiseFiles = 3 * 3 * 2 * 2
)

// TestSoak checks that an office's resource use does not grow under load.
func TestSoak(t *testing.T) {
	suite.System(t, "root")
	dir := programs(t)
	if !namespace.Is() {
		t.Skip("only root can make the namespaces of a network")
	}
	s, err := RunSoak(t.Context(), Settings{Programs: dir, Dir: folder(t), Members: 3, Seed: 1, Time: *soak, MaxPause: *think, Log: os.Stdout})
	if err != nil {
		t.Fatal(err)
	}
	fmt.Printf("soak: %d clients, %.0f s, %d answers, %d commands without one\n", s.Clients, s.Seconds, s.Answered, s.Unanswered)
	before, later := 0, 0
	for name, g := range s.Grown() {
		fmt.Printf("soak: %s: memory %.1f MB, later %.1f MB; descriptors %d, later %d\n",
			name, float64(g[0].Memory)/(1<<20), float64(g[1].Memory)/(1<<20), g[0].Files, g[1].Files)
		if float64(g[1].Memory) > float64(g[0].Memory)*(1+noisePart)+noise {
			t.Errorf("%s grows: %d bytes, and later %d", name, g[0].Memory, g[1].Memory)
		}
		before, later = before+g[0].Files, later+g[1].Files
	}
	if later > before+noiseFiles {
		t.Errorf("ever more files are held open: %d, and later %d", before, later)
	}
	if s.Unanswered > s.Answered/100 { // a busy machine may stall a process
		t.Errorf("%d commands had no answer, and nothing was broken", s.Unanswered)
	}
	if *write != "" {
		if err := results.Rewrite(*write, "make long-run NAME=soak WRITE=1", s.Table()); err != nil {
			t.Error(err)
		}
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
		err = results.Rewrite(*write, "make long-run NAME=chaos WRITE=1", all.Table())
	}
	if err != nil {
		t.Error(err)
	}
}
