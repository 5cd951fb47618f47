package main

import (
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// timerSlack is how late the system may end a timed sleep. Go's own timers are no more precise.
const timerSlack = time.Millisecond

// relaxTimers slows down the runtime's monitor, which otherwise wakes every 70 µs while a member
// flushes, for a fifth of its processor time. It does nothing in a program that was built with cgo.
func relaxTimers() {
	_, _, _ = syscall.AllThreadsSyscall(unix.SYS_PRCTL, unix.PR_SET_TIMERSLACK, uintptr(timerSlack), 0)
}
