package results

import (
	"fmt"
	"os"
	"runtime"
)

// Reading is a sample of this process's resource usage.
type Reading struct {
	Heap        uint64 // bytes, after the garbage was collected
	Goroutines  int
	Descriptors int // 0 if the system does not report it
}

// Take runs the garbage collector and returns a Reading.
func Take() Reading {
	var m runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&m)
	open, _ := os.ReadDir("/proc/self/fd")
	return Reading{m.HeapAlloc, runtime.NumGoroutine(), len(open)}
}

// String formats the reading on one line.
func (r Reading) String() string {
	return fmt.Sprintf("%.1f MB, %d goroutines, %d descriptors", float64(r.Heap)/1e6, r.Goroutines, r.Descriptors)
}

// Least returns the minimum of each field of two readings.
func (r Reading) Least(o Reading) Reading {
	return Reading{min(r.Heap, o.Heap), min(r.Goroutines, o.Goroutines), min(r.Descriptors, o.Descriptors)}
}
