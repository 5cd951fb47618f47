package typing

import (
	"flag"
	"maps"
	"runtime"
	"slices"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

// processorTime returns how long this thread has worked on do, however busy the machine is.
func processorTime(t *testing.T, do func()) time.Duration {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	now := func() time.Duration {
		var used unix.Timespec
		if err := unix.ClockGettime(unix.CLOCK_THREAD_CPUTIME_ID, &used); err != nil {
			t.Fatal(err)
		}
		return time.Duration(used.Nano())
	}
	start := now()
	do()
	return now() - start
}

// FuzzTypedText looks for panics, and while fuzzing also for slow texts. Add a slow one to findings.
func FuzzTypedText(f *testing.F) {
	const maxTime = 2 * time.Second // code that is built for fuzzing is several times slower
	isFuzzing := flag.Lookup("test.fuzz").Value.String() != ""
	names := slices.Sorted(maps.Keys(readers))
	for _, found := range findings {
		f.Add(uint8(slices.Index(names, found.reader)), found.head, found.middle, found.tail, uint16(400))
	}
	for i := range names {
		f.Add(uint8(i), "Data\tNazwa\n", "16.04 12:00 i 16:00\t\"Koncert\"; 5,20 zł\n", "a@b.pl", uint16(100))
		f.Add(uint8(i), "wtorki od 4 I 27", " (piątek)", " do końca marca, pn-pt 8-15, w piątki do 2 pm", uint16(10))
	}
	f.Fuzz(func(t *testing.T, reader uint8, head, middle, tail string, bytes uint16) {
		name := names[int(reader)%len(names)]
		text := pattern{head, middle, tail}.text(int(bytes))
		text = text[:min(len(text), maxBytes)]
		took := processorTime(t, func() { readers[name](text) })
		if isFuzzing && took > maxTime {
			t.Errorf("%s of %d bytes: took %v, want at most %v", name, len(text), took, maxTime)
		}
	})
}
