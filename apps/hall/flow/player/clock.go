package player

import (
	"time"

	"okienko/internal/status/feed"
	"okienko/office/queue"
	"okienko/office/signage"
)

// clock is the time as far as the screen can know it. A machine without a battery starts in the
// past, and would bring back what has expired.
type clock struct {
	now     queue.Moment // if isWrong, the earliest that the time can be
	reading queue.Moment // what the machine's clock last showed
	isWrong bool         // the machine's clock is before a time that has been seen
}

// maxClockStep is the most that counts as time passing between two readings. More is a clock being
// set, or a machine that slept.
const maxClockStep = 2 * time.Minute

// read returns the clock after a new reading, and how much time has passed. A reading in the past
// is accepted only if isConfirmed is set, which means that the screen has contact with the office.
//
// Otherwise the clock is wrong. Time then goes on from the last known time, by as much as the
// machine's clock has advanced. For example, if 12:00 was seen and the machine restarts at 00:00,
// then a reading of 00:01 gives 12:01.
func (c clock) read(reading queue.Moment, isConfirmed bool) (clock, time.Duration) {
	next := clock{now: feed.SteadyTime(c.now, reading), reading: reading}
	next.isWrong = !isConfirmed && next.now < c.now
	if next.isWrong {
		next.now = c.now
		if c.reading != 0 {
			next.now = c.now.Add(elapsedBetween(c.reading, reading))
		}
	}
	return next, elapsedBetween(c.now, next.now)
}

// updateTime returns the time of an update. The log's time may be a little ahead of the office's
// clock, and an alert that is stamped with the log's time must not wait for the clock to catch up.
func updateTime(update feed.Update) queue.Moment {
	if logged := update.State.Queue.Now; logged.Since(update.Now) < queue.ClockTolerance {
		return max(update.Now, logged)
	}
	return update.Now
}

// elapsedBetween returns the time between two readings, or zero if the clock went back or jumped.
func elapsedBetween(from, to queue.Moment) time.Duration {
	if d := to.Since(from); d > 0 && d <= maxClockStep {
		return d
	}
	return 0
}

// needsClock reports whether an edition of an item can be shown only when the
// time is known. That is so if it has a schedule, a consent that expires, a date or data that age.
func needsClock(e *signage.Edition) bool {
	s, c := e.Schedule, e.Content
	isScheduled := s.Until != 0 || len(s.Parts)+len(s.Week)+len(s.Weekdays)+len(s.Except) > 0 ||
		s.EveryWeeks > 1 || s.WeekOfMonth != 0 || s.WorkingDays
	isDated := c.At != 0 || c.Source != "" || c.Kind == signage.Hours
	hasLiveData := len(c.Data.Events)+len(c.Data.Warnings) > 0 || c.Data.Weather != nil || c.Data.Air != nil
	return isScheduled || e.Consent.Until != 0 || isDated || hasLiveData
}
