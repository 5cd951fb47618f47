package account

import (
	"slices"
	"time"

	"okienko/office/audittrail"
	"okienko/office/history"
	"okienko/office/order"
	"okienko/office/plan"
	"okienko/office/queue"
)

// This file finds why a ticket was called ahead of a waiting one. Each reason rests on something
// that was recorded: the rule that chose the call, a move of either ticket, or an entry of the audit
// trail. No reason is given merely because the others do not fit. A day's file does not say, for
// example, which services a clerk was allowed to call, so such a call remains Unexplained.

// Why is the reason why another ticket went first. A reason whose meaning changes needs a new
// value, since a member of the previous release may answer a window of this one.
type Why string

// The reasons. In the reasons from Unknown on, "it" is the ticket that waited. In the others, "it"
// is the ticket that went first.
const (
	Favoured    Why = "favoured"    // an appointment or a preferential ticket, which must not be told apart
	Returned    Why = "returned"    // it had been called before, and kept its turn
	PutFirst    Why = "put_first"   // staff moved it to the front
	TooLong     Why = "too_long"    // it had waited longer than the plan accepts
	Turn        Why = "turn"        // it was an ordinary ticket's turn, after several priority ones
	Own         Why = "own"         // the desk only helps with the waiting ticket's service
	Weighted    Why = "weighted"    // the desk takes the other service first
	ByHand      Why = "by_hand"     // a clerk chose it
	AtDesk      Why = "at_desk"     // a clerk served somebody who stood at the desk, without a call
	Aloud       Why = "aloud"       // a desk had no connection
	Unknown     Why = "unknown"     // its kiosk had no connection
	Interrupted Why = "interrupted" // its service was interrupted
	Paused      Why = "paused"      // it had just been absent, or its holder had asked for time
	Assigned    Why = "assigned"    // staff had sent it to a particular desk or clerk
	Early       Why = "early"       // its appointment had not come
	PutLast     Why = "put_last"    // staff had put it at the end

	Unexplained Why = "unexplained" // no reason is recorded
)

// Whys lists the reasons in the order in which an account presents them.
func Whys() []Why {
	return []Why{
		Interrupted, PutFirst, Favoured, Returned, TooLong, Turn, Own, Weighted, ByHand, AtDesk, Aloud,
		Unknown, Paused, Assigned, Early, PutLast, Unexplained,
	}
}

// call is a move by which a ticket was called.
type call struct {
	queue.Move // At is when the call took place
	ticket     history.Ticket
	index      int              // of the move
	services   []plan.ServiceID // the desk's own services
}

// passesOver reports whether the rules recorded that the desk could have called a ticket instead,
// and that it had waited longer.
func (c call) passesOver(id queue.TicketID) bool {
	return c.Why != nil && slices.Contains(c.Why.PassedOver, id)
}

// reasonFor returns why c went ahead of w.
func (w waitingTicket) reasonFor(c call) Why {
	if why := c.staffReason(); why != "" {
		return why
	}

	theirs := priorityAt(c.ticket, c.At)
	ours := priorityAt(w.Ticket, c.At)
	switch {
	case theirs == hadPriority && (ours == hadNone || c.passesOver(w.ID)):
		return Favoured
	case c.passesOver(w.ID):
		return w.orderReason(c, theirs, ours)
	}

	if why := w.heldBackReason(c); why != "" {
		return why
	}

	// Of two tickets with priority, the one whose wait counts from earlier goes first.
	if theirs == hadPriority && legAt(c.ticket, c.At).Reference < legAt(w.Ticket, c.At).Reference {
		return Favoured
	}
	return Unexplained
}

// staffReason returns the reason for a call that staff decided, at the time or by putting the
// ticket first. It returns "" for a call that the order of the queue decided.
func (c call) staffReason() Why {
	before := c.ticket.Moves[max(0, c.index-1)].Phase
	switch {
	case isReplayed(c.Move):
		return Aloud
	case before == queue.Parked || before == queue.Missed:
		return Returned
	case audittrail.IsSilentCall(c.Move):
		return AtDesk
	case c.Why.Rail == order.ByHand:
		return ByHand
	case c.Why.Rail == order.Sent && c.wasPutFirst():
		return PutFirst
	case c.Why.Rail == order.Sent, c.Why.Rail == order.Returned:
		return Returned
	}
	return ""
}

// wasPutFirst reports whether staff moved the called ticket to the front. The rules also put a
// ticket there by themselves, when its clerk leaves the desk.
func (c call) wasPutFirst() bool {
	moves := queue.CountedMoves(c.ticket.Moves[:c.index])
	for i, m := range slices.Backward(moves) {
		if m.Phase != queue.Waiting {
			return false
		}
		if i > 0 && isPlacement(m) {
			return m.To.Where == queue.AtFront && !isRequeued(m, moves[i-1].Phase)
		}
	}
	return false
}

// orderReason returns the rule of the call order by which c, which had no priority, passed over w.
// A call's rule explains why it went before some ticket, which need not be w.
func (w waitingTicket) orderReason(c call, theirs, ours priority) Why {
	ourService := legAt(w.Ticket, c.At).Service
	theirService := legAt(c.ticket, c.At).Service
	servesOurs := slices.Contains(c.services, ourService)

	switch rail := c.Why.Rail; {
	case theirs != hadNone:
		return Unexplained
	case rail == order.TooLong:
		return TooLong
	case rail == order.Turn && ours == hadPriority:
		return Turn
	case rail == order.Own && !servesOurs:
		return Own
	case rail == order.ByScore && ours == hadNone && servesOurs && ourService != theirService:
		return Weighted // the score is the wait times the service's weight, and w had waited longer
	}
	return Unexplained
}

// absentFor is for how long an absence explains that a ticket was not called. It is the default of
// plan.Rules.AbsentPause, since a day's file does not hold the office's own setting.
const absentFor = 5 * time.Minute

// heldBackReason returns what kept w from being called instead of c, or "" if nothing is recorded.
func (w waitingTicket) heldBackReason(c call) Why {
	placed := lastPlacement(w.Ticket, c.At)
	isAssigned := placed.To.Person != "" || placed.To.Desk != "" && placed.To.Desk != c.Desk

	// The record does not say whether an assignment applied to this call. It did if w was ahead in
	// the same line, since the call would otherwise have recorded passing w over.
	ours := legAt(w.Ticket, c.At)
	theirs := legAt(c.ticket, c.At)
	wasAhead := ours.Service == theirs.Service && joinedBy(w.Ticket, c.At) < min(c.ticket.Issued, theirs.Reference)

	switch {
	case w.Offline && c.At < w.Moves[0].At: // the office had not heard of w yet
		return Unknown
	case w.isInterruptedAt(c.At):
		return Interrupted
	case w.didWithin(Absent, absentFor, c.At), w.didWithin(Postponed, queue.PostponeFor, c.At):
		return Paused
	case isAssigned && wasAhead:
		return Assigned
	case c.At < w.Booked && ours.Reference == w.Booked:
		return Early
	case placed.To.Where == queue.AtEnd && joinedBy(c.ticket, c.At) < placed.At:
		return PutLast
	}
	return ""
}

// didWithin reports whether the wait that w was in at a moment had begun with a step of the given
// kind, less than d earlier.
func (w waitingTicket) didWithin(kind What, d time.Duration, at queue.Moment) bool {
	s, isWaiting := w.waitAt(at)
	return isWaiting && s.began == kind && at.Since(s.from) < d
}

// isPlacement reports whether a move gave a ticket a position in a queue.
func isPlacement(m queue.Move) bool { return m.To != nil && m.To.Where != "" }

// lastPlacement returns the move that had given a ticket its position at a moment. If there is
// none, or a visit has begun since, the move is zero apart from an empty To.
func lastPlacement(t history.Ticket, at queue.Moment) queue.Move {
	for _, m := range slices.Backward(queue.CountedMoves(t.Moves)) {
		switch {
		case m.At >= at:
		case isPlacement(m):
			return m
		case m.Phase == queue.Serving || m.FromCall:
			return queue.Move{To: &queue.Sent{}}
		}
	}
	return queue.Move{To: &queue.Sent{}}
}

// joinedBy returns the latest time from which a ticket's wait may have counted at a moment: its
// issue, its appointment, or when staff put it at the end of a queue.
func joinedBy(t history.Ticket, at queue.Moment) queue.Moment {
	latest := max(t.Issued, t.Booked)
	for _, m := range queue.CountedMoves(t.Moves) {
		if m.At < at && isPlacement(m) && m.To.Where == queue.AtEnd {
			latest = max(latest, m.At)
		}
	}
	return latest
}

// priority says whether a ticket was preferential, or had an appointment that was due.
type priority int

const (
	notRecorded priority = iota
	hadNone
	hadPriority
)

// priorityAt returns a ticket's priority at a moment. Only its last class is stored, so the next
// change of class decides: a priority that ended later was still there.
func priorityAt(t history.Ticket, at queue.Moment) priority {
	undone := queue.VoidMoves(t.Moves)
	for i, m := range t.Moves {
		if undone[i] || m.At <= at {
			continue
		}
		switch m.What {
		case queue.TicketFavoured{}.Kind():
			return hadNone
		case queue.FavourEnded{}.Kind():
			return hadPriority
		case queue.AppointmentJoined, queue.AppointmentDetached: // either may have changed the class
			return notRecorded
		}
	}

	appointment := queue.Ticket{CameEarly: t.Class == queue.Booked, Reference: legAt(t, at).Reference}
	if t.Class.Favoured() && !appointment.IsLongEarly(at) {
		return hadPriority
	}
	return hadNone
}
