package advice

import (
	"slices"
	"time"

	"okienko/office/forecast"
	"okienko/office/queue"
)

// Later simulates the options of a state captured by Read.
//
// Deprecated: use [ReadTrial], which simulates only the move that is advised.
type Later func(advised forecast.Move) []forecast.Trial

// Read copies what trials need from s. It returns nil while there is nothing to try.
//
// Deprecated: use [Options] and [ReadTrial].
func Read(s *queue.State, at queue.Moment) Later {
	if !s.Day.Open || at < s.Day.Opens || s.CountWaiting() == 0 {
		return nil
	}
	options, try := Options(s, at), ReadTrial(s, at)
	return func(forecast.Move) (all []forecast.Trial) {
		for _, o := range options {
			all = append(all, try(o.Move))
		}
		return all
	}
}

// Consider returns the advisor after seeing the newest trials. The state may be newer than they are, and needs only
// what Possible does. The advice that it gives always has Minutes, and its first effect is the gain that they name.
//
// Deprecated: use [Advisor.Choose] and [Advisor.WithTrial].
func (a Advisor) Consider(trials []forecast.Trial, s *queue.State, at queue.Moment) Advisor {
	var options []Option
	for _, t := range trials {
		if gain := gainOf(t); gain.Saves() >= time.Minute && gain == t.Effects[0] && Possible(s, t.Move, at) {
			options = append(options, Option{t.Move, gain.Waiting, openDesks(s, gain.Department), gain.Without})
		}
	}
	a = a.Choose(options, at)
	if i := slices.IndexFunc(trials, func(t forecast.Trial) bool { return t.Move == a.Advice.Move }); i >= 0 {
		a = a.WithTrial(trials[i])
	}
	return a
}

// Net returns what all people together gain by a move.
//
// Deprecated: sum [forecast.Effect.Total] over the trial's effects.
func Net(t forecast.Trial) (sum time.Duration) {
	for _, e := range t.Effects {
		sum += e.Total()
	}
	return sum
}
