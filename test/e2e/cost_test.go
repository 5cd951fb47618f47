package e2e

import (
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"okienko/test/lab"
)

// measured is how long a program's cost is measured.
const measured = 15 * time.Second

// cost is what a program uses, by unit.
type cost map[string]float64

// costsOf measures several processes at once.
func costsOf(b *testing.B, pids map[string]int) map[string]cost {
	read := func() map[string]lab.Cost {
		all := make(map[string]lab.Cost)
		for name, pid := range pids {
			var err error
			all[name], err = lab.CostOf(pid)
			must(b, err)
		}
		return all
	}
	before, began := read(), time.Now()
	time.Sleep(measured)
	after, seconds := read(), time.Since(began).Seconds()
	costs := make(map[string]cost)
	for name, now := range after {
		costs[name] = cost{
			"%cpu":       100 * (now.CPU - before[name].CPU).Seconds() / seconds,
			"wakes/s":    float64(now.Wakes-before[name].Wakes) / seconds,
			"MB":         float64(now.Memory) / (1 << 20),
			"private-MB": float64(now.Private) / (1 << 20),
		}
	}
	return costs
}

// watch reports the cost of one process.
func watch(b *testing.B, pid int) {
	for b.Loop() {
		for unit, value := range costsOf(b, map[string]int{"": pid})[""] {
			b.ReportMetric(value, unit)
		}
	}
	b.ReportMetric(0, "ns/op")
}

// tags are the build tags of the released programs.
const tags = "x11,hashicorpmetrics,no_animations,no_emoji,no_metadata,migrated_fynedo"

func build(t testing.TB, compiler string, args ...string) {
	t.Helper()
	if out, err := exec.CommandContext(t.Context(), compiler, args...).CombinedOutput(); err != nil {
		t.Fatalf("%s %v: %v\n%s", compiler, args, err, out)
	}
}

// bareProgram builds the bare window in a folder.
func bareProgram(t testing.TB, dir string) string {
	program := filepath.Join(dir, "bare")
	build(t, "go", "build", "-tags", tags, "-o", program, "./testdata/bare")
	return program
}
