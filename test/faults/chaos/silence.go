package chaos

import (
	"sync"
	"time"
)

// silence measures the longest gap between answers.
type silence struct {
	mu      sync.Mutex // guards what follows
	since   time.Time  // the last answer
	longest time.Duration
}

// begins resets the measurement.
func (s *silence) begins() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.since, s.longest = time.Now(), 0
}

// ends records an answer.
func (s *silence) ends() {
	s.mu.Lock()
	defer s.mu.Unlock()
	now := time.Now()
	s.longest = max(s.longest, now.Sub(s.since))
	s.since = now
}

// most returns the longest gap since the last reset.
func (s *silence) most() time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.longest
}
