package account

import (
	"cmp"
	"math"
	"slices"

	"okienko/office/audittrail"
	"okienko/office/history"
	"okienko/office/plan"
	"okienko/office/queue"
)

// This file finds the tickets that were called ahead of a waiting ticket. It reads the tickets'
// moves, which are the steps of their history. A call's move records which tickets it passed over.
//
// A leg is a ticket's stay with one service. Two kinds of call are special. A replayed call was made
// aloud by a desk without a connection, and reported later. A silent call is recorded when a clerk
// serves somebody who is already at the desk. queue.VoidMoves marks the moves that were undone.

// Ahead is a ticket that came later and was called first.
type Ahead struct {
	Number string       `json:"number"`
	At     queue.Moment `json:"at"`
	Why    Why          `json:"why"`
}

// ticketsAhead returns the tickets that went ahead of w, in the order called. These are the tickets
// that the rules recorded as passing w. They also include the later tickets that were called, while w
// waited, for w's service or to a desk that serves it, since that looks the same from the hall.
// others counts the remaining later tickets that were called meanwhile.
func (w waitingTicket) ticketsAhead(days []history.Day) (all []Ahead, others int) {
	for _, d := range days {
		for _, other := range d.Tickets {
			if other.ID == w.ID {
				continue
			}
			if a, elsewhere := w.passedBy(other, d.Arranged.Desks); a.Why != "" {
				all = append(all, a)
			} else if elsewhere {
				others++
			}
		}
	}

	slices.SortStableFunc(all, func(a, b Ahead) int { return cmp.Compare(a.At, b.At) })
	return all, others
}

// waitingTicket is a ticket with the times at which it waited.
type waitingTicket struct {
	history.Ticket
	waits   []wait
	periods []period // the stops and alerts of its days
}

// wait is a period in which a ticket waited. Both ends are exclusive, since moves at the same
// moment have no known order.
type wait struct {
	from, to queue.Moment
	began    What // the step with which it began; empty for the first wait
}

// forever is the end of a wait that has not ended.
const forever = queue.Moment(math.MaxInt64)

// waitsOf finds the times at which a ticket waited. Each step ends the wait under way, and may begin another.
func waitsOf(t history.Ticket) waitingTicket {
	undone := queue.VoidMoves(t.Moves)
	w := waitingTicket{Ticket: t}
	w.waits = []wait{{from: t.Issued, to: forever}}

	for i, m := range t.Moves {
		kind := stepKindOf(t, i)
		if undone[i] || kind == "" || m.Remark { // a remark only annotates the history
			continue
		}

		// This copy of the move gets the time at which it took place.
		m.At = m.When()
		if isReplayed(m) {
			m.At = calledAloudAt(t, m)
		}

		last := &w.waits[len(w.waits)-1]
		last.to = min(last.to, m.At) // a wait that ended earlier keeps its end
		if m.Phase == queue.Waiting {
			w.waits = append(w.waits, wait{from: m.At, to: forever, began: kind})
		}
	}

	return w
}

// waitAt returns the wait that w was in at a moment, or false if it was not waiting.
func (w waitingTicket) waitAt(at queue.Moment) (wait, bool) {
	for _, s := range w.waits {
		if s.from < at && at < s.to {
			return s, true
		}
	}
	return wait{}, false
}

// passedBy returns the first call by which the other ticket went ahead of w. If there is none, the
// Ahead is zero, and elsewhere reports whether the other ticket came later and was called in
// another queue while w waited.
func (w waitingTicket) passedBy(other history.Ticket, desks []queue.ArrangedDesk) (_ Ahead, elsewhere bool) {
	undone := queue.VoidMoves(other.Moves)
	for i, m := range other.Moves {
		// Only calls count. For one that was recorded late, this copy of the move gets the time at which it took place.
		switch {
		case isReplayed(m) && m.Phase == queue.Called:
			m.At = calledAloudAt(other, m)
		case m.Happened != 0 && audittrail.IsSilentCall(m) && !undone[i]: // a visit that was recorded afterwards
			m.At = m.Happened
		case m.Why == nil || undone[i]: // it is no call, or was taken back
			continue
		}

		c := call{Move: m, ticket: other, index: i, services: servicesOf(m.Desk, desks)}
		_, wasWaiting := w.waitAt(m.At)
		isLater := wasWaiting && other.Issued > w.Issued
		switch {
		case c.passesOver(w.ID), isLater && w.sharesQueueWith(c):
			return Ahead{Number: other.Number(), At: m.At, Why: w.reasonFor(c)}, false
		case isLater && !audittrail.IsSilentCall(m): // a later ticket of another queue was called on the displays
			elsewhere = true
		}
	}
	return Ahead{}, elsewhere
}

// sharesQueueWith reports whether a call was for the service for which w was waiting then, or was
// made by a desk that serves it. A desk that only helps counts too, once it has called w for that service.
func (w waitingTicket) sharesQueueWith(c call) bool {
	service := legAt(w.Ticket, c.At).Service
	hasCalledTicket := func(m queue.Move) bool {
		return m.Phase == queue.Called && m.Desk == c.Desk && m.At <= c.At && legAt(w.Ticket, m.At).Service == service
	}
	return legAt(c.ticket, c.At).Service == service || slices.Contains(c.services, service) || slices.ContainsFunc(w.Moves, hasCalledTicket)
}

// servicesOf returns a desk's own services.
func servicesOf(id plan.DeskID, desks []queue.ArrangedDesk) []plan.ServiceID {
	for _, d := range desks {
		if d.ID == id {
			return d.Services
		}
	}
	return nil
}
