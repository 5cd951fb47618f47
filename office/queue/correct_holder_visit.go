package queue

import (
	"cmp"
	"slices"

	"okienko/office/plan"
)

// This file rewrites the two tickets of a [CorrectHolder]. For example, a desk calls A012, but the
// holder of A021 comes and is served. A012 then waits again (giveVisitAway), and the visit is
// written into A021 with the times at which it took place (takeVisitOver).
//
// A [Move] is an entry of a ticket's history. Moves are never removed. A remark (a move that only
// annotates) voids them instead: its field Strikes is the 1-based index from which they no longer
// count. Move.At is when a move was recorded. A move that is recorded afterwards also has Happened,
// the time at which it took place. [Move.When] returns Happened if it is set, and otherwise At.
//
// The parameter entry is the template for the correction's own moves: it holds the present time
// and the sender's machine, desk and clerk. The parameter step is a template for replayed moves,
// with the time, desk and clerk of the visit.
//
// A [Leg] is the ticket's stay with one service. The fields of the current leg sum up its moves,
// so they must be corrected together with the history. They change in three groups:
//   - Calls. LegCalls counts all calls of the leg, and Calls only those that count towards the
//     ticket's being missed. FirstCalled, CalledAt, Desk and Clerk say when and where it was
//     called, and AbsentAt when a call was last reported unanswered.
//   - The visit. StartedAt is its first start. WayMillis and ServedMillis total the walks to the
//     desk and the serving. Outcome and Done are its result, and Flagged keeps it out of averages.
//   - The place in the queue. BackFirst (limited to one clerk by BackFor) and SentFirst put the
//     ticket first, and a call clears all three. ForDesk and ForPerson reserve it for a desk or a
//     clerk, and the start of a visit clears both.

// visit is what has happened at a desk since a ticket's last call.
type visit struct {
	call       Move
	line       int            // the 1-based index of the call in the history
	calls      int            // the number of calls, including recalls
	calledFor  plan.ServiceID // the ticket's service at the call, before any correction
	lastCalled Moment         // the time of the last call or recall
	began      Moment         // the marked start, or else the last call
	legs       []Leg          // several if the desk continued with other services
}

// lastVisit reads the last visit from the history, going backwards to its call. It returns false if
// something interrupted the visit, such as the day's close.
func (t *Ticket) lastVisit() (v visit, isWhole bool) {
	void := VoidMoves(t.Moves)
	firstLeg := len(t.Legs) // an index into AllLegs, at first that of the current leg
	for i, move := range slices.Backward(t.Moves) {
		move.At = move.When() // in this copy, and so in v, At is when the move took place
		switch {
		case void[i], move.What == TicketFinished{}.Kind(): // neither tells anything about the visit's beginning
		case move.IsRemark():
			v.calledFor = cmp.Or(move.Was, v.calledFor)
		case move.What == VisitContinued{}.Kind():
			firstLeg--
			v.calledFor = "" // any correction seen so far was of a later leg
		case move.What == ServingStarted{}.Kind():
			v.began = move.At
		case move.What == Recall{}.Kind():
			v.calls++
			v.lastCalled = max(v.lastCalled, move.At)
		case move.What == TicketCalled{}.Kind():
			v.call = move
			v.line = i + 1
			v.legs = t.AllLegs()[firstLeg:]
			v.calls++
			v.lastCalled = max(v.lastCalled, move.At)
			v.began = cmp.Or(v.began, v.lastCalled)
			v.calledFor = cmp.Or(v.calledFor, v.legs[0].Service)
			return v, true
		default:
			return v, false
		}
	}
	return v, false
}

// spuriousMovesSince finds the moves that a ticket got only because its holder was at a desk under
// another number from began on, or had gone home after that visit. Unanswered calls are an example.
// It returns the 1-based index of the first such move, or zero, and the number of calls from there
// on.
func (t *Ticket) spuriousMovesSince(began Moment) (line, calls int) {
	void := VoidMoves(t.Moves)
	for i, move := range slices.Backward(t.Moves) {
		if void[i] || move.IsRemark() {
			continue
		}

		// Stop at the first move from before the visit, unless it is a call, which then went
		// unanswered. If the ticket has really been served in this leg, none of its moves is
		// spurious.
		precedesVisit := move.When() < began && move.Phase != Called
		if t.StartedAt != 0 || precedesVisit {
			break
		}

		switch move.What {
		case TicketCalled{}.Kind(), Recall{}.Kind():
			calls++
		case TicketAbsent{}.Kind(), TicketMissed{}.Kind(), TicketLeft{}.Kind(), TicketCancelled{}.Kind(),
			TicketWaitsAgain{}.Kind(), PlaceCorrected:
		// These are spurious too, but are not calls.
		default: // any other move is real, and ends the search
			return line, calls
		}
		line = i + 1
	}
	return line, calls
}

// giveVisitAway removes a visit from a ticket, which then waits as it did before the call. It goes
// first if the call was announced, since it was its turn.
func (s *State) giveVisitAway(ticket *Ticket, v visit, entry Move) {
	leg := v.legs[0]
	// If the desk continued with other services, their legs go. The 1 is the current leg, which Legs lacks.
	if kept := len(ticket.Legs) + 1 - len(v.legs); kept < len(ticket.Legs) {
		ticket.Service = leg.Service
		ticket.Legs = append([]Leg(nil), ticket.Legs[:kept]...)
	}
	s.setService(ticket, v.calledFor)

	entry.What = VisitGivenAway
	entry.Remark = true
	entry.Strikes = v.line
	s.setPhase(ticket, Waiting, entry)

	// Take the leg's counts from the visit's first leg, and clear what the visit wrote. The counts
	// still include the visit's calls, which uncountCalls subtracts below.
	ticket.FirstCalled = leg.FirstCalled
	ticket.LegCalls = leg.Calls
	ticket.ParkedMillis = leg.ParkedMillis
	ticket.StartedAt = 0
	ticket.WayMillis = 0
	ticket.ServedMillis = 0
	ticket.Outcome = ""
	ticket.Done = nil
	ticket.Flagged = false

	// An earlier visit in the same leg, as before parking, still counts. Without one, the ticket
	// gets back the reservation that the start of this visit cleared.
	counted := CountedMoves(ticket.Moves)
	if leg.StartedAt != 0 && leg.StartedAt < v.call.At { // its holder had been at a desk before
		ticket.StartedAt = leg.StartedAt
		// Take this visit's share out of the leg's totals: the walk from the last call to the start,
		// and the time from the start to the end, if it has ended.
		ticket.WayMillis = max(0, leg.WayMillis-int64(v.began-v.lastCalled))
		ticket.ServedMillis = max(0, leg.ServedMillis-int64(cmp.Or(leg.Ended, v.began)-v.began))
	} else {
		ticket.ForDesk, ticket.ForPerson = reservationAfter(counted)
	}

	ticket.uncountCalls(v.calls)
	wasAnnounced := v.call.Reason == "" // only the silent call of ServeNow has a reason
	ticket.BackFirst = wasAnnounced && !ticket.IsEarly(entry.At)

	// A ticket that was called while parked or ended needs a move that shows it waiting.
	if counted[len(counted)-1].Phase != Waiting {
		ticket.appendMove(Move{
			At:       entry.At,
			Happened: v.call.At,
			What:     TicketWaitsAgain{}.Kind(),
			Machine:  entry.Machine,
			Desk:     entry.Desk,
			Clerk:    entry.Clerk,
		})
	}
}

// reservationAfter returns the desk and person for whom a ticket waits after the given moves. Both
// are empty if it waits for anybody.
func reservationAfter(moves []Move) (plan.DeskID, string) {
	for _, m := range slices.Backward(moves) {
		if m.To != nil && m.What != (TicketWaitsAgain{}).Kind() {
			return m.To.Desk, m.To.Person
		}
	}
	return "", ""
}

// uncountCalls takes n calls off the leg's total (LegCalls), and forgets that any call went
// unanswered (Calls and AbsentAt). A leg with no call or visit left looks as if never called.
func (t *Ticket) uncountCalls(n int) {
	t.Calls = 0
	t.AbsentAt = 0
	t.LegCalls = max(0, t.LegCalls-n)
	if t.LegCalls == 0 && t.StartedAt == 0 {
		t.FirstCalled = 0
		t.CalledAt = 0
		t.Desk = ""
		t.Clerk = ""
	}
}

// takeVisitOver writes a visit into a ticket as if [ServeNow] had begun it, that is, without a call
// in the hall. reason is the Move.Reason of the call: CameToDesk or CameWithoutTicket.
func (s *State) takeVisitOver(ticket *Ticket, v visit, reason string, entry Move) {
	var calls int
	remark := entry
	remark.Strikes, calls = ticket.spuriousMovesSince(v.began)
	ticket.addRemark(remark, VisitTakenOver)
	ticket.uncountCalls(calls)

	counted := CountedMoves(ticket.Moves)
	firstNew := len(ticket.Moves)
	// To keep the history in order, the visit begins no earlier than this ticket's last move, and
	// no later than now.
	began := min(entry.At, max(v.began, ticket.LegBegan(), counted[len(counted)-1].At))

	// Reference is the moment from which the ticket's wait counts. It is after the visit's start if
	// the ticket was put last meanwhile, and then returns to what its arrival gave it
	// (arrivalReference), or to the leg's start if that is earlier. A holder who checked in before
	// the booked time (CameEarly) is exempt, since that wait may rightly count from the booked time.
	if ticket.Reference > began && !ticket.CameEarly {
		ticket.Reference = min(ticket.arrivalReference(), ticket.LegBegan())
	}

	// Replay the visit, leg by leg, at its original times.
	step := Move{At: began, Desk: v.call.Desk, Clerk: v.call.Clerk, Machine: entry.Machine}
	s.beginSilently(ticket, reason, step)
	if v.legs[0].Service != v.calledFor {
		s.correctService(ticket, v.legs[0].Service, step)
	}

	for i, leg := range v.legs {
		step.At = max(began, leg.Ended)
		step.Outcome = leg.Outcome
		step.Done = leg.Done
		switch {
		case i+1 < len(v.legs):
			s.continueVisit(ticket, v.legs[i+1].Service, step)
		case leg.Ended != 0:
			s.endTakenVisit(ticket, step)
		}
	}

	// The new moves are recorded now, and remember when they took place.
	for i := firstNew; i < len(ticket.Moves); i++ {
		ticket.Moves[i].Happened = ticket.Moves[i].At
		ticket.Moves[i].At = entry.At
	}
}

// beginSilently calls a ticket and starts its visit, without an announcement. It must set the same
// ticket fields as a real call does in assignToDesk.
func (s *State) beginSilently(ticket *Ticket, reason string, step Move) {
	call := step
	call.What = TicketCalled{}.Kind()
	call.Reason = reason
	step.What = ServingStarted{}.Kind()
	s.setPhase(ticket, Called, call)
	s.setPhase(ticket, Serving, step)

	ticket.Desk = step.Desk
	ticket.Clerk = step.Clerk
	ticket.CalledAt = step.At
	ticket.ServingSince = step.At
	ticket.Calls = 1
	ticket.LegCalls++
	ticket.FirstCalled = cmp.Or(ticket.FirstCalled, step.At)
	ticket.BackFirst = false
	ticket.BackFor = ""
	ticket.SentFirst = false
	ticket.markStarted(step.At)
}

// continueVisit continues the visit with another service, as ContinueWith would have.
func (s *State) continueVisit(t *Ticket, service plan.ServiceID, step Move) {
	step.What = VisitContinued{}.Kind()
	step.To = &Sent{Service: service, Desk: step.Desk}
	s.setPhase(t, Serving, step)
	t.continueAfter(step)
}

// endTakenVisit ends the visit as FinishServing would have.
func (s *State) endTakenVisit(ticket *Ticket, step Move) {
	ticket.Outcome = step.Outcome
	ticket.Done = step.Done
	back, goesBack := s.returnTarget(ticket)
	if !goesBack {
		step.What = TicketFinished{}.Kind()
		s.setPhase(ticket, Finished, step)
		return
	}

	step.What = TicketSentBack{}.Kind()
	step.To = &Sent{Service: back.Service, Person: back.Person, Where: AtFront}
	s.setPhase(ticket, Waiting, step)
	ticket.sendBack(back, step.At)
	s.keepForBreak(ticket, step.At)
}
