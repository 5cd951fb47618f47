package queue

// OfferedAgain returns the moment from which CallNext may pick an absent or postponed ticket again.
// The pause is longer for residents who need more time to walk.
func (s *State) OfferedAgain(t Ticket) Moment { return s.offeredAgain(&t) }

func (s *State) offeredAgain(t *Ticket) Moment {
	if t.AbsentAt == 0 {
		return t.PostponedUntil()
	}
	pause := s.Plan.Rules.AbsentPause
	if t.Needing(TimeToWalk) {
		pause = s.Plan.Rules.AbsentPauseSlow
	}
	return max(t.PostponedUntil(), t.AbsentAt.Add(minutes(pause)))
}
