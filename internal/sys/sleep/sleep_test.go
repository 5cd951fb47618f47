package sleep

import (
	"context"
	"testing"
	"testing/synctest"
	"time"
)

func TestWhatEndsASleep(t *testing.T) {
	const never = time.Hour
	for name, c := range map[string]struct{ cancel, wake, want time.Duration }{
		"its time":    {never, never, time.Minute},
		"the context": {time.Second, never, time.Second},
		"a waking":    {never, time.Second, time.Second},
	} {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), c.cancel)
			defer cancel()
			wake := make(chan struct{})
			defer time.AfterFunc(c.wake, func() { close(wake) }).Stop()
			began := time.Now()
			whole := UnlessWoken(ctx, time.Minute, wake)
			if took := time.Since(began); took != c.want || whole != (c.want == time.Minute) {
				t.Errorf("ended by %s: took %v and reported %v", name, took, whole)
			}
		})
	}
}
