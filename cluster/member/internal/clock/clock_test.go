package clock

import (
	"testing"
	"testing/synctest"
	"time"

	"okienko/office/queue"
)

// wallClock is a machine's clock that a test sets.
type wallClock struct{ off time.Duration }

func (w *wallClock) now() time.Time { return time.Now().Add(w.off) }

// clockAfter returns the clock of a leader that has just started, and whose log ends at last.
func clockAfter(last queue.Moment, localNow func() time.Time) *Clock {
	c := New(localNow, false)
	c.WatchLog(func() Log { return Log{Last: last, IsComplete: true} })
	return c
}

// staffClocks returns the readings of staff computers with these offsets. The first is the leader's.
func staffClocks(leader *Clock, ahead []time.Duration) []Reading {
	list := []Reading{{KeptRunning: leader.KeptRunning(), WasSetBack: leader.WasSetBack()}}
	for _, offset := range ahead[1:] {
		list = append(list, Reading{Ahead: offset})
	}
	return list
}

// isOff asserts that office time differs from real time by want.
func isOff(t *testing.T, c *Clock, want time.Duration, what string) {
	t.Helper()
	now, _ := c.Now()
	if off := time.Until(now); (off - want).Abs() > time.Millisecond {
		t.Errorf("%s: the office's time is %v off, and %v is right", what, off, want)
	}
}

func TestMostClocksDecide(t *testing.T) {
	for _, c := range []struct {
		what  string
		ahead []time.Duration // the first is the leader's own
		want  time.Duration
	}{
		{"alone", []time.Duration{0}, 0},
		{"of two, the earlier has probably stood still", []time.Duration{0, time.Hour}, time.Hour},
		{"one of the others is wrong", []time.Duration{0, time.Hour, 100 * time.Millisecond}, 0},
		{"the leader is an hour behind", []time.Duration{0, time.Hour, time.Hour + time.Second}, time.Hour},
		{"the leader is an hour ahead", []time.Duration{0, -time.Hour, -time.Hour - time.Second}, -time.Hour},
		{"the network makes a difference, too", []time.Duration{0, time.Second, time.Second}, 0},
		{"two against two", []time.Duration{0, 0, -time.Hour, -time.Hour}, 0},
		{"five, and two are wrong", []time.Duration{0, time.Hour, -time.Hour, 10 * time.Second, 11 * time.Second}, 10 * time.Second},
	} {
		synctest.Test(t, func(t *testing.T) {
			clock := clockAfter(0, time.Now)
			clock.Compare(staffClocks(clock, c.ahead), time.Now())
			isOff(t, clock, c.want, c.what)
		})
	}
}

func TestTheOffsetIsKeptUntilMostClocksAreKnown(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		clock := clockAfter(0, time.Now)
		clock.Adopt(time.Now().Add(time.Hour), true) // from the previous leader
		clock.Compare(staffClocks(clock, []time.Duration{0, time.Hour}), time.Now())
		isOff(t, clock, time.Hour, "a new leader with a wrong clock")
		compareFor(clock, minBehindPeriod+time.Second, 0, 0, 0)
		isOff(t, clock, 0, "most clocks agree with this one")
	})
}

// One clock jumps by hours, briefly or permanently, while the others are right.
func TestAClockJumpIsNotTrustedAtOnce(t *testing.T) {
	for machines := 1; machines <= 3; machines++ {
		for _, jump := range []time.Duration{3 * time.Hour, -3 * time.Hour, 40 * 24 * time.Hour} {
			synctest.Test(t, func(t *testing.T) {
				var wall wallClock
				clock := clockAfter(0, wall.now)
				look := func() {
					asked := time.Now()
					time.Sleep(time.Second)
					ahead := make([]time.Duration, machines)
					for i := range ahead[1:] {
						ahead[i+1] = -wall.off
					}
					clock.Compare(staffClocks(clock, ahead), asked)
				}
				for range 25 {
					look()
				}
				if _, sure := clock.Now(); !sure {
					t.Error("a clock that went evenly since the start is doubted, want it trusted")
				}
				wall.off = jump
				isOff(t, clock, 0, "after the leap")
				look()
				look()
				isOff(t, clock, 0, "two seconds later")
				if _, sure := clock.Now(); sure != (machines > 1) {
					t.Errorf("%d machines, sure: %v", machines, sure)
				}
				wall.off = 0
				isOff(t, clock, 0, "right again")
				look()
				wall.off = jump
				for range 25 {
					look()
				}
				want := time.Duration(0)
				if machines == 1 {
					want = jump // no other clock contradicts it
				}
				isOff(t, clock, want, "it has lasted")
			})
		}
	}
}

// A wrong clock has left the log's time in the future.
func TestTheLogGoesBackOnlyToAConfirmedTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		last := queue.At(time.Now().Add(2 * time.Hour))
		clock := clockAfter(last, time.Now)
		if clock.Stamp(last) != last {
			t.Error("the stamp moved before any clock was compared, want the last one")
		}
		clock.Compare(staffClocks(clock, []time.Duration{0}), time.Now())
		if clock.Stamp(last) != last {
			t.Error("a clock that has just started is believed")
		}
		time.Sleep(minBehindPeriod)
		clock.Compare(staffClocks(clock, []time.Duration{0}), time.Now())
		if got, now := clock.Stamp(last), queue.At(time.Now()); got != now {
			t.Errorf("the log goes on %v ahead", got.Since(now))
		}
		if got := clock.Stamp(queue.At(time.Now().Add(time.Second))); got <= queue.At(time.Now()) {
			t.Error("the stamp is not after the present, so the log's time would go back")
		}
	})
}

// The network sets the leader's clock during a probe that takes less than one tick of the monotonic clock.
func TestOffsetsMeasuredAcrossAJumpAreIgnored(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		wall := wallClock{lastEvening}
		clock := clockAfter(0, wall.now)
		compareFor(clock, time.Second, lastEvening, 0, 0)
		asked := time.Now()
		wall.off = 0
		clock.Compare(staffClocks(clock, []time.Duration{0, -lastEvening / 2, -lastEvening / 2}), asked)
		isOff(t, clock, 0, "half of the jump looks like the others' lead")
	})
}
