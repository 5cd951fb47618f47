// Package clock maintains the office's time, with which the leader stamps log entries. The
// computers' own clocks cannot be relied on: some have no battery, and any can be set wrongly.
//
// Each member has a [Clock], which adds a correction to its local clock. The leader reads all
// members' clocks and calls [Clock.Compare], where [Decide] chooses the clock to believe. Followers
// take the result from the leader's heartbeats with [Clock.Adopt]. DESIGN.md gives the
// reasons for the rules.
package clock

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"okienko/office/queue"
)

// clockJitter is the difference between two readings that delays alone can explain.
const clockJitter = 2 * time.Second

// minSteadyPeriod is how long a clock must run steadily, after a start or a jump, to be trusted
// without confirmation by another. The network corrects a clock that starts wrong within about ten
// seconds.
const minSteadyPeriod = 20 * time.Second

// minBehindPeriod is how long the clocks must stay behind the office's time before they set it
// back. It is longer than a router needs to start after a power cut.
const minBehindPeriod = 5 * time.Minute

// shortestNight is the least time that a clock loses if it stands still from one business day to
// the next.
const shortestNight = 4 * time.Hour

// Log is what the clock needs to know about the applied entries.
type Log struct {
	Last       queue.Moment // the time of the last entry
	IsComplete bool         // the leader has applied all entries of earlier terms

	// BusySince is zero unless people are in the day's queue. Then it is when the day opened, or
	// when a suspect clock jump to that day began.
	BusySince queue.Moment
}

// Clock estimates the office's time: the local clock, corrected to the one that is believed.
// A jump of the local clock is ignored until others confirm it or it persists.
type Clock struct {
	localNow      func() time.Time
	timeAsleep    func() time.Duration
	isUncorrected bool // use the local clock uncorrected
	started       time.Time
	readLog       atomic.Pointer[func() Log]
	ranWhileOff   atomic.Bool // the local clock advanced by shortestNight since the member last ran

	mu sync.Mutex // guards what follows

	// The office's time.
	correction     time.Duration // the office's time minus the local clock
	hasCorrection  bool          // correction was set by a comparison or by the leader
	isSure         bool          // the time is confirmed by other clocks, or was steady for long enough
	isAgreed       bool          // a second clock agreed at the last comparison
	mayGoBack      bool          // the last comparison believed a clock that is behind the log
	behindSince    time.Time     // since when Verdict.IsBehind has been true, or zero
	contestedSince time.Time     // since when Verdict.IsContested has been true, or zero
	isBacked       bool          // see IsBacked

	// The local clock.
	wasRight    bool          // it agreed with the last backed time
	wasSetBack  bool          // it has jumped back since the start
	steadySince time.Time     // when the member started or the clock last jumped
	lastReading time.Time     // its last reading
	lastReadAt  time.Time     // the monotonic time of that reading
	lastAsleep  time.Duration // the part of timeAsleep that is already accounted for
}

// New returns a Clock that reads the local clock with localNow. If isUncorrected is true, the
// office's time is always the local clock's.
func New(localNow func() time.Time, isUncorrected bool) *Clock {
	now := time.Now()
	return &Clock{
		localNow:      localNow,
		timeAsleep:    timeAsleep,
		isUncorrected: isUncorrected,
		started:       now,
		steadySince:   now,
		lastReading:   localNow().Round(0),
		lastReadAt:    now,
		lastAsleep:    timeAsleep(),
	}
}

// Now returns the office's time and whether it is reliable enough to close a day.
func (c *Clock) Now() (now time.Time, sure bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.readLocal().Add(c.correction), c.isSure || c.isUncorrected
}

// IsConfirmed reports whether at least two clocks agree on the office's time.
func (c *Clock) IsConfirmed() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.isSure && c.isAgreed || c.isUncorrected
}

// IsKnown reports whether the office's time has been set since the start, by a comparison or by a leader.
func (c *Clock) IsKnown() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.hasCorrection || c.isUncorrected
}

// IsOwn reports whether the office's time has been set, and equals the local clock's.
func (c *Clock) IsOwn() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.hasCorrection && c.correction == 0
}

// WasSetBack reports whether the local clock has been set back since the member started. That never
// happens to a clock whose only fault is that it stood still.
func (c *Clock) WasSetBack() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.readLocal()
	return c.wasSetBack
}

// Stamp returns the timestamp for the next log entry, given the timestamp of the last one. It
// returns last while the office's time is unknown. The result is earlier than last only if the
// office's time is sure and has been found to be well behind the log.
func (c *Clock) Stamp(last queue.Moment) queue.Moment {
	c.mu.Lock()
	defer c.mu.Unlock()

	now := queue.At(c.readLocal().Add(c.correction))
	isUnknown := !c.hasCorrection && !c.isUncorrected
	mayGoBack := c.isSure && c.mayGoBack || c.isUncorrected
	switch {
	case last != 0 && isUnknown:
		return last
	case mayGoBack && last.Since(now) > queue.ClockTolerance:
		return now
	}
	return max(now, last)
}

// Offset returns the office's time minus the local clock.
func (c *Clock) Offset() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.readLocal()
	return c.correction
}

// readLocal returns the local clock's time. If the clock has jumped since the last reading,
// compared with the monotonic clock, it adjusts the correction so that the office's time does not
// jump. The caller holds mu.
func (c *Clock) readLocal() time.Time {
	now := time.Now()
	clock := c.localNow().Round(0) // Round strips the monotonic reading

	// The jump is how much further the local clock has moved than the monotonic clock.
	jump := clock.Sub(c.lastReading) - now.Sub(c.lastReadAt)

	// Time that the computer spent suspended looks like a jump, but has really passed.
	if jump > clockJitter {
		if slept := c.timeAsleep() - c.lastAsleep; slept > clockJitter {
			jump -= slept
			c.lastAsleep += slept
		}
	}

	if jump.Abs() > clockJitter && !c.isUncorrected {
		c.correction -= jump
		c.steadySince = now
		c.wasSetBack = c.wasSetBack || jump < 0
	}

	c.lastReading = clock
	c.lastReadAt = now
	return clock
}

// Adopt sets the office's time to the time that the leader has sent. The argument isBacked is the
// result of [Clock.IsBacked] on the leader.
func (c *Clock) Adopt(now time.Time, isBacked bool) {
	c.mu.Lock()
	defer c.mu.Unlock()

	if !c.isUncorrected {
		c.correction = now.Sub(c.readLocal())
		c.hasCorrection = true
		c.isSure = false
		c.behindSince = time.Time{}
		c.contestedSince = time.Time{}
		c.noteBacking(isBacked)
	}
}

// WatchLog sets the function that reads the log's time. [Clock.Compare] does nothing until then.
func (c *Clock) WatchLog(read func() Log) { c.readLog.Store(&read) }

// Compare sets the office's time on the leader. It is given readings of the members' clocks,
// including the leader's own, which were all taken after measuredAt.
func (c *Clock) Compare(clocks []Reading, measuredAt time.Time) {
	readLog := c.readLog.Load()
	if readLog == nil {
		return
	}
	log := (*readLog)() // before locking, since duties read the clock while they hold the state

	c.mu.Lock()
	defer c.mu.Unlock()

	local := c.readLocal()

	// hasJumped means that the local clock has jumped since the readings were taken.
	hasJumped := c.steadySince.After(c.started) && !c.steadySince.Before(measuredAt)
	if !log.IsComplete || c.isUncorrected || hasJumped { // after a jump, any of the offsets may be wrong
		return
	}

	// Find how far the office's time has come, as an offset from the local clock. An idle office is
	// further than its last entry, so its present time counts too, if that is sure or agrees with the
	// local clock.
	reached := log.Last.Time().Sub(local)
	if c.isSure || c.hasCorrection && Agree(c.correction, 0) {
		reached = max(reached, c.correction)
	}

	hasWaited := !c.behindSince.IsZero() && time.Since(c.behindSince) >= minBehindPeriod

	// leavesQueue means that following the earliest clock would take the office out of a day in
	// which people are waiting.
	leavesQueue := log.BusySince != 0 && queue.At(local.Add(slices.MinFunc(clocks, byTime).Ahead)) < log.BusySince
	verdict := Decide(Inputs{
		Clocks:      clocks,
		Reached:     reached,
		Office:      c.correction,
		HasTime:     c.hasCorrection,
		HasWaited:   hasWaited,
		LeavesQueue: leavesQueue,
	})
	c.behindSince = trueSince(c.behindSince, verdict.IsBehind)
	c.contestedSince = trueSince(c.contestedSince, verdict.IsContested)

	switch {
	case !c.hasCorrection && time.Since(c.started) < minSteadyPeriod && verdict.IsDateInDispute:
		// Leave the time unknown for now, or a ticket could go into yesterday's queue.
		return
	case verdict.IsContested && time.Since(c.contestedSince) < minSteadyPeriod:
		// Keep the present time. The network may yet correct the believed clock.
	case verdict.IsFound:
		c.follow(verdict)
	case c.hasCorrection:
		// No clock is believed, so run on. After the wait no better time can be expected, and the
		// time counts as sure, because timers must run and the day must end.
		c.correction = max(c.correction, reached)
		c.isSure = hasWaited
	default:
		// No clock is believed and the office has no time yet, so begin at the log's time.
		c.correction = reached
	}

	if c.correction.Abs() <= clockJitter {
		c.correction = 0
	}
	c.hasCorrection = true
	c.isAgreed = verdict.IsAgreed
	c.mayGoBack = verdict.GoesBack
	c.noteBacking(verdict.IsBacked && Agree(c.correction, verdict.Believed))
}

// trueSince returns the time since which a condition has been true without a break, or zero if it
// is false now. The argument since is the previous result.
func trueSince(since time.Time, isTrue bool) time.Time {
	switch {
	case !isTrue:
		return time.Time{}
	case since.IsZero():
		return time.Now()
	}
	return since
}

// follow adopts the believed clock's time as sure if a second clock or the office's present time
// confirms it, or if the local clock has run steadily for minSteadyPeriod. Otherwise it adopts that
// time only if the office has none yet. The caller holds mu.
func (c *Clock) follow(v Verdict) {
	// Believed is an offset from the local clock, so zero means the local clock itself. The
	// office's time may have come from that same clock, and so cannot confirm it.
	matchesOffice := v.Believed != 0 && c.hasCorrection && Agree(v.Believed, c.correction)
	isSteady := time.Since(c.steadySince) >= minSteadyPeriod

	switch {
	case v.IsAgreed || matchesOffice || isSteady:
		c.correction = v.Believed
		c.isSure = true
	case !c.hasCorrection:
		c.correction = v.Believed
	default:
		// Keep the present time. It stays sure only if it is still that of the local clock.
		c.isSure = c.isSure && c.correction == 0
	}
}
