package stats

import (
	"slices"

	"okienko/office/history"
	"okienko/office/queue"
)

// A visit is untimed if the clerk forgot to finish it, or if it was interrupted. It still counts as
// a visit, but its length must distort neither the serving times nor the desk's busy time.

// isUntimed reports whether nobody knows how long the resident was at the desk. A call that has not ended is not
// judged, since it may be a visit whose start was not marked.
func (s stay) isUntimed() bool {
	untimed := s.leg.Flagged
	s.eachSpan(func(part span) {
		isEndedCall := part.move.Phase == queue.Called && part.next != ""
		untimed = untimed || (isEndedCall && part.to.Since(part.from) >= queue.ForgottenCall)
	})
	return untimed
}

// minServingSeconds is the shortest time in which anybody can be served.
const minServingSeconds = 10

// lacksTimes reports whether only the visit's wait counts. Besides an untimed visit, that is one
// that took a few seconds, as when a clerk clears numbers whose holders have been served or left.
func (v *Visit) lacksTimes() bool {
	return v.Untimed || v.End == Served && v.Serving < minServingSeconds
}

// wasCalledOffline reports whether the ticket was called while the desk had no connection. The
// moves then carry the time of the desk's later report, and not the time of the call.
func (s stay) wasCalledOffline() bool {
	return slices.ContainsFunc(s.moves, func(m queue.Move) bool { return m.What == queue.CallReplayed{}.Kind() })
}

// discountUntimed takes the untimed visits out of the desks' busy time. It corrects the sums afterwards, because a day
// whose names were erased has only the sums, and DeskHours must not change.
func (b *builder) discountUntimed(d history.Day) {
	for _, s := range b.untimed {
		s.eachSpan(func(part span) {
			if part.move.Phase != queue.Called && part.move.Phase != queue.Serving {
				return
			}
			withinHours := interval{from: max(part.from, d.Opens), to: min(part.to, d.Closes)}
			b.splitByHour(withinHours, func(hour int, millis int64) {
				b.discount(part.move, hour, seconds(millis))
			})
		})
	}
}

// discount moves left seconds of an hour from busy to untimed, at the desk of a move. It takes them
// from the move's clerk first, and the rest from anybody at that desk.
func (b *builder) discount(m queue.Move, hour, left int) {
	words := b.summary.Words
	for _, anyClerk := range []bool{false, true} {
		for i := range b.summary.Presence {
			p := &b.summary.Presence[i]
			isSameDeskHour := p.Hour == hour && words[p.Desk] == string(m.Desk)
			if isSameDeskHour && (anyClerk || words[p.Clerk] == m.Clerk) {
				taken := min(left, p.Busy)
				p.Busy -= taken
				p.Untimed += taken
				left -= taken
			}
		}
	}
}
