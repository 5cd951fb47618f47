package queue

import (
	"slices"
	"time"

	"okienko/office/feature"
)

// Erasing data cannot be undone, and a jump (a long gap between the times of two commands) may come
// from a wrong clock. A long jump is therefore doubted until a second computer's clock confirms it,
// and code that erases names, items or mail asks [State.Certain] for the time. Below
// feature.ClockJumpsHideBookings, appointments are erased by that time too; see booking.ClockJump.
//
// Log time is the time that the leader stamps on commands; clock_jump.go records its jumps.

const (
	// minDoubtedJump is the shortest jump that is doubted. The doubt ends with ConfirmTime, or
	// after doubtPeriod.
	minDoubtedJump = 24 * time.Hour
	doubtPeriod    = 24 * time.Hour

	// minUnusualJump is the shortest jump that delays erasing, from feature.ErasingAfterDaysOff on.
	// Anything shorter may be a few days off. A shorter jump cannot erase a coming appointment,
	// since appointments are stored for as long after their time.
	minUnusualJump = 7 * 24 * time.Hour

	// minSuspectJump is longer than any office stays closed. All clocks may have taken such a jump
	// from one wrong time server, so erasing pauses for doubtPeriod even if a second clock agrees.
	minSuspectJump = 21 * 24 * time.Hour
)

// ConfirmTime says that a second computer's clock agrees with the log's time.
type ConfirmTime struct{}

// Kind names the command in the log.
func (ConfirmTime) Kind() string { return "confirm_time" }

// FeatureLevel returns the level that brought the command.
func (ConfirmTime) FeatureLevel() int { return feature.DoubtedClock }

func (ConfirmTime) apply(s *State, _ Moment) ([]Event, *Refusal) {
	s.Doubts = nil
	return nil, nil
}

// Doubt is a jump in log time that no second clock has confirmed yet.
type Doubt struct {
	From Moment `json:"from"` // the last moment before the jump
	Ends Moment `json:"ends"` // when the office will have run for doubtPeriod since the jump

	// Usual marks a jump such as a weekend, which delays no erasing. It is recorded so that
	// NoteClockJump can add a further jump to it.
	Usual bool `json:"usual,omitempty"`

	// Hides is set if the doubt began at a feature level at which a jump only hides appointments.
	Hides bool `json:"hides,omitempty"`
}

// DoubtStep is how often the leader sends [PassTime] during a doubt. A longer silence could be
// another jump, and does not count towards the day after which a doubt ends.
const DoubtStep = longClockJump / 2

// updateDoubts runs whenever log time advances. It drops the doubts that have ended, postpones the
// end of the others if the step is itself a long jump, and adds a doubt if the step is long enough
// to need one.
func (s *State) updateDoubts(step ClockJump) {
	var remaining []Doubt
	for _, d := range s.Doubts {
		// The office was not seen running during a long jump (an hour or more), so that time does
		// not count towards doubtPeriod.
		if step.length() >= longClockJump {
			d.Ends = d.Ends.Add(step.length())
		}
		if d.Ends > step.To {
			remaining = append(remaining, d)
		}
	}
	s.Doubts = remaining

	if s.isDoubtful(step) {
		s.Doubts = append(s.Doubts, Doubt{
			From:  step.From,
			Ends:  step.To.Add(doubtPeriod),
			Usual: s.isUsual(step),
			Hides: s.AtLevel(feature.ClockJumpsHideBookings),
		})
	}
}

func (s *State) isDoubtful(j ClockJump) bool {
	return s.AtLevel(feature.DoubtedClock) && j.From != 0 && j.length() >= minDoubtedJump
}

func (s *State) isUsual(j ClockJump) bool {
	return s.AtLevel(feature.ErasingAfterDaysOff) && j.length() < minUnusualJump
}

// Doubted reports whether a jump awaits a [ConfirmTime].
func (s *State) Doubted() bool { return len(s.Doubts) > 0 }

// ClockJumpsOnlyHide reports whether appointments may be erased by the clock instead of [State.Certain].
// From feature.ClockJumpsHideBookings on, package booking copies what a jump erases, and can bring it
// back if the clock was wrong. The result is false during a doubt that delays erasing and began
// below that level, since nothing was copied at its jump.
func (s *State) ClockJumpsOnlyHide() bool {
	return s.AtLevel(feature.ClockJumpsHideBookings) && !slices.ContainsFunc(s.Doubts, func(d Doubt) bool { return !d.Usual && !d.Hides })
}

// Certain returns the latest time that is known to have passed. Code that erases data must use it
// instead of now.
//
// The result is normally now. After an unusually long forward jump of the clock that is still
// unconfirmed, it is the time before the jump. It is zero while erasing is suspended; see
// [State.ErasingResumes].
func (s *State) Certain(now Moment) Moment {
	if now < s.ErasingResumes() {
		return 0
	}

	for _, d := range s.Doubts {
		if !d.Usual {
			return min(now, d.From)
		}
	}

	// The clock may have jumped since the last command, so that the log has no doubt about it yet.
	if jump := (ClockJump{From: s.Now, To: now}); s.isDoubtful(jump) && !s.isUsual(jump) {
		return s.Now
	}
	return now
}

// WhenCertain returns the first moment at which [State.Certain] can reach due, if no second clock
// confirms the time earlier.
func (s *State) WhenCertain(due Moment) Moment {
	when := max(due, s.ErasingResumes())
	for _, d := range s.Doubts {
		if due > d.From && !d.Usual {
			when = max(when, d.Ends)
		}
	}
	return when
}

// ErasingResumes returns the end of the pause in erasing that follows a jump of three weeks or
// more, or zero if there was no such jump.
func (s *State) ErasingResumes() Moment {
	var resumes Moment
	for _, j := range s.ClockJumps {
		if j.length() >= minSuspectJump && !j.Joined {
			resumes = max(resumes, j.To.Add(doubtPeriod))
		}
	}
	return resumes
}
