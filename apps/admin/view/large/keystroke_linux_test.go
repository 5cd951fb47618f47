package large_test

import (
	"syscall"
	"testing"
	"time"
)

// BenchmarkLetter measures a keystroke in the manager's window with 520 services and 300 people,
// and compares it with 26 and 15. It reports CPU time, which does not depend on load, both for
// updating the view and for rendering the whole window in software.
func BenchmarkLetter(b *testing.B) {
	for _, at := range pagesToTypeAt {
		b.Run(at.name, func(b *testing.B) {
			few, many := newTypist(b, large(b, 1), at.way...), newTypist(b, large(b, 20), at.way...)
			few.key() // warm up
			many.key()
			var inSmall, inLarge, drawing time.Duration
			for b.Loop() {
				inSmall += cpuTimeOf(few.key)
				inLarge += cpuTimeOf(many.key)
				drawing += cpuTimeOf(func() { many.w.Canvas.Capture() })
			}
			each := func(d time.Duration) float64 { return float64(d.Microseconds()) / 1000 / float64(b.N) }
			b.ReportMetric(each(inLarge), "ms")
			b.ReportMetric(each(drawing), "ms-drawing")
			b.ReportMetric(float64(inLarge+drawing)/float64(inSmall+drawing), "times-small")
		})
	}
}

// cpuTimeOf returns the CPU time that on takes.
func cpuTimeOf(on func()) time.Duration {
	begun := cpuTime()
	on()
	return cpuTime() - begun
}

func cpuTime() time.Duration {
	var used syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &used) // cannot fail for RUSAGE_SELF
	return time.Duration(used.Utime.Nano() + used.Stime.Nano())
}
