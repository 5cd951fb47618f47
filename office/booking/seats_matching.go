package booking

import (
	"slices"

	"okienko/office/queue"
)

// matching gives simultaneous visits a desk each, moving earlier ones to other desks to make room.
// It seats as many as any assignment could, and never unseats one.
type matching struct {
	seats []seat
}

// seat is what the matching needs of a visit, with the desk that it has been given.
type seat struct {
	id    ID
	ends  queue.Moment
	desks []int // as in visit
	desk  int   // index into the plan's desks
}

// add seats a visit, and reports whether that was possible.
func (m *matching) add(v *visit) bool {
	var tried []int
	desk, found := m.freeDesk(v.desks, &tried)
	if found {
		m.seats = append(m.seats, seat{id: v.ID, ends: v.ends(), desks: v.desks, desk: desk})
	}
	return found
}

// freeDesk returns one of desks that is free. If none is, it frees one by moving its visit to
// another desk, recursively (an augmenting path in bipartite matching). It returns false if that is
// impossible. tried lists the desks that the search has already visited.
func (m *matching) freeDesk(desks []int, tried *[]int) (int, bool) {
	seatAt := func(desk int) int {
		return slices.IndexFunc(m.seats, func(s seat) bool { return s.desk == desk })
	}

	if i := slices.IndexFunc(desks, func(desk int) bool { return seatAt(desk) < 0 }); i >= 0 {
		return desks[i], true
	}

	for _, desk := range desks {
		if slices.Contains(*tried, desk) {
			continue
		}
		*tried = append(*tried, desk)

		occupant := &m.seats[seatAt(desk)]
		other, found := m.freeDesk(occupant.desks, tried)
		if found {
			occupant.desk = other
			return desk, true
		}
	}
	return 0, false
}
