package queue

import (
	"slices"
	"time"

	"okienko/office/feature"
)

// Log time is the time that the leader stamps on commands. It normally never goes back, but a clock
// that was set ahead by mistake must be correctable. So the state records forward jumps,
// and accepts an earlier time only if a recorded jump is long enough to explain the error.

// ClockJump is a gap in log time: either the office was idle or the clock was set ahead. Only a later
// clock correction reveals which.
type ClockJump struct {
	From Moment `json:"from"`
	To   Moment `json:"to"`

	Joined bool `json:"joined,omitempty"` // it merges several jumps and the time between them
}

// ClockTolerance is how far log time may be ahead of the office's clock without being corrected.
// Log time then stands still until the clock catches up.
const ClockTolerance = time.Minute

func (j ClockJump) length() time.Duration { return j.To.Since(j.From) }

// NoteClockJump must be called before log time advances to the given moment. It records the step as a
// jump if it is long enough, and updates the doubts, which are the jumps of a day or more that no
// second clock has confirmed.
//
// State.ClockJumps is ordered from oldest and longest to newest and shortest. An earlier jump that is no
// longer than the new one is dropped, since the new jump can explain every error that the earlier
// one could.
func (s *State) NoteClockJump(to Moment) {
	jump := ClockJump{From: s.Now, To: to}
	if s.Doubted() && jump.length() >= longClockJump { // the errors of a clock that jumps twice add up
		s.recordJump(ClockJump{From: s.Doubts[0].From, To: to, Joined: true})
	}
	s.updateDoubts(jump)
	s.noteOvertaken(jump)

	if s.Now != 0 && jump.length() > ClockTolerance {
		s.recordJump(jump)
	}
	if s.AtLevel(feature.CorrectingSeveralClockJumps) && s.Now != 0 && jump.length() >= longClockJump {
		recent := append(slices.Clone(s.RecentClockJumps), jump)
		s.RecentClockJumps = recent[max(0, len(recent)-maxRecentJumps):]
	}
}

// maxRecentJumps limits State.RecentClockJumps. It is small, since nights are jumps too, and their sum
// is how far a slow clock can set the log back.
const maxRecentJumps = 4

// JoinClockJumps records the latest jumps as a single jump, if only their sum explains that the clock
// now reads to. A second clock may have confirmed each of them, since all clocks can share one
// wrong source.
func (s *State) JoinClockJumps(to Moment) {
	ahead := s.Now.Since(to)
	if _, isExplained := s.AheadSince(to); isExplained || ahead <= ClockTolerance {
		return
	}

	// Add the jumps up from the newest, until they cover the error.
	for _, j := range slices.Backward(s.RecentClockJumps) {
		ahead -= j.length()
		if ahead <= 0 {
			s.recordJump(ClockJump{From: j.From, To: s.RecentClockJumps[len(s.RecentClockJumps)-1].To, Joined: true})
			return
		}
	}
}

// recordJump appends a jump, after dropping the latest ones that are no longer than it.
func (s *State) recordJump(jump ClockJump) {
	keepCount := len(s.ClockJumps)
	for keepCount > 0 && s.ClockJumps[keepCount-1].length() <= jump.length() {
		keepCount--
	}
	s.ClockJumps = append(s.ClockJumps[:keepCount:keepCount], jump)
}

// longClockJump is the length of jump that makes a running visit's duration unreliable: either the
// clock was set, or nothing at all happened in the office.
const longClockJump = time.Hour

// longClockJumpSince reports whether there has been a jump of at least longClockJump since the given moment. It
// is always false before level 2.
func (s *State) longClockJumpSince(since Moment) bool {
	isLongAndLater := func(j ClockJump) bool { return j.From >= since && j.length() >= longClockJump }
	return s.AtLevel(feature.ClockCorrection) && slices.ContainsFunc(s.ClockJumps, isLongAndLater)
}

// AheadSince returns the moment since which log time has been ahead, given that the clock now
// reads to. It returns false if the difference is within ClockTolerance, or if no jump explains
// it, in which case the clock is behind.
func (s *State) AheadSince(to Moment) (Moment, bool) {
	ahead := s.Now.Since(to)
	for _, jump := range slices.Backward(s.ClockJumps) {
		if jump.length() >= ahead {
			return jump.To, ahead > ClockTolerance
		}
	}
	return 0, false
}

// TurnBack sets log time back to the given moment. The state's other moments must already have
// been corrected.
func (s *State) TurnBack(to Moment) {
	ahead := s.Now.Since(to)
	s.noteSetBack(to)

	// Drop the latest jumps until one explains the error, and shorten that jump by the error.
	for n, jump := range slices.Backward(s.ClockJumps) {
		s.ClockJumps = s.ClockJumps[:n:n]
		if jump.length() < ahead {
			continue
		}
		jump.To = jump.To.Add(-ahead)
		if jump.length() > ClockTolerance {
			s.ClockJumps = append(s.ClockJumps, jump)
		}
		break
	}

	// The caller's correction of all moments has shortened the wrong jumps in RecentClockJumps. Drop
	// those of which nothing is left.
	s.RecentClockJumps = slices.DeleteFunc(slices.Clone(s.RecentClockJumps), func(j ClockJump) bool { return j.length() <= ClockTolerance })
	s.Now = to

	s.restoreStopsAndMessages(s.Overtaken.Stops, s.Overtaken.Messages, to)
	s.Overtaken = Overtaken{}
}
