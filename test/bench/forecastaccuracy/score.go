package main

import "math"

// score accumulates forecast accuracy. Times are in minutes.
type score struct {
	tickets int
	waited  float64
	off     [ways]float64 // sums of absolute errors
	bias    float64       // sum of our forecast minus the actual wait
	covered int           // in our range
	width   float64       // of our range
	low     int           // waits over ten minutes above our forecast
	close   int           // within five minutes or 25 %
	ended   int           // visits that are over
	byEnd   int           // visits over by the forecast end
}

// lowBy is the number of minutes beyond which an underestimate counts as too low.
const lowBy = 10

func (s *score) add(m *mark, wait float64) {
	s.tickets++
	s.waited += wait
	for i, said := range m.said {
		s.off[i] += math.Abs(said - wait)
	}
	ours := m.said[forecasted]
	s.bias += ours - wait
	s.width += float64(m.to - m.from)
	if wait >= float64(m.from) && wait <= float64(m.to) || m.to == 0 && wait <= 1 {
		s.covered++
	}
	if wait-ours > lowBy {
		s.low++
	}
	if math.Abs(ours-wait) <= max(5, wait/4) {
		s.close++
	}
}

// merge adds another office's score.
func (s *score) merge(o score) {
	s.tickets += o.tickets
	s.waited += o.waited
	for i := range s.off {
		s.off[i] += o.off[i]
	}
	s.bias += o.bias
	s.covered += o.covered
	s.width += o.width
	s.low += o.low
	s.close += o.close
	s.ended += o.ended
	s.byEnd += o.byEnd
}

// mean returns a method's mean absolute error.
func (s *score) mean(way int) float64 { return s.off[way] / float64(s.tickets) }

// ratio returns our mean absolute error divided by another method's.
func (s *score) ratio(way int) float64 { return s.off[forecasted] / s.off[way] }

// best returns the baseline with the lowest error.
func (s *score) best() int {
	best := classic
	for way := classic; way < ways; way++ {
		if s.off[way] < s.off[best] {
			best = way
		}
	}
	return best
}
