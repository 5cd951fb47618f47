// Package virtual runs a test in virtual time, on a fixed day and on a network in memory. The clock
// advances only while every goroutine waits, so a slow machine changes no timeout.
//
// A goroutine that waits for a mutex, a real socket or a process stops that clock. A test that needs
// one of those while time passes belongs to the system suite.
package virtual

import (
	"os"
	"os/signal"
	"sync"
	"syscall"
	"testing"
	"testing/synctest"
	"time"
)

// Today is when every test in virtual time begins: a Monday, at 10:00 in Warsaw.
var Today = time.Date(2026, time.November, 23, 9, 0, 0, 0, time.UTC)

// networks holds the Network of each running test.
var networks sync.Map

// The first signal.Notify starts a goroutine of the runtime, which must not belong to a bubble.
func init() {
	unused := make(chan os.Signal, 1)
	signal.Notify(unused, syscall.SIGALRM)
	signal.Stop(unused)
}

// Test is synctest.Test with the clock at Today and a network of its own. With OKIENKO_REAL_TIME it only calls f,
// which tries a system's own sockets and timers.
func Test(t *testing.T, f func(*testing.T)) {
	t.Helper()
	if os.Getenv("OKIENKO_REAL_TIME") != "" {
		f(t)
		return
	}
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(time.Until(Today))
		networks.Store(t, newMemory())
		t.Cleanup(func() {
			time.Sleep(time.Minute) // the bubble must end empty, and some goroutines end only by a timeout
			networks.Delete(t)
		})
		f(t)
	})
}

// NetworkOf returns a test's network: one in memory inside Test, and otherwise the real one.
func NetworkOf(t testing.TB) Network {
	if n, inside := networks.Load(t); inside {
		return n.(Network)
	}
	return tcp{}
}
