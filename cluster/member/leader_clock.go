package member

import (
	"slices"
	"sync"
	"time"

	"okienko/internal/status/feed"
	"okienko/office/queue"
)

// maxLeaderClockError is the clock error above which a machine gives up leadership.
const maxLeaderClockError = time.Minute

// minSteadyPeriod is how long a clock must run steadily, after a start or a jump, to be trusted
// without confirmation by another. The network corrects a clock that starts wrong within about ten
// seconds.
const minSteadyPeriod = 20 * time.Second

// officeClock estimates the office's time: the local clock, corrected by the majority of machines.
// A jump of the local clock is ignored until others confirm it or it persists.
type officeClock struct {
	localNow      func() time.Time
	isUncorrected bool // use the local clock uncorrected

	mu            sync.Mutex    // guards what follows
	correction    time.Duration // the office's time minus the local clock
	hasCorrection bool          // correction was set by a comparison or by the leader
	isSure        bool          // confirmed by other clocks, or steady for long enough
	isAgreed      bool          // a second clock agreed at the last comparison
	steadySince   time.Time     // when the local clock started or last jumped
	lastReading   time.Time     // last reading of the local clock
	lastReadAt    time.Time     // monotonic time of that reading
}

func newOfficeClock(localNow func() time.Time, isUncorrected bool) *officeClock {
	now := time.Now()
	return &officeClock{localNow: localNow, isUncorrected: isUncorrected, steadySince: now, lastReading: localNow().Round(0), lastReadAt: now}
}

// time returns the office's time and whether it is reliable enough to close a day.
func (c *officeClock) time() (now time.Time, sure bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.readLocal().Add(c.correction), c.isSure || c.isUncorrected
}

// isConfirmed reports whether at least two clocks agree on the office's time.
func (c *officeClock) isConfirmed() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.isSure && c.isAgreed || c.isUncorrected
}

// isKnown reports whether the office's time has been set since the start, by a comparison or by a leader.
func (c *officeClock) isKnown() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.hasCorrection || c.isUncorrected
}

// stamp returns the timestamp for the entry after one stamped last. That is last itself while the office's
// time is not known.
func (c *officeClock) stamp(last queue.Moment) queue.Moment {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := queue.At(c.readLocal().Add(c.correction))
	switch {
	case last != 0 && !c.hasCorrection && !c.isUncorrected:
		return last
	case (c.isSure || c.isUncorrected) && last.Since(now) > queue.ClockTolerance:
		return now
	}
	return max(now, last)
}

// offset returns the office's time minus the local clock.
func (c *officeClock) offset() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.readLocal()
	return c.correction
}

// readLocal reads the local clock and adjusts the offset to cancel any jump since the last reading. The
// caller holds mu.
func (c *officeClock) readLocal() time.Time {
	now, clock := time.Now(), c.localNow().Round(0)
	if jump := clock.Sub(c.lastReading) - now.Sub(c.lastReadAt); jump.Abs() > feed.MaxClockOff && !c.isUncorrected {
		c.correction -= jump
		c.steadySince = now
	}
	c.lastReading, c.lastReadAt = clock, now
	return clock
}

// adopt takes over the time that the leader has sent.
func (c *officeClock) adopt(now time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.isUncorrected {
		c.correction = now.Sub(c.readLocal())
		c.hasCorrection = true
		c.isSure = false
	}
}

// compare sets the leader's time from ahead, the offsets of all machines' clocks from its own
// (itself first), measured since measuredAt. With three or more it takes the median. With two it trusts
// the one that agrees with the office's time. A lone clock is trusted once it has run steadily for
// minSteadyPeriod.
func (c *officeClock) compare(ahead []time.Duration, measuredAt time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.readLocal(); c.isUncorrected || c.steadySince.After(measuredAt) {
		return // after a jump, any of the offsets may be wrong
	}
	agrees := func(off time.Duration) bool {
		return slices.ContainsFunc(ahead[1:], func(other time.Duration) bool { return (other - off).Abs() <= feed.MaxClockOff })
	}
	switch {
	case len(ahead) >= 3:
		c.correction, c.isSure = lowerMedian(ahead), true
	case agrees(0):
		c.correction, c.isSure = 0, true
	case c.hasCorrection && agrees(c.correction):
		c.isSure = true
	case time.Since(c.steadySince) >= minSteadyPeriod:
		c.correction, c.isSure = 0, true
	case !c.hasCorrection:
		c.correction, c.isSure = 0, false
	default:
		c.isSure = c.isSure && c.correction == 0
	}
	c.isAgreed = len(slices.DeleteFunc(slices.Clone(ahead), func(offset time.Duration) bool { return (offset - c.correction).Abs() > feed.MaxClockOff })) >= 2
	if c.correction.Abs() <= feed.MaxClockOff { // only network delay: use the local clock
		c.correction = 0
	}
	c.hasCorrection = true
}

// lowerMedian returns the lower median, which lies within the range of any majority.
func lowerMedian(list []time.Duration) time.Duration {
	sorted := slices.Sorted(slices.Values(list))
	return sorted[(len(sorted)-1)/2]
}

// handOverForClock transfers leadership to a voter whose clock is correct.
func (m *Member) handOverForClock() {
	for _, h := range m.allHealth() {
		if h.Votes && h.Reachable && !h.Leads && h.ClockOff.Abs() <= feed.MaxClockOff && m.HandOver(string(h.Machine)) == nil {
			m.cfg.Log.Warn("this machine's clock is wrong: another one takes the lead", "off", -m.clock.offset())
			return
		}
	}
}

// officeTime returns the office's time as this member knows it.
func (m *Member) officeTime() time.Time {
	now, _ := m.clock.time()
	return now
}
