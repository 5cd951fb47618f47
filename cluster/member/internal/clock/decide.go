package clock

import (
	"cmp"
	"slices"
	"time"

	"okienko/internal/status/feed"
	"okienko/office/queue"
)

// This file chooses the clock that the office believes. All times in it are offsets from the
// leader's local clock. A clock is "on time" if it is not behind the log. A staff computer's clock
// is trusted more than a public computer's, because people look at it and it has a battery.

// Reading is what the leader knows of one member's clock.
type Reading struct {
	Ahead       time.Duration // how far the clock is ahead of the leader's
	IsPublic    bool          // the computer is a kiosk, or stands in a public place
	KeptRunning bool          // see Clock.KeptRunning
	WasSetBack  bool          // see Clock.WasSetBack
}

// Inputs is everything that [Decide] takes into account. Times are offsets from the leader's clock.
type Inputs struct {
	Clocks      []Reading     // includes at least the leader's own
	Reached     time.Duration // the time of the log's last entry, or of an idle office if that is later
	Office      time.Duration // the office's time, if HasTime
	HasTime     bool          // false after a cold start
	HasWaited   bool          // Verdict.IsBehind has been true for minBehindPeriod
	LeavesQueue bool          // people are waiting, and some clock shows a time before Log.BusySince
}

// Verdict says which clock is believed, and how firmly.
type Verdict struct {
	// IsFound is false if no clock is believed. The office then runs on from the time that it has
	// reached.
	IsFound  bool
	Believed time.Duration // the believed clock's offset
	GoesBack bool          // the believed clock is behind the log
	IsAgreed bool          // a second clock agrees with it
	IsBacked bool          // it is a staff computer's, or kept running, or agrees with such a clock

	IsBehind        bool // the clocks may set the office back if they stay as they are
	IsContested     bool // the believed clock is alone, and a clock that kept running has the office's time
	IsDateInDispute bool // no clock is believed, or some are hours ahead of the median
}

// Decide chooses the clock that the office believes. The table of cases is in
// DESIGN.md.
func Decide(f Inputs) Verdict {
	counted, isBehind := f.counted()
	none := Verdict{IsBehind: isBehind, IsDateInDispute: true}
	if len(counted) == 0 {
		return none
	}

	best := f.likeliest(f.withoutOutranked(counted))
	group := counted.near(best.Ahead)
	v := Verdict{
		IsFound:         true,
		Believed:        best.Ahead,
		GoesBack:        !f.isOnTime(best),
		IsAgreed:        len(group) >= 2,
		IsBacked:        group.has(isStaff) || group.has(keptRunning),
		IsBehind:        isBehind,
		IsDateInDispute: slices.MaxFunc(counted, byTime).Ahead-counted.median().Ahead >= shortestNight,
	}

	// Only a trusted clock may set the office back.
	if v.GoesBack && !v.IsBacked {
		return none
	}

	leavesOfficeTime := f.HasTime && !Agree(best.Ahead, f.Office)
	v.IsContested = !v.IsAgreed && leavesOfficeTime && counted.near(f.Office).has(keptRunning)
	return v
}

// isOnTime reports whether a clock is not behind the time that the office has reached.
func (f Inputs) isOnTime(r Reading) bool { return r.Ahead >= f.Reached-queue.ClockTolerance }

func (f Inputs) isStaffOnTime(r Reading) bool { return isStaff(r) && f.isOnTime(r) }

// counted returns the clocks that take part in the decision, and the value of [Verdict.IsBehind].
//
// Clocks that are behind the log normally do not count, since they have probably stood still. But
// right clocks look just the same beside a log that ran ahead. So all clocks count if there is a
// sign that they did not stand still, or after a wait.
func (f Inputs) counted() (counted readings, isBehind bool) {
	all := readings(f.Clocks)
	onTime := all.filter(f.isOnTime)
	median := all.median()

	// The majority is behind if more than half of the clocks show practically the median's time,
	// and that time is behind the log. isCorrected means that one of the clocks near the median was
	// set back while its member ran, which a clock that merely stood still never is.
	inStep := all.filter(func(r Reading) bool { return (r.Ahead - median.Ahead).Abs() < clockJitter })
	isMajorityBehind := !f.isOnTime(median) && 2*len(inStep) > len(all)
	isCorrected := all.near(median.Ahead).has(wasSetBack)
	isBehind = len(onTime) == 0 || isMajorityBehind && isCorrected

	// All clocks count, including the ones behind the log, in three cases:
	//
	//   - The majority is behind and kept running, so the few clocks that are on time must be fast.
	//   - The clocks were set back. That counts at once if the leader's own clock (offset zero)
	//     agrees with them, and otherwise after the wait.
	//   - The clocks have stayed behind for the whole wait.
	//
	// The first and the last case do not apply if going back would leave a day in which people are
	// waiting (LeavesQueue).
	outvotesFastClock := len(onTime) > 0 && isMajorityBehind && all.near(median.Ahead).has(keptRunning)
	switch {
	case outvotesFastClock && !f.LeavesQueue,
		isBehind && isCorrected && (f.HasWaited || Agree(median.Ahead, 0)),
		isBehind && f.HasWaited && !f.LeavesQueue:
		return all, isBehind
	}
	return onTime, isBehind
}

// withoutOutranked leaves out the public clocks if a staff computer's clock is on time. A public
// clock stays if it agrees with a staff computer's and does not seem to have stopped. It also stays
// if it is one of several agreeing clocks that kept running. It is enough that one of them is known
// to have kept running, since a clock that stood still would not agree with it.
func (f Inputs) withoutOutranked(clocks readings) readings {
	if !clocks.has(f.isStaffOnTime) {
		return clocks
	}

	return clocks.filter(func(r Reading) bool {
		group := clocks.near(r.Ahead)
		supportsStaff := group.has(isStaff) && !f.looksStopped(r, clocks)
		isInRunningGroup := len(group) >= 2 && group.has(keptRunning)
		return isStaff(r) || supportsStaff || isInRunningGroup
	})
}

// looksStopped reports whether a clock shows the time at which the log ends, while a staff computer's has run on.
func (f Inputs) looksStopped(r Reading, clocks readings) bool {
	return Agree(r.Ahead, f.Reached) && clocks.has(func(other Reading) bool {
		return isStaff(other) && other.KeptRunning && other.Ahead-r.Ahead >= feed.MaxClockOff
	})
}

// likeliest returns the median if most clocks agree with it, or else a clock of the largest group that agrees. Among
// equal groups it prefers one with a staff computer, then the one with the office's time, and then the latest, since
// clocks stand still more often than they run ahead.
func (f Inputs) likeliest(clocks readings) Reading {
	if median := clocks.median(); len(clocks) >= 3 && 2*len(clocks.near(median.Ahead)) > len(clocks) {
		return median
	}

	rank := func(r Reading) []int {
		group := clocks.near(r.Ahead)
		return []int{len(group), oneIf(group.has(f.isStaffOnTime)), oneIf(f.HasTime && Agree(r.Ahead, f.Office))}
	}
	best := slices.MaxFunc(clocks, func(a, b Reading) int { return cmp.Or(slices.Compare(rank(a), rank(b)), byTime(a, b)) })

	for _, r := range clocks.near(best.Ahead) {
		if r.Ahead == 0 {
			return r // the leader's clock is as good as any of its group
		}
	}
	return best
}

// Agree reports whether two clocks, given by their offsets, are close enough to need no warning.
func Agree(a, b time.Duration) bool { return (a - b).Abs() < feed.MaxClockOff }

func isStaff(r Reading) bool     { return !r.IsPublic }
func keptRunning(r Reading) bool { return r.KeptRunning }
func wasSetBack(r Reading) bool  { return r.WasSetBack }
func byTime(a, b Reading) int    { return cmp.Compare(a.Ahead, b.Ahead) }

func oneIf(condition bool) int {
	if condition {
		return 1
	}
	return 0
}

type readings []Reading

func (list readings) has(matches func(Reading) bool) bool { return slices.ContainsFunc(list, matches) }

func (list readings) filter(matches func(Reading) bool) readings {
	return slices.DeleteFunc(slices.Clone(list), func(r Reading) bool { return !matches(r) })
}

// near returns the clocks that agree with an offset.
func (list readings) near(offset time.Duration) readings {
	return list.filter(func(r Reading) bool { return Agree(r.Ahead, offset) })
}

// median returns the lower median, which lies within the range of any majority.
func (list readings) median() Reading {
	return slices.SortedFunc(slices.Values(list), byTime)[(len(list)-1)/2]
}
