package account

import (
	"cmp"
	"slices"

	"okienko/office/audittrail"
	"okienko/office/history"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The rules record a ticket's history as moves ([queue.Move]). This file turns the moves that
// concern a resident into the steps of an [Account].
//
// A desk that has lost its connection calls tickets aloud, and reports that later; such a move is
// "replayed". A silent call is recorded when a clerk serves somebody who is already at the desk. A
// leg is a ticket's stay with one service.

// Step is one thing that happened to a ticket.
type Step struct {
	At      queue.Moment `json:"at"`
	What    What         `json:"what"`
	Desk    int          `json:"desk,omitempty"`
	Service plan.Names   `json:"service,omitzero"` // the service to which the ticket was sent

	// These fields are set only for a call.
	Withdrawn bool          `json:"withdrawn,omitempty"`
	Recorded  bool          `json:"recorded,omitempty"` // the displays' reports were kept, so Shown has them all
	Shown     []queue.Shown `json:"shown,omitempty"`
}

// What is the kind of a step.
type What string

// The kinds of steps.
const (
	Called      What = "called"
	Recalled    What = "recalled"
	CalledAloud What = "called_aloud" // by a desk that had no connection, so no display knew of it
	CameToDesk  What = "came_to_desk" // served without a call
	NoTicket    What = "no_ticket"    // likewise, and the desk made the ticket
	Absent      What = "absent"       // nobody came, and it waits to be called again
	Missed      What = "missed"       // nobody came, and it has ended
	Started     What = "started"
	Parked      What = "parked"
	WaitsAgain  What = "waits_again"
	Postponed   What = "postponed" // at the holder's request
	SentOn      What = "sent_on"
	Continued   What = "continued" // with another service at the same desk
	Kept        What = "kept"      // for the next day
	Served      What = "served"
	Ended       What = "ended" // by a desk that did not mark whether anybody came
	Cancelled   What = "cancelled"
	GivenUp     What = "given_up"
	Closed      What = "closed" // by the end of the day

	OtherCame What = "other_came" // somebody else had answered its call
	Moved     What = "moved"      // to another place or desk in its queue
	MovedUp   What = "moved_up"   // to the front of its queue
	Corrected What = "corrected"  // it counts as another service
)

// Whats lists the kinds, so that tests can check their texts.
func Whats() []What {
	return []What{
		Called, Recalled, CalledAloud, CameToDesk, NoTicket, Absent, Missed, Started, Parked, WaitsAgain, Postponed, SentOn, Continued, Kept,
		Served, Ended, Cancelled, GivenUp, Closed, OtherCame, Moved, MovedUp, Corrected,
	}
}

// Calls reports whether a step of this kind calls the ticket.
func (w What) Calls() bool { return w == Called || w == Recalled || w == CalledAloud }

// stepKinds maps the What of a move to the kind of its step. Moves that do not concern a resident
// are absent.
var stepKinds = map[string]What{
	queue.TicketCalled{}.Kind():      Called,
	queue.Recall{}.Kind():            Recalled,
	queue.TicketAbsent{}.Kind():      Absent,
	queue.TicketMissed{}.Kind():      Missed,
	queue.ServingStarted{}.Kind():    Started,
	queue.TicketParked{}.Kind():      Parked,
	queue.ParkedReturned{}.Kind():    WaitsAgain,
	queue.TicketWaitsAgain{}.Kind():  WaitsAgain,
	queue.TicketPostponed{}.Kind():   Postponed,
	queue.TicketTransferred{}.Kind(): SentOn,
	queue.TicketSentBack{}.Kind():    SentOn,
	queue.VisitContinued{}.Kind():    Continued,
	queue.TicketKept{}.Kind():        Kept,
	queue.TicketFinished{}.Kind():    Served,
	queue.TicketCancelled{}.Kind():   Cancelled,
	queue.TicketLeft{}.Kind():        GivenUp,
	queue.VisitGivenAway:             OtherCame,
	queue.PlaceCorrected:             Moved,
	queue.ServiceCorrected:           Corrected,
}

// The kinds of steps for two moves whose meaning depends on the phase that they lead to: the late
// report of a desk that had no connection, and the reopening of the day.
var (
	replayedSteps = map[queue.Phase]What{queue.Called: CalledAloud, queue.Finished: Served, queue.Missed: Missed}
	reopenedSteps = map[queue.Phase]What{queue.Waiting: WaitsAgain, queue.Parked: Parked, queue.Serving: Started}
)

// stepsOf returns a ticket's steps, oldest first.
func stepsOf(t history.Ticket, names dayNames) (all []Step) {
	undone := queue.VoidMoves(t.Moves) // for each move, whether it was undone or struck out
	for i, m := range t.Moves {
		s := Step{
			At:        m.When(),
			What:      stepKindOf(t, i),
			Desk:      names.desk(m.Desk),
			Withdrawn: undone[i],
			Recorded:  m.Call != 0, // older releases kept neither the call's number nor the displays' reports
			Shown:     m.Shown,
		}
		if m.To != nil {
			s.Service = names.service(m.To.Service)
		}
		if isReplayed(m) {
			s.At = calledAloudAt(t, m)
		}

		if s.What != "" && (!undone[i] || s.What.Calls()) { // the hall has seen even a call that was taken back
			all = append(all, s)
		}
	}

	slices.SortStableFunc(all, func(a, b Step) int { return cmp.Compare(a.At, b.At) })
	return all
}

// stepKindOf returns the kind of a ticket's i-th move, or "" if it is left out.
func stepKindOf(t history.Ticket, i int) What {
	switch m := t.Moves[i]; {
	case isReplayed(m):
		return replayedSteps[m.Phase]
	case !m.Phase.Live() && isByDayClose(t, i):
		if t.Emergency { // a desk without a connection had called it, and reported that only after the close
			return ""
		}
		return Closed
	case m.What == queue.DayOpened{}.Kind():
		return reopenedSteps[m.Phase]
	case audittrail.IsSilentCall(m) && m.Reason == queue.CameWithoutTicket:
		return NoTicket
	case audittrail.IsSilentCall(m):
		return CameToDesk
	case m.What == queue.TicketTransferred{}.Kind() && i > 0:
		return transferKindOf(t, i)
	case stepKinds[m.What] == Served && m.FromCall: // it was finished straight from the call, so nobody may have come
		return Ended
	default:
		return stepKinds[m.What]
	}
}

// transferKindOf returns the kind of a ticket's i-th move, which was recorded as a transfer. A
// ticket is also moved within its queue, or put back into it, by a transfer.
func transferKindOf(t history.Ticket, i int) What {
	m := t.Moves[i]
	before := t.Moves[i-1].Phase
	switch {
	case isRequeued(m, before):
		return WaitsAgain
	case before != queue.Waiting || m.To == nil || m.To.Service != legAt(t, m.At-1).Service:
		return SentOn
	case m.To.Where == queue.AtFront:
		return MovedUp
	}
	return Moved
}

// isRequeued reports whether a move is the rules' returning a ticket to the queue, because the clerk
// who had called it has left. before is the ticket's previous phase.
func isRequeued(m queue.Move, before queue.Phase) bool {
	wasAtDesk := before == queue.Called || before == queue.Serving
	return m.What == queue.TicketTransferred{}.Kind() && wasAtDesk && m.Desk == ""
}

// isByDayClose reports whether a ticket's i-th move is the close of the day ending it, even if the
// day was opened again later.
func isByDayClose(t history.Ticket, i int) bool {
	// The close is a move that changes the ticket's phase, and undoes nothing.
	if i == 0 || t.Moves[i].Undoes > 0 || t.Moves[i].Phase == t.Moves[i-1].Phase {
		return false
	}

	// AtClose describes only the ticket's last phase. If the phase changed again, the move that
	// changed it decides instead: a ticket that the close has ended is taken up again by reopening
	// the day, or by a desk's late report.
	for _, next := range t.Moves[i+1:] {
		if next.Phase != t.Moves[i].Phase {
			return next.What == queue.DayOpened{}.Kind() || isReplayed(next)
		}
	}
	return t.AtClose
}

// isReplayed reports whether a move is the later report of a desk that had no connection.
func isReplayed(m queue.Move) bool { return m.What == queue.CallReplayed{}.Kind() }

// calledAloudAt returns when a desk without a connection made the call that it reported by m.
func calledAloudAt(t history.Ticket, m queue.Move) queue.Moment {
	for _, leg := range t.Legs {
		// The leg of such a call is Flagged, which keeps it out of averages.
		if leg.Flagged && leg.FirstCalled != 0 {
			return min(leg.FirstCalled, m.At)
		}
	}
	return m.At
}
