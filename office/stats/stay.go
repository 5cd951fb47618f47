package stats

import (
	"slices"

	"okienko/office/history"
	"okienko/office/plan"
	"okienko/office/queue"
)

// stay is one leg of a ticket together with its moves. A leg is the ticket's time with one service,
// and a move is one step in its history, such as a call. Each stay becomes one [Visit].
type stay struct {
	leg   queue.Leg
	moves []queue.Move // excluding undone moves
	until queue.Moment // end of the last move's phase
	from  queue.Moment // start of the wait: the leg's start or the booked time
	last  bool         // the ticket's last leg

	notBefore queue.Moment // equals from if the holder came early for an appointment; an earlier call does not end the wait
	opened    queue.Moment // see awaitedOpening
}

// withAssumedStarts adds a start of serving, at the moment of the call, to each visit whose start
// the clerk did not mark. The move that ends such a visit has FromCall set, and follows the call
// directly. The loop runs backwards, so that an insertion shifts only the moves already seen.
func withAssumedStarts(moves []queue.Move) []queue.Move {
	for i := len(moves) - 1; i > 0; i-- {
		if moves[i].FromCall {
			start := moves[i-1] // the call
			start.What = startAssumed
			start.Phase = queue.Serving
			moves = slices.Insert(moves, i, start)
		}
	}
	return moves
}

// startAssumed is the kind of the moves that withAssumedStarts adds.
const startAssumed = "start_assumed"

// legStarts lists the kinds of move that start a ticket's next leg. If the ticket had only been
// called, such a move means that the desk was freed, and the leg continues.
var legStarts = map[string]bool{
	queue.TicketTransferred{}.Kind(): true, queue.TicketSentBack{}.Kind(): true, queue.VisitContinued{}.Kind(): true,
}

// staysOf splits a ticket's history into stays, one for each of its legs. Undone moves are left
// out.
func (b *builder) staysOf(t *history.Ticket) []stay {
	stays := make([]stay, 0, len(t.Legs))
	moves := withAssumedStarts(queue.CountedMoves(t.Moves))
	firstMove := 0 // the index of the leg's first move
	for i := 1; i <= len(moves) && len(stays) < len(t.Legs); i++ {
		last := len(stays) == len(t.Legs)-1

		// The current leg ends before moves[i] if no moves are left, or if moves[i] starts the next
		// leg. The last leg takes all remaining moves, and a move from the phase Called starts no
		// leg; see legStarts.
		legContinues := i < len(moves) && (last || !legStarts[moves[i].What] || moves[i-1].Phase == queue.Called)
		if legContinues {
			continue
		}

		s := stay{leg: t.Legs[len(stays)], moves: moves[firstMove:i], last: last}
		s.from = s.leg.Began
		s.until = s.leg.Ended
		if s.until == 0 {
			s.until = b.now
		}
		if t.CameEarly { // the holder of an appointment checked in early
			s.from = s.startOfEarlyWait()
			s.notBefore = s.from
		} else if len(stays) == 0 {
			s.opened = s.awaitedOpening(t, b.opens)
			s.from = max(s.from, t.Booked)
		}

		stays = append(stays, s)
		firstMove = i
	}
	return stays
}

// startOfEarlyWait returns when the wait of somebody who came early for an appointment begins. That
// is the booked time (the leg's Reference), unless the resident was called and served, or went
// home, before it. Then it is that earlier moment, so that the wait is zero.
func (s stay) startOfEarlyWait() queue.Moment {
	until := s.until
	if i := slices.IndexFunc(s.moves, func(m queue.Move) bool { return m.Phase == queue.Serving }); i >= 0 {
		until = s.moves[max(0, i-1)].At // the call that led to the serving, if there was one
	}
	return max(s.leg.Began, min(s.leg.Reference, until))
}

// span is the part of a stay between one move and the next.
type span struct {
	move     queue.Move // the move that began it
	from, to queue.Moment
	next     queue.Phase // the phase after the next move; "" if there is none
	endedBy  string      // the kind of the next move
}

// eachSpan calls yield for each span of the stay, in order.
func (s stay) eachSpan(yield func(span)) {
	for i, m := range s.moves {
		part := span{move: m, from: m.At, to: max(s.until, m.At)}
		if i+1 < len(s.moves) {
			part.to = s.moves[i+1].At
			part.next = s.moves[i+1].Phase
			part.endedBy = s.moves[i+1].What
		}
		yield(part)
	}
}

// stayTotals holds the totals of a stay, in milliseconds.
type stayTotals struct {
	called     bool
	firstCall  queue.Moment
	callReason string      // the reason of the first call
	desk       plan.DeskID // the last desk that had the ticket
	clerk      string      // and its clerk
	served     bool
	fromCall   bool  // the start of serving was not marked, and is assumed
	way        int64 // walking from the call to the desk
	serving    int64
	parked     int64
}

// totals adds up the spans of the stay.
func (s stay) totals() stayTotals {
	var totals stayTotals
	s.eachSpan(func(part span) {
		lasted := int64(part.to - part.from)
		switch part.move.Phase {
		case queue.Called:
			switch {
			case totals.called, part.from < s.notBefore: // neither a repeated call nor one before the booked time ends the wait
			case totals.served: // no wait: the desk continued with another service
				totals.called = true
				totals.firstCall = s.from
			default:
				totals.called = true
				totals.firstCall = part.from
				totals.callReason = part.move.Reason
			}
			totals.desk = part.move.Desk
			totals.clerk = part.move.Clerk
			if part.next == queue.Serving {
				totals.way += lasted
			}
		case queue.Serving:
			totals.served = true
			totals.desk = part.move.Desk
			totals.clerk = part.move.Clerk
			totals.serving += lasted
			totals.fromCall = totals.fromCall || part.move.What == startAssumed
		case queue.Parked:
			totals.parked += lasted
		}
	})
	return totals
}

// wait returns the period until the first call, or else until the end.
func (s stay) wait(totals stayTotals) interval {
	switch {
	case totals.called:
		return interval{s.from, totals.firstCall}
	case totals.served: // no wait: the desk continued with another service
		return interval{s.from, s.from}
	}
	return interval{s.from, s.until}
}

// end returns how the stay ended. A served visit counts as Served whatever followed.
func (s stay) end(totals stayTotals) End {
	switch phase := s.moves[len(s.moves)-1].Phase; {
	case s.last && phase.Live():
		return Open
	case totals.served:
		return Served
	case !s.last:
		return Moved
	case phase == queue.Missed:
		return Missed
	case phase == queue.Cancelled:
		return Cancelled
	}
	return Left
}
