package flow

import (
	"time"

	"okienko/office/queue"
)

// After freeMisses unknown codes, each further one delays the next answer by another missDelay.
// The count belongs to the kiosk, since a guesser can end a visit. The delay has a low limit,
// since the next person has to sit it out.
const (
	freeMisses   = 3
	missDelay    = 5 * time.Second
	longestDelay = 15 * time.Second
	forgetMisses = 3 * time.Minute
)

// misses counts the unknown codes of late.
type misses struct {
	count int
	last  queue.Moment
}

func (s *misses) add(now queue.Moment) {
	if now.Since(s.last) >= forgetMisses {
		s.count = 0
	}
	s.count, s.last = s.count+1, now
}

// delaysCheck reports whether the visit's code has to wait for its answer.
func (m Model) delaysCheck() bool {
	delay := min(longestDelay, time.Duration(m.misses.count-freeMisses+1)*missDelay)
	return m.visit.arrival.outcome == checking && m.now.Since(m.misses.last) < delay
}
