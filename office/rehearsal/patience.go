package rehearsal

import (
	"time"

	"okienko/office/forecast"
)

// Patience is learned in steps of waiting time. Step 0 stands for those who never meant to come.
const (
	stepLength = 5 * time.Minute
	stepCount  = 49
)

func stepOf(wait time.Duration) int { return min(stepCount-1, 1+int(wait/stepLength)) }

// patience counts past waits by their step of length: those who stayed, who gave up and said so, and who missed their
// call.
type patience struct {
	stayed, left, missed [stepCount]float64
}

func (p *patience) learn(days []*pastDay) {
	for _, d := range days {
		for i := range d.visits {
			v, n := &d.visits[i], stepOf(d.visits[i].actual.Wait)
			switch {
			case v.isResumed:
			case v.actual.Fate == forecast.GaveUp:
				p.left[n]++
			case v.actual.Fate == forecast.Missed:
				p.missed[n]++
			default:
				p.stayed[n]++
			}
		}
	}
}

// survival is the share of people who are still there after each step.
type survival struct {
	share       [stepCount]float64
	silentShare float64 // share of those who give up that do not say so
}

// fit estimates how long people stay. Whoever missed their call left at some time before it, so the
// estimate is refined in rounds. Where few have waited so long, the share that leaves in a step tends
// to priorLeaving.
func (p *patience) fit(priorLeaving float64) (s survival) {
	for i := range s.share {
		s.share[i] = 1 - float64(i+1)/(2*stepCount)
	}
	for range 30 {
		var gone [stepCount]float64
		var silent, announced, missedWeight float64
		for n := stepCount - 1; n >= 0; n-- {
			missedWeight += p.missed[n] / max(1e-9, 1-s.share[n])
			gone[n] = missedWeight * (s.shareBefore(n) - s.share[n])
			if n > 0 {
				silent, announced = silent+gone[n], announced+p.left[n]
			}
			gone[n] += p.left[n]
		}
		s.silentShare = (silent + 1) / (silent + announced + 2)
		stillThere := 0.0
		for n := range stepCount {
			stillThere += gone[n] + p.stayed[n]
		}
		leaving := 0.0
		for n := range stepCount {
			const weight = 30 // people
			usual := leaving
			if n == 1 {
				usual = 0
			} else if n > stepOf(30*time.Minute) {
				usual = max(leaving, priorLeaving)
			}
			leaving = (gone[n] + weight*usual) / (max(gone[n], stillThere-min(1, float64(n))*p.stayed[n]/2) + weight)
			s.share[n] = s.shareBefore(n) * (1 - leaving)
			stillThere -= gone[n] + p.stayed[n]
		}
	}
	return s
}

// shareBefore returns the share of people who are still there when step n begins.
func (s *survival) shareBefore(n int) float64 {
	if n == 0 {
		return 1
	}
	return s.share[n-1]
}

// drawPatience gives a visitor a random patience that is consistent with what they really did.
func (s *survival) drawPatience(v *forecast.Visitor, actual forecast.Outcome, chance forecast.Chance) {
	const patienceDraw, silenceDraw = 0, 1 // keys of independent random draws
	n, roll := stepOf(actual.Wait), uniform(chance.With(patienceDraw))
	stillThere := s.shareBefore(n) + (s.share[n]-s.shareBefore(n))*float64(actual.Wait%stepLength)/float64(stepLength)
	switch actual.Fate {
	case forecast.GaveUp:
		v.Patience = max(time.Second, actual.Wait)
	case forecast.Missed:
		roll = stillThere + roll*(1-stillThere)
		if roll >= s.share[0] {
			v.Absent = 1 << 20 // answers no call at all
		} else {
			v.Patience, v.Silent = max(time.Second, s.waitAtShare(roll)), true
		}
	default:
		v.Patience, v.Silent = s.waitAtShare(roll*stillThere), uniform(chance.With(silenceDraw)) < s.silentShare
		if v.Patience > 0 {
			v.Patience = max(v.Patience, actual.Wait)
		}
	}
}

// waitAtShare returns the wait after which only a share of people is left, or 0 if more stay however long it is.
func (s *survival) waitAtShare(share float64) time.Duration {
	if share <= s.share[stepCount-1] {
		return 0
	}
	n := 1
	for s.share[n] >= share {
		n++
	}
	return time.Duration((float64(n-1) + (s.share[n-1]-share)/(s.share[n-1]-s.share[n])) * float64(stepLength))
}

// uniform returns a number from 0 to just under 1.
func uniform(chance forecast.Chance) float64 { return float64(chance.Below(1<<30)) / (1 << 30) }
