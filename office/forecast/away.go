package forecast

import (
	"slices"

	"okienko/office/queue"
)

// A desk that is away counts for no wait. But its clerk may be back with one key, so nobody is refused a ticket
// because of it: Wait.Ends and the safe margin are worked out as if she were there.

// withAllBack returns a shallow copy of the state in which no desk is away, or s itself if none is.
func withAllBack(s *queue.State) *queue.State {
	if !slices.ContainsFunc(s.Desks, func(d queue.Desk) bool { return d.Away }) {
		return s
	}
	back := *s
	back.Desks = slices.Clone(s.Desks)
	for i := range back.Desks {
		back.Desks[i].Away = false
	}
	return &back
}

// readAllowingForAway captures a state with read, and captures it again if a desk is away.
func readAllowingForAway(s *queue.State, read func(*queue.State) Later) Later {
	back := withAllBack(s)
	if back == s {
		return read(s)
	}
	asItIs, ifBack := read(s), read(back)
	return func() Forecast {
		f := asItIs()
		for i, hoped := range ifBack().services {
			v := &f.services[i]
			v.Ordinary.Ends, v.Preferential.Ends, v.safeMargin = hoped.Ordinary.Ends, hoped.Preferential.Ends, hoped.safeMargin
		}
		return f
	}
}
