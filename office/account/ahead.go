package account

import (
	"cmp"
	"math"
	"slices"

	"okienko/office/audittrail"
	"okienko/office/history"
	"okienko/office/order"
	"okienko/office/queue"
)

// This file finds the tickets that were called ahead of a waiting ticket, and the reason for each.
// It reads the tickets' moves, which are the steps of their history. A call's move records the call
// order's reason, and which tickets it passed over.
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

// Why is the reason why another ticket went first.
type Why string

// The reasons. In the reasons from Early on, "it" is the ticket that waited. In the others, "it" is
// the ticket that went first.
const (
	Favoured Why = "favoured" // an appointment or a preferential ticket, which must not be told apart
	Returned Why = "returned" // it was back from an errand, or from a missed call
	Sent     Why = "sent"     // staff sent it to the front
	TooLong  Why = "too_long" // it had waited longer than the plan accepts
	Turn     Why = "turn"     // it was an ordinary ticket's turn, after several priority ones
	Own      Why = "own"      // the desk only helps with the waiting ticket's service
	Weighted Why = "weighted" // the desk takes the other service first
	ByHand   Why = "by_hand"  // a clerk chose it
	AtDesk   Why = "at_desk"  // a clerk served somebody who stood at the desk, without a call
	Aloud    Why = "aloud"    // a desk had no connection
	Early    Why = "early"    // its appointment had not come
	Unknown  Why = "unknown"  // its kiosk had no connection
	Behind   Why = "behind"   // it had been put at the end, or its wait counted from later
	Paused   Why = "paused"   // after an unanswered call, or at the holder's request
	Reserved Why = "reserved" // that desk could not call it
)

// Whys lists the reasons in the order in which an account presents them.
func Whys() []Why {
	return []Why{Favoured, Returned, Sent, TooLong, Turn, Own, Weighted, ByHand, AtDesk, Aloud, Early, Unknown, Behind, Paused, Reserved}
}

// ticketsAhead returns the tickets that went ahead of t, in the order called. These are the tickets
// that the rules recorded as passing t. They also include the later tickets that were called, while t
// waited, for t's service or to a desk that serves it, since that looks the same from the hall.
// others counts the remaining later tickets that were called meanwhile.
func ticketsAhead(t history.Ticket, days []history.Day) (all []Ahead, others int) {
	waited := waitsOf(t)
	for _, d := range days {
		for _, other := range d.Tickets {
			if other.ID == t.ID {
				continue
			}
			if a, elsewhere := waited.passedBy(other, d.Arranged.Desks); a.Why != "" {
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
	waits []wait
}

// wait is a period in which a ticket waited. Both ends are exclusive, since moves at the same
// moment have no known order.
type wait struct {
	from, to queue.Moment
	paused   bool // it began with an absence or a request for time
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
			w.waits = append(w.waits, wait{from: m.At, to: forever, paused: kind == Absent || kind == Postponed})
		}
	}

	return w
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

		// during is the index of the wait that w was in at the time of the call, or -1.
		during := slices.IndexFunc(w.waits, func(s wait) bool { return s.from < m.At && m.At < s.to })
		switch {
		case m.Why != nil && slices.Contains(m.Why.PassedOver, w.ID):
			// The rules recorded that this call passed w. If they name no reason, the services' weights decided.
			return Ahead{Number: other.Number(), At: m.At, Why: cmp.Or(recordedReason(other, i), Weighted)}, false
		case during < 0 || other.Issued <= w.Issued: // w was not waiting, or the other came first, so the call does not count
		case legAt(other, m.At).Service == legAt(w.Ticket, m.At).Service, w.couldBeServedBy(m, desks):
			// A later ticket of the same queue was called, although the rules did not record passing w.
			return Ahead{Number: other.Number(), At: m.At, Why: w.notOfferedReason(other, i, w.waits[during])}, false
		case !audittrail.IsSilentCall(m): // a later ticket of another queue was called on the displays
			elsewhere = true
		}
	}
	return Ahead{}, elsewhere
}

// couldBeServedBy reports whether the desk of another ticket's call serves the service for which w
// was waiting then. A desk that only helps counts too, once it has called w for that service.
func (w waitingTicket) couldBeServedBy(call queue.Move, desks []queue.ArrangedDesk) bool {
	service := legAt(w.Ticket, call.At).Service
	offersService := func(d queue.ArrangedDesk) bool { return d.ID == call.Desk && slices.Contains(d.Services, service) }
	hasCalledTicket := func(m queue.Move) bool {
		return m.Phase == queue.Called && m.Desk == call.Desk && m.At <= call.At && legAt(w.Ticket, m.At).Service == service
	}
	return slices.ContainsFunc(desks, offersService) || slices.ContainsFunc(w.Moves, hasCalledTicket)
}

// reasonsByRail maps the rule of the call order that chose a ticket (its "rail") to the reason that
// a resident is given.
var reasonsByRail = map[order.Rail]Why{
	order.Returned: Returned,
	order.Sent:     Sent,
	order.Own:      Own,
	order.Priority: Favoured,
	order.Turn:     Turn,
	order.TooLong:  TooLong,
	order.ByHand:   ByHand,
}

// recordedReason returns the reason that was recorded with a ticket's i-th move, or "" if its wait alone decided.
func recordedReason(other history.Ticket, i int) Why {
	why := reasonsByRail[other.Moves[i].Why.Rail]
	before := other.Moves[max(0, i-1)].Phase

	switch {
	case why == ByHand && (before == queue.Parked || before == queue.Missed): // only a clerk can call these
		return Returned
	case audittrail.IsSilentCall(other.Moves[i]):
		return AtDesk
	case (why == "" || why == TooLong) && hadPriorityAt(other, i): // a ticket with priority is always reported as Favoured
		return Favoured
	}
	return why
}

// hadPriorityAt reports whether a ticket was preferential or booked at its i-th move. Only its last
// class is stored, so the next change of class decides: a priority that ended later was still
// there.
func hadPriorityAt(t history.Ticket, i int) bool {
	undone := queue.VoidMoves(t.Moves)
	for j := i; j < len(t.Moves); j++ {
		if undone[j] {
			continue
		}
		switch t.Moves[j].What {
		case queue.TicketFavoured{}.Kind(): // it got its priority only later
			return false
		case queue.FavourEnded{}.Kind(): // it lost its priority later, so it had one then
			return true
		}
	}
	return t.Class.Favoured()
}

// notOfferedReason explains why the other ticket, a later one of w's queue, was called in its
// i-th move although the rules did not record passing w over. during is the wait that w was in.
func (w waitingTicket) notOfferedReason(other history.Ticket, i int, during wait) Why {
	m := other.Moves[i]
	if m.Happened != 0 { // the visit was recorded afterwards
		return AtDesk
	}
	if m.Why == nil { // the rules did not choose it: a desk without a connection reported the call
		return Aloud
	}

	why := recordedReason(other, i)
	switch {
	case m.At <= w.Moves[0].At: // w had been issued, but the office had not heard of it yet
		return Unknown
	case why == Favoured, why == Returned, why == Sent, why == ByHand, why == AtDesk:
		return why
	case w.Class == queue.Booked && m.At < w.Booked:
		return Early
	case legAt(other, m.At).Reference <= legAt(w.Ticket, m.At).Reference: // Reference is when a wait counts from
		return Behind
	case during.paused:
		return Paused
	}
	return Reserved // no other cause is left, so that desk could not have called w
}
