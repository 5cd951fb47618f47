package month

import (
	"context"
	"time"
)

// Speedup is the ratio of office time to real time.
const Speedup = 1000

// fastClock is a clock that runs faster.
type fastClock struct {
	from  time.Time // its reading at began
	began time.Time
}

func (h fastClock) now() time.Time { return h.from.Add(Speedup * time.Since(h.began)) }

// pass sleeps for d of office time. It returns false if ctx is done first.
func pass(ctx context.Context, d time.Duration) bool {
	t := time.NewTimer(d / Speedup)
	defer t.Stop()
	select {
	case <-ctx.Done():
		return false
	case <-t.C:
		return true
	}
}

// Clock returns a clock that starts at from and runs Speedup times as fast as real time.
func Clock(from time.Time) func() time.Time { return fastClock{from, time.Now()}.now }
