package figures

import (
	"slices"

	"okienko/office/history"
	"okienko/office/queue"
)

// isUntimed reports whether nobody knows how long the resident was at the desk. A call that has not ended is not
// judged, since it may be a visit whose start was not marked.
func (s stay) isUntimed() bool {
	untimed := s.leg.Flagged
	s.eachSpan(func(p span) {
		untimed = untimed || p.move.Phase == queue.Called && p.next != "" && p.to.Since(p.from) >= queue.ForgottenCall
	})
	return untimed
}

// wasCalledOffline reports whether the moves carry the time of a desk's later report, and not that of its call.
func (s stay) wasCalledOffline() bool {
	return slices.ContainsFunc(s.moves, func(m queue.Move) bool { return m.What == queue.CallReplayed{}.Kind() })
}

// discountUntimed takes the untimed visits out of the desks' busy time. It corrects the sums afterwards, because a day
// whose names were erased has only the sums, and DeskHours must not change.
func (b *builder) discountUntimed(d history.Day) {
	for _, s := range b.untimed {
		s.eachSpan(func(p span) {
			if p.move.Phase == queue.Called || p.move.Phase == queue.Serving {
				b.splitByHour(interval{max(p.from, d.Opens), min(p.to, d.Closes)}, func(hour int, millis int64) {
					b.discount(p.move, hour, seconds(millis))
				})
			}
		})
	}
}

// discount takes seconds from the busy time of a move's desk, first from that of its clerk.
func (b *builder) discount(m queue.Move, hour, left int) {
	words := b.summary.Words
	for _, anyClerk := range []bool{false, true} {
		for i := range b.summary.Presence {
			if p := &b.summary.Presence[i]; p.Hour == hour && words[p.Desk] == string(m.Desk) && (anyClerk || words[p.Clerk] == m.Clerk) {
				taken := min(left, p.Busy)
				p.Busy, p.Untimed, left = p.Busy-taken, p.Untimed+taken, left-taken
			}
		}
	}
}
