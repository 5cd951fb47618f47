// Package sleep waits for a time, unless a context is done first.
package sleep

import (
	"context"
	"time"
)

// For waits for d, or until ctx is done. It reports whether the whole time has passed.
func For(ctx context.Context, d time.Duration) bool { return UnlessWoken(ctx, d, nil) }

// UnlessWoken is like For, but a value from wake ends it too.
func UnlessWoken(ctx context.Context, d time.Duration, wake <-chan struct{}) bool {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
		return true
	case <-wake:
	case <-ctx.Done():
	}
	return false
}
