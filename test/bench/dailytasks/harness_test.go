package dailytasks

import (
	"flag"
	"runtime"
	"strings"
	"testing"
	"time"
)

var (
	seed   = flag.Uint64("seed", 1, "the seed from which the offices are generated")
	shapes = flag.String("shapes", "even,full,uneven", "the shapes of the offices, out of even, full, uneven, pooled and scattered")
)

// chosenKinds returns each shape of the flag -shapes in both sizes.
func chosenKinds(b *testing.B) (kinds []kind) {
	for name := range strings.SplitSeq(*shapes, ",") {
		switch s := shape(name); s {
		case full: // it has a large office's appointments already
			kinds = append(kinds, kind{s, usual})
		case even, uneven, pooled, scattered:
			kinds = append(kinds, kind{s, usual}, kind{s, tenfold})
		default:
			b.Fatalf("-shapes names the unknown shape %q; -help lists the shapes", name)
		}
	}
	return kinds
}

// generated has the offices that a benchmark has needed so far.
var generated = make(map[kind]*testOffice)

// eachOffice runs a benchmark for each kind of office. The benchmark may change its office.
func eachOffice(b *testing.B, run func(*testing.B, *testOffice)) {
	for _, k := range chosenKinds(b) {
		b.Run(k.String(), func(b *testing.B) {
			if generated[k] == nil {
				generated[k] = generate(b, k, *seed)
			}
			run(b, generated[k].clone(b))
		})
	}
}

// measure is the loop of a benchmark. It also reports the task's processor time, which other work
// on the computer hardly changes. That includes garbage collection, but not child processes.
func measure(b *testing.B, task func()) {
	measureAfter(b, func() {}, task)
}

// measureAfter is like measure, but calls prepare before each run of the task, and does not count it.
func measureAfter(b *testing.B, prepare, task func()) {
	b.ReportAllocs()
	now := func() time.Duration {
		used, err := processorTime()
		if err != nil {
			b.Fatal(err)
		}
		return used
	}

	var used time.Duration
	for b.Loop() {
		b.StopTimer()
		prepare()
		runtime.GC() // the task does not pay for earlier garbage
		b.StartTimer()

		began := now()
		task()
		used += now() - began
	}
	b.ReportMetric(used.Seconds()*1000/float64(b.N), "cpu-ms/op")
}
