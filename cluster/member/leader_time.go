package member

import (
	"context"
	"time"

	"okienko/cluster/member/internal/clock"
	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/queue"
)

// The office has one time, although its computers' clocks may differ. The leader compares the
// clocks in each control round, and package clock decides which to believe. Followers take the
// result from the leader's heartbeats. This file supplies that package with its inputs.

// maxLeaderClockError is the clock error above which a machine gives up leadership.
const maxLeaderClockError = feed.MaxClockOff

// readClocks returns this member's clock, and the others as the last probe found them.
func (m *Member) readClocks() (list []clock.Reading) {
	all := m.control.clocks()
	all[m.cfg.ID] = clock.Reading{KeptRunning: m.clock.KeptRunning(), WasSetBack: m.clock.WasSetBack()}

	for id, reading := range all {
		entry, _ := m.directory.Machine(id)
		reading.IsPublic = standsInPublic(entry)
		list = append(list, reading)
	}
	return list
}

// handOverForClock transfers leadership to a voter whose clock is correct, unless that voter is shutting down and
// would hand it straight back.
func (m *Member) handOverForClock() {
	if _, isSure := m.clock.Now(); !isSure {
		return
	}

	for _, h := range m.allHealth() {
		isOtherVoter := h.Votes && h.Reachable && !h.Leads
		canTakeLead := isOtherVoter && !h.Leaving && clock.Agree(h.ClockOff, 0)
		if !canTakeLead {
			continue
		}

		if err := m.HandOver(string(h.Machine)); err == nil {
			m.cfg.Log.Warn("this machine's clock is wrong: another one takes the lead", "off", -m.clock.Offset())
			return
		}
	}
}

// officeTime returns the office's time as this member knows it.
func (m *Member) officeTime() time.Time {
	now, _ := m.clock.Now()
	return now
}

// recordClock periodically saves the local clock's reading, so that the next start can tell whether
// the clock kept running in between.
func (m *Member) recordClock(ctx context.Context) { m.clock.TrackRunning(ctx, m.cfg.Dir) }

// logForClock returns what package clock needs to know of the log.
func (m *Member) logForClock() clock.Log {
	log := clock.Log{IsComplete: m.isReadyLeader()}
	m.fsm.withState(func(s *office.State) {
		log.Last = s.Queue.Now
		if s.Queue.Day.Open && hasVisitors(&s.Queue) {
			log.BusySince = busySince(s)
		}
	})
	return log
}

// busySince returns the earliest time to which clocks that may have stood still can take back a day
// in which people wait. That is normally the day's opening. But a date that was just reached by a
// jump over a working day is more likely wrong than those clocks, and it hides appointments, so the
// result is then the time before the jump.
func busySince(s *office.State) queue.Moment {
	// ClockJumps lists the jumps of the clock that may still be mistakes, oldest first. Days is how many
	// days have ended since a jump, so zero means that the last jump led to the present day.
	if jumps := s.Bookings.ClockJumps; len(jumps) > 0 && jumps[len(jumps)-1].Days == 0 {
		return jumps[0].From
	}
	return s.Queue.Day.Opens
}
